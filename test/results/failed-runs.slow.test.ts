import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { withFault, withoutFault } from '../../collect/study/configurations.js';
import { performanceText } from '../../src/format/tables/performance-text.js';
import { ingest } from '../../src/ingest/ingest.js';
import { type Data, openDataset } from '../../src/notebook/data/data.js';
import { configurationSummaries } from '../../src/results/performance/summaries.js';
import type { Failure } from '../../src/vocabulary/failures.js';
import { summarise } from '../../src/workflows/reproduce/summary.js';
import { madeUpClient } from '../helpers/data/made-up-client.js';
import { temporaryFolder, writeCapture } from '../helpers/data/made-up-runs.js';
import { writeStudyTrial } from '../helpers/data/made-up-study.js';

async function open(context: TestContext, folder: string, input: string) {
  await ingest({ paths: [join(folder, input)], out: join(folder, 'data') });
  const data = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => data.close());
  return data;
}

/** Each argument is a trial, and says how its run of writes under the leader's memory limit fails. */
async function study(context: TestContext, ...failures: (Failure | undefined)[]) {
  const folder = temporaryFolder(context);
  const limit = withFault({ kind: 'memory-limit', role: 'leader', share: 0.5 });
  for (const [i, kind] of failures.entries()) {
    const runs = [withoutFault(9), limit].flatMap((setting) => {
      const common = { severity: setting.fault && 40, latencyMs: () => (setting.fault ? 20 : 10) };
      const failure = setting.fault && kind && { kind, reason: 'raft1 was killed' };
      return [
        { ...common, setting, only: 'read' as const },
        {
          ...common,
          setting: { ...setting, name: `${setting.name}-writes` },
          only: 'write' as const,
          failure,
        },
      ];
    });
    await writeStudyTrial(folder, runs, { trial: i + 1 });
  }
  return open(context, folder, 'captures');
}

function table(context: TestContext, ...lines: string[]) {
  const folder = temporaryFolder(context);
  writeFileSync(join(folder, 'runs.csv'), `${lines.join('\n')}\n`);
  return open(context, folder, 'runs.csv');
}

/** The operation type, the trials, and the cause of each excluded run. */
async function faultsIn(data: Data) {
  const faults = (await configurationSummaries(data)).filter(({ fault }) => fault !== 'none');
  return faults.map(({ kind, rows, excluded }) =>
    [kind, rows.length, ...excluded.map(({ cause }) => cause)].join(' '),
  );
}

async function textsOf(data: Data, figure: 'leader-throughput' | 'baseline', options = {}) {
  const { svg } = await data.figure(figure, options);
  return svg.replace(/(<[^>]*>|\s)+/g, ' ');
}

test('writes that were killed in every trial keep their row, and the reads are not blamed', async (context) => {
  const data = await study(context, 'killed_for_memory', 'killed_for_memory');
  assert.deepEqual(await faultsIn(data), ['read 2', 'write 0 system system']);
  for (const text of [await performanceText(data), await summarise(data)]) {
    assert.match(text, /Memory limit, 1\/2 \(40 MB\), leader +writes +0 +2 runs failed/);
    assert.match(text, /writes +2 +2 +0 +raft1 was killed/);
    assert.doesNotMatch(text, /leaves out/);
  }
  assert.match(
    await textsOf(data, 'leader-throughput', { kind: 'write' }),
    /Memory limit, 1\/2 \(40 MB\).*2 runs failed/,
  );
  assert.doesNotMatch(await textsOf(data, 'leader-throughput', { kind: 'read' }), /failed/);
  for (const name of ['performance', 'performance_summary'])
    assert.deepEqual(await data.query(`select distinct kind from ${name} where fault <> 'none'`), [
      { kind: 'read' },
    ]);
});

test('failures of the system stand at their bar, apart from those of the toolkit', async (context) => {
  const data = await study(context, 'wrong_target', 'inject_failed', undefined);
  assert.deepEqual(await faultsIn(data), ['read 3', 'write 1 system toolkit']);
  assert.match(await textsOf(data, 'leader-throughput'), /50%, 1 of 3 runs failed/);
});

test('a retry makes up for a failure of the toolkit, but not for one of the system', async (context) => {
  const folder = temporaryFolder(context);
  const fault = { fault: 'cpu-limit', target_role: 'leader', inject_at_s: 0, fault_confirmed: true } as const;
  for (const [i, failure] of ([null, 'engine_failed', 'no_leader'] as const).entries()) {
    const failed =
      failure && ({ failure, status: 'failed', status_reason: failure, repeated: true } as const);
    writeCapture(join(folder, `in/run${i}`), madeUpClient({ durationS: 2, run: { ...fault, ...failed } }));
  }
  assert.deepEqual(await faultsIn(await open(context, folder, 'in')), ['read 1 system', 'write 1 system']);
});

test.for([
  [
    'fault,role,op,ops_per_sec',
    'none,,read,90',
    'none,,write,9',
    'gc,leader,read,80',
    'gc,leader,write,crashed',
  ],
  ['fault,role,reads_per_s,writes_per_s', 'none,,90,9', 'gc,leader,80,crashed'],
])('a table may say that only the writes crashed: %s', async (lines, context) => {
  assert.deepEqual(await faultsIn(await table(context, ...lines)), ['read 1', 'write 0 system']);
});

test('a fault whose baseline crashed says why it has no ratio', async (context) => {
  const data = await table(context, 'fault,role,ops_per_sec', 'none,,crashed', 'gc,leader,80');
  assert.match(await performanceText(data), /no ratio, because no run of the baseline completed/);
});

test('a load that failed under a fault is named below the curve of the others', async (context) => {
  const healthy = ['none,,1,10', 'none,,2,20', 'none,,64,30'];
  const data = await table(
    context,
    'fault,role,threads,ops_per_sec',
    ...healthy,
    'gc,leader,1,5',
    'gc,leader,2,9',
    'gc,leader,64,crashed',
  );
  assert.match(await textsOf(data, 'leader-throughput'), /64 workers.*1 run failed/);
});

test('a trial without a throughput is not counted beside the throughput', async (context) => {
  const data = await table(
    context,
    'fault,role,ops_per_sec,p99_ms',
    'none,,90,1',
    'none,,110,1',
    'gc,leader,50,2',
    'gc,leader,,3',
  );
  assert.match(await performanceText(data), /requests +1 +50.0 +50%/);
  assert.match(await textsOf(data, 'leader-throughput'), /1 to 2 trials/);
});

test('a mean gets the digits that its margin needs', async (context) => {
  const data = await table(context, 'fault,ops_per_sec', 'none,15148', 'none,15149', 'none,15150');
  assert.match(await performanceText(data), /15,149 ± 2$/m);
});
