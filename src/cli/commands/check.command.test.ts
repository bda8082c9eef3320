import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { attempt, writeAttempts } from '../../../test/helpers/consistency/attempts-dataset.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { packagePath } from '../../common/paths.js';

const WRITE = attempt({ operation: 0, intended_ns: 0, sent_ns: 0, done_ns: 1_000_001 });
const STALE = attempt({
  operation: 1,
  client: 1,
  node: 'raft2',
  op: 'read',
  argument: null,
  result: 'null',
  intended_ns: 1_000_002,
  sent_ns: 1_000_002,
  done_ns: 2_500_000,
});
const LISTS = [
  attempt({ op: 'append', argument: '4' }),
  attempt({ operation: 2, op: 'read-list', argument: null, result: '[4]', sent_ns: 300, done_ns: 400 }),
];

test('prints a line for each run, with the operations behind an invalid one, and ends with status 1', async (context) => {
  const folder = temporaryFolder(context);
  await writeAttempts(folder, { lists: LISTS, stale: [WRITE, STALE], sound: [WRITE] });
  const { exitCode, stdout } = await check('--data', folder);
  assert.equal(exitCode, 1);
  assert.equal(
    stdout,
    `lists  strict serializability  valid
sound  strict serializability  valid
stale  serializability  invalid, expected strict serializability, 1 write LOST
  lost write of 7: null was met after 5 had been confirmed, and no read ever returned the newer value
    operation  client  node   op     key  argument  result  outcome  sent_ms  done_ms
    0               0  raft1  write    7  5         –       ok             0    1.000
    1               1  raft2  read     7  –         null    ok         1.000    2.500

Of 3 acknowledged writes: ≥ 1 lost (in 1 run), 1 verified, 1 that no later read could check

1 of 3 runs is less consistent than expected:
  stale: serializability, not strict serializability`,
  );
});

test('--run checks one run, and times are exact to the nanosecond', async (context) => {
  const folder = temporaryFolder(context);
  const touching = { ...STALE, sent_ns: 1_000_001 };
  await writeAttempts(folder, { touching: [WRITE, touching], stale: [WRITE, STALE] });
  const { exitCode, stdout } = await check('--data', folder, '--run', 'touching');
  assert.match(stdout, /^touching {2}strict serializability {2}valid\n\nOf 1 acknowledged write: 0 lost/);
  assert.equal(exitCode, 0);
  const unknown = await check('--data', folder, '--run', 'tuching');
  assert.equal(unknown.exitCode, 1);
  assert.match(unknown.stderr, /unknown run with attempts: tuching \(did you mean touching\?\)/);
});

test('a dataset of the 2022 benchmark cannot be checked, since it records no keys', async () => {
  const { exitCode, stderr } = await check('--data', packagePath('data/reference'));
  assert.equal(exitCode, 1);
  assert.match(stderr, /^error: .*\n.*made with the 2022 benchmark, which records no keys/);
});

test('--export writes the histories for other checkers', async (context) => {
  const folder = temporaryFolder(context);
  await writeAttempts(folder, { a: [WRITE, STALE], b: LISTS });
  const out = join(folder, 'histories');
  const elle = await check('--data', folder, '--export', 'elle', out);
  assert.deepEqual(
    elle.stdout.split('\n').map((path) => path.slice(out.length + 1)),
    ['a.register-7.edn', 'b.lists.edn', 'b.lists.json'],
  );
  assert.match(readFileSync(join(out, 'b.lists.edn'), 'utf8'), /:value \[\[:r 7 \[4\]\]\]/);
  const porcupine = await check('--data', folder, '--export', 'porcupine', out);
  assert.equal(porcupine.stdout, join(out, 'a.json'));
  const [write] = JSON.parse(readFileSync(join(out, 'a.json'), 'utf8')) as { Call: number; Return: number }[];
  assert.deepEqual([write!.Call, write!.Return], [0, 1_000_001]);
  assert.match((await check('--data', folder, '--export', 'elle')).stderr, /expected a folder/);
});

test('--export and --reduce cannot be combined', async (context) => {
  const folder = temporaryFolder(context);
  await writeAttempts(folder, { a: [WRITE, STALE] });
  const { exitCode, stderr } = await check(
    '--data',
    folder,
    '--export',
    'elle',
    '--reduce',
    join(folder, 'out'),
  );
  assert.equal(exitCode, 1);
  assert.match(stderr, /--export.* cannot be used with .*--reduce/);
});

test('--export refuses --view, which it would ignore', async (context) => {
  const folder = temporaryFolder(context);
  await writeAttempts(folder, { a: [WRITE, STALE] });
  const options = ['--export', 'elle', '--view', 'operations'];
  const { exitCode, stderr } = await check('--data', folder, ...options, join(folder, 'out'));
  assert.equal(exitCode, 1);
  assert.match(stderr, /--export.* cannot be used with .*--view/);
});

test('a loss that the database allows is told, and the limits make a gate of it', async (context) => {
  const run = {
    database: 'postgres',
    consistency_expected: 'serializability',
    fault: 'crash',
    target_role: 'leader',
  } as const;
  const { folder } = await openDatasetOfLoads(context, {
    lossy: { outage: { fromS: 5, toS: 9 }, verify: { lost: { fromS: 4, toS: 5 } }, run },
  });
  const plain = await check('--data', folder);
  assert.equal(plain.exitCode, 0);
  assert.match(plain.stdout, /^lossy .* valid, expected serializability, 50 writes LOST$/m);
  assert.match(
    plain.stdout,
    / serializability( +\d){5} +50 lost writes in 1 run, which the documentation of PostgreSQL allows$/m,
  );
  const within = await check('--data', folder, '--max-downtime', '4s', '--max-lost', '50');
  assert.deepEqual(
    [within.exitCode, within.stdout.split('\n').at(-1)],
    [0, 'All runs are within the limits.'],
  );
  const beyond = await check('--data', folder, '--max-downtime', '2500ms', '--max-lost', '0');
  assert.equal(beyond.exitCode, 1);
  assert.match(
    beyond.stdout,
    /lossy: 50 lost writes, expected at most 0\n {2}lossy: downtime 3\.0 s, expected at most 2\.5 s\n.*from 5\.0 to 9\.0 s of the run$/,
  );
});

test('the last line tells of an invalid run, although all runs are within the limits', async (context) => {
  const { folder } = await openDatasetOfLoads(context, { lossy: { verify: { lost: { fromS: 4, toS: 5 } } } });
  const { exitCode, stdout } = await check(
    '--data',
    folder,
    '--max-disruption',
    '5s',
    '--late-after',
    '250ms',
  );
  assert.equal(exitCode, 1);
  assert.match(stdout, /failed after 0\.25 s\..*within the limits\.\n\nNot passed: 1 run is invalid\.$/s);
  assert.match((await check('--data', folder, '--late-after', '2s')).stderr, /only matters to a limit/);
});

test('judges Jepsen histories, draws the witness, and goes on after a file that it refuses', async (context) => {
  const folder = temporaryFolder(context);
  const [history, bank] = [join(folder, 'history.edn'), join(folder, 'bank.edn')];
  writeFileSync(
    history,
    `{:index 4, :process 0, :type :invoke, :f :write, :value [:x 7]}
     {:index 5, :process 0, :type :ok, :f :write, :value [:x 7]}
     {:index 6, :process 3, :type :invoke, :f :read, :value [:x nil]}
     {:index 7, :process 3, :type :ok, :f :read, :value [:x nil]}`,
  );
  writeFileSync(bank, '{:process 0, :type :invoke, :f :transfer}');
  const invalid = await check(history);
  assert.equal(invalid.exitCode, 1);
  assert.match(invalid.stdout, /history\.edn {2}serializability {2}invalid, expected strict serializability/);
  assert.match(invalid.stdout, /drawn in .*history-witness\.png/);
  assert.match(
    readFileSync(join(folder, 'history-witness.svg'), 'utf8'),
    /index 6, process 3.*write 7 to :x/s,
  );
  assert.equal((await check(history, '--expect', 'serializable')).exitCode, 0);
  const refused = await check(bank, history, '--expect', 'snapshot-isolation');
  assert.equal(refused.exitCode, 1);
  assert.match(refused.stdout, /valid, expected snapshot isolation/);
  assert.match(refused.stderr, /bank\.edn, line 1: :transfer belongs to a bank/);
  assert.match((await check(history, '--max-lost', '0')).stderr, /--max-lost needs a dataset/);
});

function check(...args: string[]) {
  return runCli(['check', ...args]);
}

test('a dataset without requests does not pass when nothing could be checked', async () => {
  const { exitCode, stderr } = await check('--data', packagePath('data/leader-lost'));
  assert.equal(exitCode, 1);
  assert.match(stderr, /nothing could be checked: this dataset has no requests/);
});
