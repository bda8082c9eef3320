import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { readLog } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';

/** Reads a table with a row for each value in `column`, and asserts that each value means what it is listed under. */
async function assertMeanings(
  context: TestContext,
  column: string,
  meanings: Record<string, string>,
  values = '',
): Promise<void> {
  const expected = Object.entries(meanings).flatMap(([meaning, all]) =>
    all.split(', ').map((value) => [value, meaning]),
  );
  const rows = expected.map(([value], i) => `${i},1,${value}\n`);
  const read = await readLog(context, `sent_s,latency_ms,${column}\n${rows.join('')}`, { values });
  const found = read.requests.map((request, i) => {
    const [kind, outcome] = request.split(' ');
    const ending = [outcome, read.column('reason')[i]].filter(Boolean).join(', ');
    return [expected[i]![0], column === 'kind' ? kind : ending];
  });
  assert.deepEqual(found, expected);
}

test('an HTTP status is a failure only if it says that the request had no effect', (context) =>
  assertMeanings(context, 'status', {
    ok: '101, 200, 201, 204, 304, 200.0, 200 OK',
    'fail, refused': '400, 404, 409, 429, 501, 503, 503 Service Unavailable',
    'unknown, lost': '0, 000, 408, 504',
    'unknown, error': '100, 499, 500, 502, 502 Bad Gateway, 599',
  }));

test('so is a word', (context) =>
  assertMeanings(context, 'outcome', {
    ok: 'ok, OK, true, TRUE, success, succeeded, successful, yes, pass, passed',
    dropped: 'dropped, Skipped',
    'fail, refused': 'fail, refused, rejected, aborted, busy, serialization, deadlock',
    'fail, unconnected': 'ECONNREFUSED',
    'unknown, lost': 'unknown, indeterminate, info, timeout, timed out',
    'unknown, error': 'false, no, KO, nok, failed, error, exception, unavailable',
  }));

test('and the text of an error', (context) =>
  assertMeanings(context, 'error', {
    ok: ', none, NULL, nil, <nil>, NA, n/a, NaN, -, false, no, 0, 0.0, ok',
    'fail, unconnected':
      'Connection refused, no such host, UnknownHostException, ENOTFOUND, ConnectException, connect timed out, dial tcp: i/o timeout',
    'unknown, lost': 'Read timed out, context deadline exceeded, connection reset by peer, EOF, broken pipe',
    'unknown, error': 'disk full',
  }));

test('--values names the successes, and the failures without an effect', async (context) => {
  const meanings = { ok: 'done, Cached', 'fail, refused': 'nope, 502, ok, 200', 'unknown, error': 'odd' };
  await assertUserError(
    assertMeanings(context, 'outcome', meanings, 'ok=done + CACHED,fail=nope+502'),
    /usually means success.*fail=nope\+502\+200\+ok/,
  );
  await assertMeanings(context, 'outcome', meanings, 'ok=done + CACHED,fail=nope+502+200+ok');
  await assertMeanings(context, 'outcome', { ok: '200', 'fail, refused': '302, nope' }, 'fail=302+nope');
  await assertMeanings(context, 'error', { ok: '-', 'fail, refused': 'read only' }, 'fail=read only');
});

test('1 is a success only in a column whose name asks for one', async (context) => {
  const meanings = {
    ok: '1, 1.0, true, t, yes, y, ok, WAHR, vrai',
    'unknown, error': 'f',
    'unknown, lost': '0',
  };
  await assertMeanings(context, 'success', meanings);
  await assertUserError(readLog(context, 'sent_s,latency_ms,status\n0,1,1\n'), /"1".*--values ok=/);
});

test('true in a column of failures is no success', async (context) => {
  await assertMeanings(context, 'failed', { ok: 'false', 'unknown, error': 'true' });
  const log = 'sent_s,latency_ms,has_error\n0,1,false\n1,1,true\n';
  const outcomesOf = async (values: string) =>
    (await readLog(context, log, { columns: 'outcome=has_error', values })).column('reason');
  assert.deepEqual(await outcomesOf(''), [null, 'error']);
  assert.deepEqual(await outcomesOf('ok=true'), ['error', null]);
});

test('the kind of a request is told by its name, or by --values', async (context) => {
  await assertMeanings(context, 'kind', {
    read: 'read, GET, Select, query, scan, range, HEAD, r, batch_read',
    write:
      'write, PUT, post, set, insert, update, delete, patch, upsert, append, cas, exec, w, batch_insert, batch_update, batch_delete',
    request: 'login, ',
  });
  await assertMeanings(context, 'kind', { read: 'POST, get', write: 'login' }, 'read=post,write=login');
});

test('an error outweighs a success, a stated reason is kept, and “unknown” stays unknown', async (context) => {
  const { requests, column } = await readLog(
    context,
    `sent_s,latency_ms,outcome,reason,error
0,1,ok,,checksum error
1,1,fail,not-leader,
2,1,unknown,,connection refused
3,,unknown,,
`,
    { columns: 'error=error' },
  );
  assert.deepEqual(requests, [
    'request unknown 0-1',
    'request fail 1000-1001',
    'request unknown 2000-2001',
    'request unknown 3000',
  ]);
  assert.deepEqual(column('reason'), ['error', 'not-leader', 'lost', 'lost']);
  assert.deepEqual(column('error'), ['checksum error', 'fail', 'connection refused', 'unknown']);
});
