import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { test } from 'vitest';
import { openDuck, readFilesSql, runSql } from '../../src/dataset/duck.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { messageCleaner, publicQuery } from '../../src/sharing/private-text.js';
import { merge } from '../../src/sharing/rewrite/merge.js';
import { hostAlias } from '../../src/vocabulary/machines.js';
import { afterFile } from '../helpers/after-file.js';
import { madeUpClient } from '../helpers/data/made-up-client.js';
import { temporaryFolder, writeCapture, writeOutputFiles } from '../helpers/data/made-up-runs.js';
import { runCli } from '../helpers/run-cli.js';

const [HOST, HOME, PASSWORD] = ['secret-laptop', '/home/ada', 'MadeUpWord1'];
const ERROR = `${HOST} cannot open ${HOME}/keys/db.pem for postgres://bench:${PASSWORD}@db.example/app`;

const cwd = temporaryFolder(afterFile);
const at = (path: string) => join(cwd, path);
const requests = Array.from({ length: 200 }, (_, i) => `${i / 10},5,${i === 100 ? `fail,${ERROR}` : 'ok,'}`);
writeOutputFiles(cwd, { 'logs/log.csv': ['sent_s,latency_ms,outcome,error', ...requests].join('\n') });
await ingest({ paths: [], query: `from '${at('logs/log.csv')}'`, out: at('imported') });

writeCapture(at('captures/healthy'), madeUpClient({ run: { host: HOST } }));
writeCapture(
  at('captures/broken'),
  madeUpClient({ run: { host: HOST, trial: 2, status: 'failed', status_reason: ERROR } }),
);
writeFileSync(
  at('captures/study.yml'),
  `systems: [mine=${HOME}/dqlite]\n# postgres://bench:${PASSWORD}@db\n`,
);
await ingest({ paths: [at('captures')], out: at('measured') });
await merge([at('measured'), at('imported')], at('mine'));
writeOutputFiles(at('mine'), {
  'README.md': '# Ours\n\nWe started the cluster with compose.yml. See [our notes](notes.txt).\n',
  'compose.yml': `POSTGRES_PASSWORD: ${PASSWORD}`,
  'notes.txt': 'Made on a Monday.',
});
const { stdout: printed } = await runCli('dataset pack mine sent.tar'.split(' '), { cwd });
const { exitCode, stderr } = await runCli('dataset unpack sent.tar --out sent'.split(' '), { cwd });
assert.equal(exitCode, 0, stderr);

/** The text of a file, with the rows of Parquet and the compressed parts of a page. */
async function textOf(path: string): Promise<string> {
  if (path.endsWith('.parquet')) {
    using duck = await openDuck();
    return JSON.stringify(await runSql(duck, `SELECT row::VARCHAR FROM ${readFilesSql(path)} row`));
  }
  const text = readFileSync(path, 'utf8');
  const compressed = text.match(/H4sI[\w+/=]+/g) ?? [];
  return text + compressed.map((part) => gunzipSync(Buffer.from(part, 'base64'))).join('');
}

async function filesWith(folder: string, secret: string): Promise<string[]> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => statSync(join(folder, name)).isFile());
  const texts = await Promise.all(files.map((name) => textOf(join(folder, name))));
  return files.filter((_, index) => texts[index]!.includes(secret));
}

test.for([HOST, HOME, PASSWORD, 'db.example', cwd])(
  'no file of a package has private text %#',
  async (secret) => {
    assert.notDeepEqual(await filesWith(at('mine'), secret), [], 'the dataset has it');
    assert.deepEqual(await filesWith(at('sent'), secret), []);
  },
);

test('the rest of a message stays, and pack names the files that it attaches', async () => {
  const errors = await withDataset(at('sent'), (data) =>
    data.query('SELECT error FROM attempts WHERE error IS NOT NULL'),
  );
  const error = `${hostAlias(HOST)} cannot open db.pem for postgres://bench:[redacted]@${hostAlias('db.example')}/app`;
  assert.deepEqual(errors, [{ error }]);
  assert.match(printed, /^attached: study.yml, notes.txt$/m);
  assert.match(printed, /^passwords or home folders were removed from: study.yml$/m);
});

test('a package keeps the parameters that tell runs apart, and cleans the others', async () => {
  const knobs = ['net.core.somaxconn', '/home/ada/new/db', '/home/ada/old/db'];
  const rows = knobs.map((knob, i) => `${knob},${HOME}/logs,${100 + i}`);
  writeOutputFiles(cwd, { 'knobs.csv': ['knob,log_dir,ops_per_sec', ...rows].join('\n') });
  await ingest({ paths: [at('knobs.csv')], out: at('knobs') });
  await runCli('dataset pack knobs knobs.tar'.split(' '), { cwd });
  await runCli('dataset unpack knobs.tar --out sent-knobs'.split(' '), { cwd });
  assert.deepEqual(
    await withDataset(at('sent-knobs'), (data) =>
      data.query('SELECT knob, log_dir FROM performance ORDER BY throughput_per_s'),
    ),
    knobs.map((knob) => ({ knob, log_dir: 'logs' })),
  );
});

test('an imported error is stored without its password', async () => {
  assert.deepEqual(await filesWith(at('imported'), PASSWORD), []);
});

test('runs that come back in a package are of the same machine', async () => {
  writeCapture(at('more/later'), madeUpClient({ perS: 50, run: { host: HOST, trial: 3 } }));
  await ingest({ paths: [at('more')], out: at('later') });
  await merge([at('later'), at('sent')], at('both'), 'one');
  const machines = await withDataset(at('both'), (data) =>
    data.query('SELECT DISTINCT machine FROM performance_summary WHERE machine IS NOT NULL'),
  );
  assert.equal(machines.length, 1);
});

test.for([
  ['GET /home/feed failed', 'GET /home/feed failed'],
  ['GET /api/v1/users failed', 'GET /api/v1/users failed'],
  ['see https://example.org/home/news/1', 'see https://example.org/home/news/1'],
  ['no space in /var/lib/data or /rootfs', 'no space in /var/lib/data or /rootfs'],
  ['at file:///home/ada/load.js:3', 'at file://load.js:3'],
  ['open /mnt/c/Users/jürgen/x.db', 'open x.db'],
  ['cd /Users/ada', 'cd ~'],
  [String.raw`open C:\Users\ada\logs\a.csv: denied`, 'open a.csv: denied'],
  ['open /root/.config/db.yml', 'open db.yml'],
  ['open /home/ada/My Secret Project/x.db: denied', 'open x.db: denied'],
  [String.raw`open C:\Users\Ada Lovelace\a.csv for read/write`, 'open a.csv for read/write'],
])('a message keeps the paths that are not in a home folder: %s', ([message = '', expected]) => {
  assert.equal(messageCleaner([])(message), expected);
});

test.for([
  ['lab7', 'LAB7 is down', 'ALIAS is down'],
  ['lab7', 'lab7-db and lab7_2', 'ALIAS-db and ALIAS_2'],
  ['lab7', 'dial lab7.corp.example:5432.', 'dial ALIAS:5432.'],
  ['lab7.corp.example', 'lab7 is down', 'ALIAS is down'],
  ['lab', 'no label in the slab', 'no label in the slab'],
])('the recorded host %s is hidden in %s', ([host = '', message = '', expected = '']) => {
  assert.equal(messageCleaner([host])(message), expected.replaceAll('ALIAS', hostAlias(host)));
});

test.for([
  ['GET https://%s/users failed', 'shop'],
  ['ssh ada@%s failed', 'lab7'],
  ['dial tcp %s:5432: refused', 'db-1'],
  ['getaddrinfo ENOTFOUND %s', 'db.corp.example'],
])('a host in an imported error is hidden, and only once: %s', ([pattern = '', host = '']) => {
  const clean = messageCleaner([], true);
  const expected = pattern.replace('%s', hostAlias(host));
  assert.equal(clean(pattern.replace('%s', host)), expected);
  assert.equal(clean(expected), expected);
});

test('an imported error keeps what is no host name', () => {
  const message =
    'java.net.ConnectException at Load.java:12, raft.go:1234, code:1045, localhost:5432, 10.0.0.1:5432';
  assert.equal(messageCleaner([], true)(message), message);
});

test('a query keeps the names of its files, and texts that are no files', () => {
  const query =
    "from '/srv/lab a/runs*.csv', read_csv(['/srv/a/*', '/srv/b.csv']) where path = '/api/users.json'";
  assert.equal(
    publicQuery(query),
    "from 'runs*.csv', read_csv(['*', 'b.csv']) where path = '/api/users.json'",
  );
});
