import assert from 'node:assert/strict';
import { test } from 'vitest';
import { passwordsIn, redactor, secretValues, withoutPasswords } from './redact.js';

const redact = (settings: Record<string, string>, text: string) =>
  redactor(secretValues(Object.entries(settings), ['db1']))(text);

test('a value is removed, whatever its key', () => {
  assert.equal(redact({ CUSTOMER: 'Acme Ltd.' }, 'hello Acme Ltd.!'), 'hello [redacted]!');
});

test('switches, small numbers and names of services stay, so that a log can be read', () => {
  const settings = {
    VALKEY_ID: '1',
    PORT: '6379',
    PRIMARY: 'db1:6379',
    TLS: 'false',
    ALLOW_EMPTY_PASSWORD: 'yes',
  };
  const log = 'node 1 follows db1:6379: yes, tls false';
  assert.equal(redact(settings, log), log);
});

test('a password is removed even if it is short, a number, a switch or the name of a service', () => {
  for (const password of ['x', '1234', 'yes', 'db1'])
    assert.equal(redact({ DB_PASSWORD: password }, `with "${password}"`), 'with "[redacted]"');
});

test('a short password is removed as a word, also after an escape or an option, and other words stay whole', () => {
  assert.equal(
    redact({ PASSWORD: 'ab' }, String.raw`table root%3Aab line\nab mysql -pab`),
    String.raw`table root%3A[redacted] line\n[redacted] mysql -p[redacted]`,
  );
});

test('a password is removed where it is escaped for a URL or for JSON', () => {
  const PASSWORD = 'p@ss "wö\\rd"/<1>';
  const json = (text: string) => JSON.stringify(text).slice(1, -1);
  const spellings = [
    encodeURIComponent(PASSWORD),
    encodeURIComponent(PASSWORD).toLowerCase(),
    new URLSearchParams({ a: PASSWORD }).toString().slice(2),
    json(PASSWORD),
    json(json(PASSWORD)),
    json(PASSWORD).replace('<', '\\u003c').replace('ö', '\\u00F6').replace('/', '\\/'),
  ];
  for (const spelling of spellings) assert.equal(redact({ PASSWORD }, `(${spelling})`), '([redacted])');
});

test('a password that is part of a value is also removed where it stands alone', () => {
  const settings = { URL: 'redis://:a%21b@db1', DSN: 'host=db1 password=cd', NEO4J_AUTH: 'neo4j/ef' };
  assert.equal(redact(settings, 'a!b cd ef'), '[redacted] [redacted] [redacted]');
});

test('each line of a key file is removed, although a log puts a time before it', () => {
  const secret = `{\nAAAA${'+/'.repeat(300)}\r\nBBBBBBBB\n}\n`;
  assert.doesNotMatch(redact({ secret }, secret.replace(/^/gm, 'time ')), /A|B|\+/);
  assert.equal(redact({ secret }, '{}'), '{}');
});

test('nothing is left of two values that overlap', () => {
  assert.equal(redactor(['abcdefgh', 'efghijkl'])('abcdefghijkl'), '[redacted]');
});

test('passwords are found in a command', () => {
  const command = 'server --requirepass one --masterauth "two" --password=three --port 1 --token $TOKEN';
  assert.deepEqual([...new Set(passwordsIn(command))].sort(), ['one', 'three', 'two']);
});

test.for([
  ['postgres://bench:', '@db/app refused'],
  ['password="', '" user=bench'],
  ["load --password '", "' --port 1"],
  ["mysql -h db -p'", "' app"],
])('all of a password is removed between %s and %s', ([before = '', after = '']) => {
  for (const password of ['Open Sesame', 'ab/cd', 'ab;cd', 'ab&cd', '$ecret1', 'ab@cd', '12ab/cd'])
    assert.equal(withoutPasswords(before + password + after), `${before}[redacted]${after}`);
});

test.for([
  ['password=ab;cd&e/f, user=bench', 'password=[redacted], user=bench'],
  ['Password=Open Sesame;', 'Password=[redacted];'],
  ['load -u root -pSesame -port 1', 'load -u root -p[redacted] -port 1'],
  ['token: eyJhbGci0', 'token: [redacted]'],
  ['api_token: sesame', 'api_token: [redacted]'],
  ['password: sesame', 'password: [redacted]'],
])('a password without quotes is removed: %s', ([text = '', expected]) => {
  assert.equal(withoutPasswords(text), expected);
});

test.for([
  'token: expired',
  'stale fencing token: 33',
  'image: redis:7.2@sha256:0a1b',
  'etcd --initial-cluster-token etcd',
  'invalid token: signature is wrong',
  'http://db:8080/users failed for ada@example.org',
  'load -port 5432',
  'password=$DB_PASSWORD, where token = $1',
])('a text without a password stays: %s', (text) => {
  assert.equal(withoutPasswords(text), text);
});

test('a password is removed from a header of basic authentication', () => {
  // the example of RFC 7617
  const header = 'Authorization: Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==';
  assert.equal(redact({ PASSWORD: 'open sesame' }, header), 'Authorization: Basic QWxhZGRpbj[redacted]==');
});

test('each character of base64 with a bit of a password is removed, at each offset and in both alphabets', () => {
  for (const password of ['x', 'ab', '?>~', 'root', 'p???>>>~~~wörd', 'long ö'.repeat(67)])
    for (const before of ['', 'u:', 'us:', 'use:', '\0user\0', 'a long name '.repeat(4)])
      for (const after of ['', '\n', '" and more'.repeat(5)])
        for (const alphabet of ['base64', 'base64url'] as const) {
          const encoded = Buffer.from(before + password + after).toString(alphabet);
          const start = Math.floor((before.length * 8) / 6);
          const end = Math.ceil((Buffer.byteLength(before + password) * 8) / 6);
          for (const spell of [String, encodeURIComponent])
            assert.equal(
              redactor([password])(spell(`Basic ${encoded}`)).replace(/(\[redacted])+/, '$1'),
              `${spell(`Basic ${encoded.slice(0, start)}`)}[redacted]${spell(encoded.slice(end))}`,
            );
        }
});

test('the base64 of a short password does not take letters from ordinary words', () => {
  const log =
    'LeAder eAch HEALTHY checkpoint: Connection refused, node WJ4 sha256:9f86d081884c7d659a2feaa0c55ad015';
  assert.equal(redactor([...'abcdefghijklmnopqrstuvwxyz0123456789', 'ab'])(log), log);
});
