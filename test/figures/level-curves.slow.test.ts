import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom } from '../../src/common/random.js';
import { afterFile } from '../helpers/after-file.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { cellTextsIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, openTotals, specOf } from '../helpers/figures/five-plots.js';
import { levelPanelsIn } from '../helpers/figures/level-marks.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

const severities = await openTotals(
  afterFile,
  `fault,role,severity,throughput,mean_ms,note
  none,,,200,2,
  network-delay,leader,100,20,20,
  network-delay,leader,10,100,4,
  network-delay,leader,2000,160,3,the leader was replaced
  network-delay,follower,10,200,2,
  network-delay,follower,100,190,2,
  network-delay,follower,2000,180,2,
  cpu-limit,leader,0.5,150,3,
  cpu-limit,leader,0.2,50,8,
  cpu-limit,leader,0.1,0,,`,
);

test('three severities are a curve for each role, relative to the baseline', async () => {
  const [panel] = levelPanelsIn(await specOf(severities, 'network-delay-follower-levels'));
  assert.deepEqual(panel?.curves, {
    'On the leader': '10: 50, 100: 10, 2000: 80',
    'On a follower': '10: 100, 100: 95, 2000: 90',
  });
  assert.equal(panel.points.find(({ label }) => label === 'On the leader')?.fill, '$second');
  assert.match(panel.text, /No fault: 200\/s/);
});

test('severity-levels has a panel for each fault, and marks where the leader was replaced', async () => {
  const panels = levelPanelsIn(await specOf(severities, 'severity-levels'));
  assert.deepEqual(
    panels.map(({ warnings }) => warnings),
    [[], ['2000: newLeader']],
  );
});

test('an operation type with one level is a bar below the labelled curve', async (t) => {
  const data = await openTotals(
    t,
    `fault,role,severity,kind,throughput
    none,,,read,200
    none,,,write,50
    cpu-limit,leader,0.5,read,150
    cpu-limit,leader,0.2,read,80
    cpu-limit,leader,0.1,read,40
    cpu-limit,leader,0.1,write,15`,
  );
  const spec = await specOf(data, 'cpu-levels');
  const [reads, ...others] = levelPanelsIn(spec);
  assert.deepEqual(others, []);
  assert.match(reads?.text ?? '', /20% 40% 75%/);
  assert.match(cellTextsIn(spec).join(), /0\.1.*: 30%/);
});

test('a value that the axis cannot show is marked', async () => {
  const [onLog] = levelPanelsIn(await specOf(severities, 'cpu-levels', { scale: 'log' }));
  const [latency] = levelPanelsIn(await specOf(severities, 'cpu-levels', { statistic: 'mean' }));
  assert.deepEqual([onLog?.warnings, latency?.warnings], [['0.1: outside'], ['0.1: missing']]);
});

test.for([{ shares: true }, { xRange: [0, 300] as const }, { labels: { 'cpu-limit:0.5': 'Half' } }])(
  'the option %j refers to bars, and keeps them',
  async (options) => {
    assert.equal(cellTextsIn(await specOf(severities, 'cpu-levels', options))[0]?.length, 4);
  },
);

test('failed runs interrupt a curve, and an election in a scenario is marked', async (t) => {
  const limit = (severity: number) =>
    ({
      scenario: 'memory',
      fault: 'memory-limit',
      target_role: 'leader',
      severity,
      severity_unit: 'MB',
      inject_at_s: 5,
      fault_confirmed: true,
    }) as const;
  const data = await openDatasetOfLoads(t, {
    healthy: {},
    roomy: { run: limit(40) },
    tight: { run: limit(30) },
    dead: { run: { ...limit(20), status: 'failed', failure: 'no_leader', status_reason: 'no leader' } },
    replaced: { outage: { fromS: 5, toS: 9 }, run: limit(10) },
  });
  const [reads] = levelPanelsIn(await specOf(data, 'memory-levels'));
  assert.deepEqual([reads?.warnings, reads?.segments], [['10: newLeader', '20: failedRuns'], 1]);
});

test('in the plot of a role, many severities are a curve, and other faults keep their bars', async (t) => {
  const rows = Array.from({ length: 13 }, (_, i) => `network-delay,leader,${i + 1},${90 - i}`);
  const data = await openTotals(
    t,
    `fault,role,severity,throughput\nnone,,,100\nBackup,leader,,50\n${rows.join('\n')}`,
  );
  const spec = await specOf(data, 'leader-throughput');
  assert.equal(levelPanelsIn(spec)[0]?.points.length, 13);
  assert.deepEqual(cellTextsIn(spec), [['No fault: 100/s', 'Backup: 50%']]);
});

test('a grid of settings is a few curves, and a value that is no number keeps its bar', async (t) => {
  const data = await openTotals(
    t,
    `mode,batch_size,throughput
    sync,64,30
    sync,8,20
    sync,1,10
    async,64,60
    async,8,50
    async,1,40
    async,auto,55`,
  );
  const spec = await specOf(data, 'baseline');
  assert.deepEqual(levelPanelsIn(spec)[0]?.curves, {
    'mode=async': '1: 40, 8: 50, 64: 60',
    'mode=sync': '1: 10, 8: 20, 64: 30',
  });
  assert.deepEqual(cellTextsIn(spec), [['mode=async, batch_size=auto: 55/s']]);
  assert.match(await captionOf(data, 'baseline'), /^Throughput against batch_size/);
});

const timeouts = await openTotals(
  afterFile,
  `fault,role,timeout,throughput
  none,,10,300
  none,,0.5,200
  none,,0.25,100
  Backup,leader,10,90
  Backup,leader,0.5,80
  Backup,leader,0.25,70`,
);

test('a fault at several values of a parameter is a curve beside its baseline', async () => {
  assert.deepEqual(levelPanelsIn(await specOf(timeouts, 'leader-throughput'))[0]?.curves, {
    'No fault': '0.25: 100, 0.5: 200, 10: 300',
    Backup: '0.25: 70, 0.5: 80, 10: 90',
  });
});

test.for(['baseline', 'leader-throughput'])('the bars of %s are in numeric order', async (name) => {
  const texts = cellTextsIn(await specOf(timeouts, name, { xRange: [0, 300] }));
  assert.deepEqual(texts.join().match(/(?<==)[\d.]+/g), ['0.25', '0.5', '10']);
});

function randomSweeps(seed: number): string[] {
  const random = createRandom(seed);
  const systems = ['A', 'B with synchronous replication', 'C'].slice(0, 1 + (seed % 3));
  const rate = () => (10 ** (4 * random())).toFixed(4);
  const faults = ['network-delay', 'Nightly backup with gzip compression'].flatMap((fault) => {
    const levels = Array.from({ length: 3 + 9 * random() }, (_, i) =>
      (i * 3 ** (i * (seed % 2)) + random()).toFixed(2),
    );
    return levels.flatMap((level) => [`${fault},leader,${level}`, `${fault},follower,${level}`]);
  });
  const note = () => (random() < 0.2 ? 'the leader was replaced' : '');
  return systems.flatMap((system) => [
    `${system},none,,,${rate()},${rate()},`,
    ...faults.map((fault) => `${system},${fault},${rate()},${random() < 0.1 ? '' : rate()},${note()}`),
  ]);
}

test.for([0, 1, 2, 3])('random severities %i are drawn whole and legibly in a column', async (seed, t) => {
  const rows = randomSweeps(seed);
  const data = await openTotals(
    t,
    `database,fault,role,severity,throughput,mean_ms,note\n${rows.join('\n')}`,
  );
  const spec = await specOf(data, 'severity-levels', seed < 2 ? { statistic: 'mean' } : {});
  const layout = await layoutAt(spec);
  assert.deepEqual(textProblems(layout), []);
  assert.ok(layout.width <= 320, `${layout.width} px wide`);
  const measured = rows.filter((row) => !row.includes('none') && (seed >= 2 || !row.includes(',,')));
  assert.equal(levelPanelsIn(spec).flatMap(({ points }) => points).length, measured.length);
});

test('totals are titled as a baseline only beside a fault', async (t) => {
  const headingOf = async (table: string, labels?: Record<string, string>) => {
    const spec = await specOf(await openTotals(t, table), 'baseline', { labels });
    return /"([^"]+): throughput/.exec(JSON.stringify(spec))?.[1];
  };
  const unstated = 'system,throughput\na,100\nb,50';
  assert.equal(await headingOf(unstated), 'No fault stated');
  assert.equal(await headingOf(unstated, { 'No fault': 'Healthy' }), 'Healthy');
  assert.equal(await headingOf('system,fault,throughput\na,none,100\nb,none,50\na,backup,9'), 'No fault');
});
