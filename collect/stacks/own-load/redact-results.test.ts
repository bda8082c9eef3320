import assert from 'node:assert/strict';
import { test } from 'vitest';
import { resultsRedactor } from './redact-results.js';

test('a secret is removed from addresses and errors', () => {
  const redact = resultsRedactor(['p@ss word', '123456']);
  assert.equal(
    redact('1.5,20,http://app:p%40ss%20word@db/?pin=123456,wrong pin 123456 given\n'),
    '1.5,20,http://app:[redacted]@db/?pin=[redacted],wrong pin [redacted] given\n',
  );
});

test('times and latencies stay, although they have the digits of a secret', () => {
  const lines = [
    '3 17 123456 0 1798123456 123456 90',
    '3 18 skipped 0 1798123456 7',
    '1798123456.5,123456\r',
    '2027-01-15 08:00:00.123456;123456',
    '{"time":"2027-01-15T08:00:00.123456Z","value":1.123456}',
  ].join('\n');
  assert.equal(resultsRedactor(['123456'])(lines), lines);
});

test('a word of the format stays, although a variable has it as its value', () => {
  const line = 'http_req_duration,1798000000,2.5,POST\n';
  assert.equal(resultsRedactor(['http', 'POST'])(line), line);
});
