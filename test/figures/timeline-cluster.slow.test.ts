import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Dataset } from '../../src/dataset/open.js';
import { mainFigureNames } from '../../src/figures/output/main-figure.js';
import type { FigureOptions } from '../../src/figures/parts/figure.js';
import timeline from '../../src/figures/timeline.js';
import { openingOf } from '../../src/format/findings/opening.js';
import { leaderTable } from '../../src/format/tables/leaders.js';
import { phaseTable } from '../../src/format/tables/phases.js';
import type { PlannedFault } from '../../src/results/runs/milestones.js';
import type { Timeline } from '../../src/results/runs/timeline.js';
import { afterFile } from '../helpers/after-file.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { START_NS, toNs } from '../helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { specOf } from '../helpers/figures/five-plots.js';

const fault = (
  kind: string,
  target: string,
  severity: number | null,
  inject_at_s: number,
  lift_at_s: number | null = null,
): PlannedFault => ({
  kind,
  target,
  severity,
  severity_unit: severity === null ? null : 'ms',
  inject_at_s,
  lift_at_s,
});

/** 20 s at 100 requests/s, whose writes fail from 10 to 15 s. */
function runWith(
  faults: readonly PlannedFault[],
  { events = [], run, ...load }: MadeUpLoad = {},
): MadeUpLoad {
  const [first] = faults;
  assert.ok(first);
  const liftsS = faults.map(({ lift_at_s }) => lift_at_s ?? Infinity);
  const isSingle = faults.length === 1;
  return {
    failing: { fromS: 10, toS: 15, only: 'write' },
    events: [
      { atS: -1, event: 'leader_changed', node: 'raft1' },
      ...faults.flatMap(({ inject_at_s, lift_at_s }, index) => [
        { atS: inject_at_s, event: 'fault_injected', fault_no: index + 1 },
        ...(lift_at_s ? [{ atS: lift_at_s, event: 'fault_lifted', fault_no: index + 1 }] : []),
      ]),
      ...events,
    ],
    run: {
      scenario: 'mine',
      fault_confirmed: true,
      fault: [...new Set(faults.map(({ kind }) => kind))].join('+'),
      target_role: isSingle ? first.target : 'several',
      severity: isSingle ? first.severity : null,
      severity_unit: isSingle ? first.severity_unit : null,
      inject_at_s: first.inject_at_s,
      lift_at_s: liftsS.includes(Infinity) ? null : Math.max(...liftsS),
      faults: isSingle ? null : JSON.stringify(faults),
      ...run,
    } as MadeUpLoad['run'],
    ...load,
  };
}

const HEALTHY: MadeUpLoad = {
  events: [{ atS: -1, event: 'leader_changed', node: 'raft1' }],
  run: { fault: 'none', target_role: 'none', scenario: 'no-fault', inject_at_s: null },
};
const SLOW_LEADER = fault('disk-delay', 'leader', 100, 5, 18);
const open = (loads: Record<string, MadeUpLoad>) => openDatasetOfLoads(afterFile, loads);
const plain = (text: string) => text.replace(/\s/g, ' ');
const textOf = async (data: Dataset, options?: FigureOptions) =>
  plain(JSON.stringify(await specOf(data, 'timeline', options)));

async function stepRates(data: Dataset) {
  const { rows } = await phaseTable(data);
  return rows
    .slice(1)
    .map(({ configuration, during }) => plain(`${configuration}: ${Number.parseFloat(String(during))}`));
}

interface Layer {
  mark: { type: string; strokeDash?: number[] };
  data: { values: { x: number }[] };
}

/** The times of the vertical lines in the first panel, solid or dashed. */
async function linesIn(data: Dataset, isDashed: boolean) {
  const layers: Layer[] = [];
  JSON.stringify(await specOf(data, 'timeline'), (key, value) => {
    if (key === 'layer' && layers.length === 0 && value.some(({ mark }: Layer) => mark.type === 'area'))
      layers.push(...value);
    return value;
  });
  const rules = layers.filter(({ mark }) => mark.type === 'rule' && Boolean(mark.strokeDash) === isDashed);
  return rules.flatMap(({ data: { values } }) => values.map(({ x }) => x)).sort((a, b) => a - b);
}

test('a fault within another cuts the run into three steps, each with its rate, levels and roles', async () => {
  const data = await open({
    both: runWith([SLOW_LEADER, fault('crash', 'follower', null, 10, 15)]),
    HEALTHY,
  });
  assert.deepEqual(await stepRates(data), [
    'step 1: disk delay (100 ms) on the leader: 100',
    'step 2: disk delay (100 ms) on the leader + crash on a follower: 50',
    'step 3: disk delay (100 ms) on the leader: 100',
  ]);
  assert.match(
    plain((await openingOf(data)).text),
    /100\/s before, 100\/s with disk delay .* 50\/s with .* \+ crash/,
  );
  assert.deepEqual(await linesIn(data, false), [0, 5, 10, 13]);
  const drawn = await textOf(data);
  for (const text of ['"disk delay (100 ms) on the leader"', '"crash on a follower"', '"50/s"'])
    assert.ok(drawn.includes(text), text);
});

test('with faults that overlap, the outage is drawn when it was, and not from the first fault', async () => {
  const data = await open({ both: runWith([SLOW_LEADER, fault('crash', 'follower', null, 10, 15)]) });
  const { rows } = (await timeline.query(data, {})) as Timeline;
  const periods = rows[0]?.outagePeriods.map((period) => period.map(Math.round));
  assert.deepEqual(periods, [[5, 10]]);
});

test('a step begins when its lift was recorded, and equal faults are counted', async () => {
  const faults = [fault('crash', 'follower', null, 2, 8), fault('crash', 'another-follower', null, 4, 19)];
  const load = runWith(faults);
  const events = load.events?.map((event) => (event.atS === 8 ? { ...event, atS: 15 } : event));
  assert.deepEqual(await stepRates(await open({ late: { ...load, events } })), [
    'step 1: crash on a follower: 100',
    'step 2: crash on 2 followers: 77.3',
    'step 3: crash on a follower: 100',
  ]);
});

test('a rate that only some trials have says so, and the opening has none after the last step', async () => {
  const load = runWith([SLOW_LEADER, fault('crash', 'follower', null, 10, 15)]);
  const early = {
    ...load,
    events: load.events?.map((event) => (event.atS === 15 ? { ...event, atS: 17.9 } : event)),
  };
  const data = await open({ load, early, HEALTHY });
  assert.match(plain(String((await phaseTable(data)).rows[3]?.['during'])), /^100 \(n = 1\)$/);
  assert.match(plain((await openingOf(data)).text), /100\/s with [^,]* \(in 1 of 2 trials\)\./);
});

test('a fault from the start is cut by a later one', async () => {
  const data = await open({
    both: runWith([fault('disk-delay', 'leader', 100, 0), fault('disk-delay', 'follower', 10, 10)]),
  });
  assert.deepEqual(await stepRates(data), [
    'step 1: 100 ms on the leader: 100',
    'step 2: 100 ms on the leader + 10 ms on a follower: 75',
  ]);
});

test('each repetition of a fault has its rate, and so has the time between', async () => {
  const faults = [fault('disk-delay', 'leader', 100, 2, 6), fault('disk-delay', 'same', 100, 10, 15)];
  const data = await open({ twice: runWith(faults) });
  assert.deepEqual(await stepRates(data), [
    'step 1: 100 ms: 100',
    'after step 1: no fault: 100',
    'step 2: 100 ms: 50',
  ]);
  const { values = {} } = timeline.numbers?.(await timeline.query(data, {})) ?? {};
  assert.equal(Object.entries(values).find(([key]) => key.endsWith('/throughput-step-2'))?.[1], '50');
});

test('twenty short pauses have two lines, which do not hide the curve', async () => {
  const startsS = Array.from({ length: 20 }, (_, index) => 2 + index / 8);
  const pauses = startsS.map((startS) => fault('freeze', 'leader', null, startS, startS + 1 / 16));
  const control: MadeUpLoad = {
    ...HEALTHY,
    run: { ...HEALTHY.run, fault: 'healthy-control', inject_at_s: 2 },
  };
  const data = await open({ paused: runWith(pauses, { failing: undefined }), control });
  assert.deepEqual(await linesIn(data, false), [0, 2.4375]);
  assert.match(plain((await openingOf(data)).text), /^No outage over 1 s under a fault on .*\(freeze\)\./);
});

test('a fault that was planned, but never injected, has no rate', async () => {
  const load = runWith([SLOW_LEADER, fault('crash', 'follower', null, 10, 15)]);
  const data = await open({
    one: { ...load, events: load.events?.filter(({ fault_no }) => fault_no !== 2) },
  });
  assert.doesNotMatch((await stepRates(data)).join(), /crash/);
});

const leaders = (...changes: [number, string][]) =>
  changes.map(([atS, node]) => ({ atS, event: 'leader_changed', node }));

test('the summary, the opening and the timeline name a new leader, and when it came', async () => {
  const events = leaders([6, ''], [6.5, 'raft3']);
  const data = await open({ slow: runWith([SLOW_LEADER], { events }), HEALTHY });
  const { rows } = await leaderTable(data);
  assert.deepEqual(
    rows.map((row) => plain(Object.values(row).join(' | '))),
    ['Disk delay, 100 ms, leader | 1 of 1 | 1 | 1.5 s | raft3', 'All others | 0 of 1'],
  );
  assert.match(
    plain((await openingOf(data)).text),
    /The leader was replaced under .*100 ms\) after 1\.5 s\./,
  );
  assert.match(await textOf(data), /new leader raft3 at 1\.5 s/);
  assert.deepEqual(await linesIn(data, true), [1.5]);
});

test('an election before the fault is not blamed on it', async () => {
  const data = await open({ slow: runWith([SLOW_LEADER], { events: leaders([2, 'raft3']) }), HEALTHY });
  assert.equal((await leaderTable(data)).rows[0]?.['first after'], 'before the fault');
  assert.doesNotMatch((await openingOf(data)).text, /replaced/);
});

test.for([
  [[fault('transfer', 'leader', null, 5)], false],
  [[fault('crash', 'leader', null, 5, 18), fault('crash', 'another', null, 5, 18)], false],
  [[SLOW_LEADER, fault('crash', 'follower', null, 10, 15)], true],
] as const)('the opening has a new leader only if no fault implies it: %j', async ([faults, isNews]) => {
  const data = await open({ faulty: runWith(faults, { events: leaders([6, 'raft3']) }), HEALTHY });
  assert.equal(/replaced/.test((await openingOf(data)).text), isNews);
});

test('a leader that returns after another is a second change, also without a fault', async () => {
  const events = leaders([-1, 'raft1'], [4, 'raft2'], [9, 'raft1']);
  const data = await open({ healthy: { ...HEALTHY, events } });
  assert.deepEqual(Object.values((await leaderTable(data)).rows[0] ?? {}).slice(2), [
    2,
    '4.0 s',
    'raft1, raft2',
  ]);
  assert.deepEqual(await linesIn(data, true), [4, 9]);
});

test('a leader that was only silent, or was replaced outside the load, is no change', async () => {
  const events = leaders([-2, 'raft2'], [6, ''], [7, 'raft1'], [21, 'raft3']);
  const data = await open({ slow: runWith([SLOW_LEADER], { events }) });
  assert.deepEqual((await leaderTable(data)).rows, [{ configuration: 'All', runs: '0 of 1' }]);
  assert.doesNotMatch(await textOf(data), /new leader/);
});

/** Each second, raft1 uses half a core, grows by 1 MB and writes 2 MB. The writes of raft2 are not counted. */
const SAMPLES = [4, 5, 6].flatMap((second) => {
  const time_ns = String(START_NS + toNs(second));
  const usage = { time_ns, cpu_ns: 5e8 * second, memory_bytes: second * 2 ** 20 };
  return [
    { ...usage, node: 'raft1', written_bytes: 2 * second * 2 ** 20 },
    { ...usage, node: 'raft2', written_bytes: 0 },
    { ...usage, node: 'client', written_bytes: second },
  ];
});

test.for([
  ['cpu', { raft1: [null, 0.5, 0.5], raft2: [null, 0.5, 0.5] }, 'CPU use (cores)'],
  ['memory', { raft1: [4, 5, 6], raft2: [4, 5, 6] }, 'Memory (MB)'],
  ['written', { raft1: [null, 2, 2] }, 'Disk writes (MB/s)'],
] as const)(
  'the panel of %s has a line for each node that was measured',
  async ([nodeMeasure, expected, title]) => {
    const data = await open({ slow: runWith([SLOW_LEADER], { samples: SAMPLES }) });
    const { rows } = (await timeline.query(data, { nodeMeasure })) as Timeline;
    const lines = rows[0]?.nodes?.lines ?? [];
    const values = lines.map(({ node, points }) => [node, points.map(({ value }) => value)]);
    assert.deepEqual(Object.fromEntries(values), expected);
    assert.deepEqual(
      lines[0]?.points.map(({ timeS }) => timeS),
      [-1, 0, 1],
    );
    assert.ok((await textOf(data, { nodeMeasure })).includes(title));
    assert.ok(!(await textOf(data)).includes(title));
  },
);

test('a panel says so if no node was measured', async () => {
  const data = await open({ slow: runWith([SLOW_LEADER], { samples: [] }) });
  assert.match(await textOf(data, { nodeMeasure: 'written' }), /Not measured/);
});

test.for([
  ['is lifted', [SLOW_LEADER], true],
  [
    'is joined by another',
    [fault('disk-delay', 'leader', 100, 5), fault('crash', 'follower', null, 10)],
    true,
  ],
  ['stays', [fault('disk-delay', 'leader', 100, 5)], false],
] as const)('the main figure of a fault that %s', async ([, faults, isTimeline]) => {
  const data = await open({ faulty: runWith(faults, { failing: undefined, writeMs: 50 }), HEALTHY });
  assert.equal((await mainFigureNames(data))[0] === 'timeline', isTimeline);
});

test('a timeline that lacks room for some faults is not the main figure', async () => {
  const atLevel = (ms: number) =>
    runWith([fault('disk-delay', 'leader', ms, 5, 18)], { failing: undefined, writeMs: 50 });
  const loads = Object.fromEntries([1, 2, 3, 4, 5, 6].map((ms) => [`level-${ms}`, atLevel(ms)]));
  assert.notEqual((await mainFigureNames(await open({ ...loads, HEALTHY })))[0], 'timeline');
});

test('the timeline of a scenario has each of its loads', async () => {
  const atRate = (perS: number) => {
    const client_settings = JSON.stringify({ arrivals: 'open', rate: perS });
    return runWith([SLOW_LEADER], { perS, run: { client_settings } });
  };
  const drawn = await textOf(await open({ low: atRate(40), high: atRate(80) }));
  assert.match(drawn, /"40\/s: /);
  assert.match(drawn, /"80\/s: /);
});

test('the keys of a scenario at two loads name the load', async () => {
  const atLoad = (workers: number) => runWith([SLOW_LEADER], { run: { workers } });
  const answer = await timeline.query(await open({ few: atLoad(4), many: atLoad(8) }), {});
  const keys = Object.keys(timeline.numbers?.(answer)?.values ?? {});
  assert.deepEqual(keys.filter((key) => key.endsWith('throughput-before')).sort(), [
    'leader/disk-delay-100/4-workers/throughput-before',
    'leader/disk-delay-100/8-workers/throughput-before',
  ]);
});
