import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { readLog, writeFiles } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';

const UNIX_S = 1_800_000_000;
const SECONDS = Array.from({ length: 60 }, (_, i) => i / 10);

/** Each part has these cells, and 60 requests in 6 s. */
function logOf(headings: string, parts: readonly string[], startOf = (_part: number) => 0): string {
  const rows = parts.flatMap((cells, part) =>
    SECONDS.map((second) => `${cells},${startOf(part) + second},${part + 1}\n`),
  );
  return `${headings},sent_s,latency_ms\n${rows.join('')}`;
}
const inTurn = (part: number) => UNIX_S + 9 * part;

test.for([
  ['trial', () => 0],
  ['Repetition', inTurn],
  ['run', inTurn],
  ['iteration', () => 0],
] as const)('a column %s separates the trials of one configuration', async ([heading, startOf], context) => {
  const { runs, column } = await readLog(context, logOf(heading, ['1', '2'], startOf));
  assert.deepEqual(
    runs.map((run) => [run.run_id, run.scenario, run.fault]),
    [1, 2].map((trial) => [`log/${heading}-${trial}`, 'log', 'none']),
  );
  assert.deepEqual(column('latencyMs'), [...SECONDS.map(() => 1), ...SECONDS.map(() => 2)]);
});

test('each system has its own trials', async (context) => {
  const { runs } = await readLog(context, logOf('trial,system', ['1,etcd', '1,Mine', '2,etcd', '2,Mine']));
  assert.deepEqual(runs.map((run) => `${run.database} ${run.scenario}`).sort(), [
    'Mine log/Mine',
    'Mine log/Mine',
    'etcd log/etcd',
    'etcd log/etcd',
  ]);
});

test('runs with different faults or loads are no trials', async (context) => {
  const log = logOf('run,fault,threads', ['1,none,4', '1,none,8', '2,leader_crash,8']);
  const { runs } = await readLog(context, log, { injectAt: 2 });
  assert.deepEqual(
    runs.map((run) => [run.fault, run.target_role, run.workers, run.inject_at_s].join()).sort(),
    ['crash,leader,8,2', 'none,none,4,', 'none,none,8,'],
  );
});

test('a mapping can describe each run of a file', async (context) => {
  const rows = 'folder,scenario,fault\nlog.csv/trial-1,calm,none\nlog.csv/trial-2,slow,cpu-limit\n';
  const mapping = join(writeFiles(context, { 'map.csv': rows }), 'map.csv');
  const { runs } = await readLog(context, logOf('trial', ['1', '2']), { mapping });
  assert.deepEqual(
    runs.map(({ scenario }) => scenario),
    ['calm', 'slow'],
  );
});

test('trials are found in JSON Lines that are sorted by time', async (context) => {
  const rows = SECONDS.flatMap((sent_s) =>
    [1, 2].map((trial) => `${JSON.stringify({ trial, sent_s, latency_ms: 4 })}\n`),
  );
  const { runs, notes } = await readLog(context, rows.join(''));
  assert.equal(runs.length, 2);
  assert.doesNotMatch(notes, /not used/);
});

test('a clock that restarts with an unknown column stops the import, and both suggestions work', async (context) => {
  const log = logOf('trial,mode', ['1,a', '1,b', '2,a', '2,b']);
  await assertUserError(readLog(context, log), /may be separate runs.*run=trial\+mode.*ignore=mode/s);
  assert.equal((await readLog(context, log, { columns: 'run=trial+mode' })).runs.length, 4);
  for (const columns of ['ignore=mode', 'client=mode'])
    assert.equal((await readLog(context, log, { columns })).runs.length, 2);
});

test('the blocks of a log for gnuplot are not overlaid', async (context) => {
  const log = '# sent_s latency_ms\n0 4\n1 4\n2 4\n\n\n0 5\n1 5\n2 5\n';
  await assertUserError(readLog(context, log), /run=data_block/);
  assert.equal((await readLog(context, log, { columns: 'run=data_block' })).runs.length, 2);
});

test.for(
  Object.entries({
    'a constant trial': logOf('trial', ['1']),
    'clients in turn': logOf('client,host', ['1,a', '2,b']),
    'connections in turn': logOf('conn_id', ['1', '2']),
    'reads, then writes': logOf('label', ['read', 'write']),
    'hosts at the same Unix time': logOf('host', ['a', 'b'], () => UNIX_S),
    'a failover to another node': logOf('db', ['pg1', 'pg2'], inTurn),
    'a pause at which the node changes': logOf('node', ['a', 'b'], inTurn),
    'a pause at which the phase changes': logOf('phase', ['before', 'after'], inTurn),
    'a trial for each request': `trial,sent_s,latency_ms\n${SECONDS.map((second, i) => `${i},${second},4\n`).join('')}`,
  }),
)('a log with %s is one run', async ([, log], context) => {
  assert.deepEqual(
    (await readLog(context, log)).runs.map(({ run_id }) => run_id),
    ['log'],
  );
});

test.for([{ oneRun: true }, { columns: 'run=none' }])('%j joins trials', async (options, context) => {
  assert.equal((await readLog(context, logOf('trial', ['1', '2']), options)).runs.length, 1);
});

test.for([
  ['mode', ['a', 'b']],
  ['round', ['1', '2']],
] as const)('a pause at which %s changes is asked about', async ([heading, values], context) => {
  const log = logOf(heading, values, inTurn);
  await assertUserError(readLog(context, log), new RegExp(`run=${heading}.*ignore=${heading}`));
  assert.equal((await readLog(context, log, { columns: `run=${heading}` })).runs.length, 2);
  assert.equal((await readLog(context, log, { columns: `ignore=${heading}` })).runs.length, 1);
});

/** Two clients take turns, with 10 requests a second in all. */
const runOf = (seconds: number) =>
  Array.from({ length: 10 * seconds }, (_, i) => `${i % 2},${i / 10},${seconds}\n`).join('');

test.for([
  ['equal runs', logOf('mode', ['a', 'a']), [60, 60]],
  ['a short run before a long one', `client,sent_s,latency_ms\n${runOf(6)}${runOf(60)}`, [60, 600]],
  ['runs that are each sorted by client', logOf('client', ['1', '2', '1', '2']), [120, 120]],
] as const)('appended runs are asked about: %s', async ([, log, sizes], context) => {
  await assertUserError(readLog(context, log), /times begin again, so it has 2 parts.*--split.*--one-run/);
  const sizesOf = async (options: object) =>
    (await readLog(context, log, options)).sources.map(({ lines_kept }) => lines_kept);
  assert.deepEqual(await sizesOf({ split: true }), sizes);
  assert.deepEqual(await sizesOf({ oneRun: true }), [sizes[0] + sizes[1]]);
});

test('the answer for joined clients keeps the logs of a folder apart', async (context) => {
  const logs = { 'a.csv': logOf('mode', ['a', 'a']), 'b.csv': logOf('mode', ['b', 'b']) };
  await assertUserError(readLog(context, logs), /one run, add --columns run=none/);
  assert.equal((await readLog(context, logs, { columns: 'run=none' })).runs.length, 2);
});

test('threads that write their buffers in turn are one run', async (context) => {
  const rows = [0, 0, 6, 6, 12, 12, 18, 18].flatMap((fromS, i) =>
    SECONDS.map((second) => `${fromS + second},${i}\n`),
  );
  assert.equal((await readLog(context, `sent_s,latency_ms\n${rows.join('')}`)).runs.length, 1);
});

test('named attacks of vegeta are runs, and are asked about if they ran at the same time', async (context) => {
  const attack = (name: string, startS: number) =>
    SECONDS.map((_, i) => `${startS * 10 + i}00000000,200,4000000,0,0,,,${name},${i},GET,http://a/,\n`).join(
      '',
    );
  const { runs } = await readLog(context, attack('slow', UNIX_S) + attack('fast', UNIX_S + 9));
  assert.deepEqual(runs.map((run) => run.client_settings).sort(), ['{"attack":"fast"}', '{"attack":"slow"}']);
  const mixed = attack('slow', UNIX_S) + attack('fast', UNIX_S + 1);
  await assertUserError(readLog(context, mixed), /run=attack.*ignore=attack/);
  assert.equal((await readLog(context, mixed, { columns: 'ignore=attack' })).runs.length, 1);
  assert.equal((await readLog(context, mixed, { columns: 'run=attack' })).runs.length, 2);
});

test('one question names all the columns at which the clock restarts', async (context) => {
  const log = logOf('cache,lease', ['off,off', 'on,off', 'off,on']);
  await assertUserError(readLog(context, log), /run=lease\+cache/);
  assert.equal((await readLog(context, log, { columns: 'run=lease+cache' })).runs.length, 3);
  assert.equal((await readLog(context, log, { columns: 'ignore=lease+cache' })).runs.length, 1);
});

const sortedByTime = (heading: string, cellOf: (row: number) => number) =>
  `${heading},sent_s,latency_ms\n${Array.from({ length: 300 }, (_, row) => `${cellOf(row)},${row / 50},4\n`).join('')}`;

test.for(['iteration', 'threads', 'version'])(
  'runs that differ in %s are not overlaid in a log sorted by time',
  async (heading, context) => {
    const log = sortedByTime(heading, (row) => 1 + (row % 3));
    await assertUserError(readLog(context, log), /may be separate runs/);
    const query = `select ${heading} as setting, sent_s, latency_ms from data`;
    assert.equal((await readLog(context, log, { query })).runs.length, 3);
  },
);

test('retries are no runs', async (context) => {
  const { runs } = await readLog(
    context,
    sortedByTime('attempt', (row) => (row % 10 === 0 ? 2 : 1)),
  );
  assert.equal(runs.length, 1);
});
