import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import type { MadeUpLoad } from '../../../test/helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { captionOf, specOf } from '../../../test/helpers/figures/five-plots.js';
import { packagePath } from '../../common/paths.js';
import timeline from '../../figures/timeline.js';
import { performanceText } from '../../format/tables/performance-text.js';
import { ingest } from '../../ingest/ingest.js';
import { withDataset } from '../../open/dataset.js';
import { impacts } from '../../results/derived/impacts.js';
import { configurationSummaries } from '../../results/performance/summaries.js';
import { phaseRatesByRun } from '../../results/runs/phase-rates.js';
import { typicalConfigurations } from '../../results/runs/timeline-choice.js';
import { summarise } from './summary.js';

const DELAY = {
  fault_confirmed: true,
  fault: 'network-delay',
  target_role: 'leader',
  severity_unit: 'ms',
  inject_at_s: 5,
  lift_at_s: 15,
} as const;

const eventsOf = (...periods: [number, number][]) =>
  periods.flatMap(([fromS, toS]) => [
    { atS: fromS, event: 'fault_injected' },
    { atS: toS, event: 'fault_lifted' },
  ]);

/** Its writes, half of all requests, are refused during the fault. */
const halved = (trial: number, perS: number): MadeUpLoad => ({
  perS,
  failing: { fromS: 5, toS: 15, only: 'write' },
  events: eventsOf([5, 15]),
  run: { ...DELAY, severity: 20, trial, block: trial, scenario: 'slow' },
});

const healthy = (trial: number, perS: number): MadeUpLoad => ({
  perS,
  run: { fault: 'none', target_role: 'none', trial, block: trial, scenario: 'no-fault', inject_at_s: null },
});

test('summary and \\figvalue have the mean throughput before, during and after a fault, and the total of a mix', async () => {
  const data = await openDatasetOfLoads(afterFile, {
    a: halved(1, 100),
    b: halved(2, 140),
    c: healthy(1, 100),
    d: healthy(2, 140),
  });
  const values = Object.entries(timeline.numbers?.(await timeline.query(data, {}))?.values ?? {});
  assert.deepEqual(
    values.map(([key, value]) => `${key.split('/').at(-1)} ${value}`),
    ['throughput-before 120', 'throughput-during 60', 'throughput-after 120'],
  );
  const text = await performanceText(data);
  assert.match(text, /before +during +after\n.*20 ms, leader +2 +120 ± \S+ +60.0 ± \S+ +120 ±/);
  assert.match(text, /Total throughput.*20 ms, leader[^\n]* requests +2 +60.0 ± \S+ +50\s?%[^\n]* 60\n/s);
});

const step = (target: string, severity: number, inject_at_s: number) => ({
  kind: DELAY.fault,
  target,
  severity,
  severity_unit: 'ms',
  inject_at_s,
  lift_at_s: inject_at_s + 5,
});

const inSteps = (secondTarget: string): MadeUpLoad => ({
  events: eventsOf([5, 10], [10, 15]),
  run: {
    ...DELAY,
    severity: null,
    faults: JSON.stringify([step('leader', 2, 5), step(secondTarget, 50, 10)]),
  },
});

test('without an outage, a timeline leads with the rates, and names each step', async () => {
  const data = await openDatasetOfLoads(afterFile, { steps: inSteps('same') });
  assertTells(
    await captionOf(data, 'timeline', 'long'),
    ': 100/s before, 100/s at 2 ms, 100/s at 50 ms, 100/s after, no outage',
  );
  const spec = JSON.stringify(await specOf(data, 'timeline')).replace(/\s/g, ' ');
  for (const level of ['"2 ms"', '"50 ms"']) assert.ok(spec.includes(level), level);
});

test('each step has its own rate and its target, and reproduce prints an outage under a slow fault', async () => {
  const failing = { fromS: 10, toS: 15, only: 'write' } as const;
  const data = await openDatasetOfLoads(afterFile, { steps: { ...inSteps('follower'), failing } });
  const text = await summarise(data);
  assert.match(text, /step 1: 2 ms on the leader +1 +\S* *100.*\nstep 2: 50 ms on a follower +1 +\S* *50/);
  assert.match(text, /\nOutages.*Network delay[^\n]* 5\.0.s/s);
});

test('“after” begins when the last of two faults has ended', async () => {
  const failing = { fromS: 10, toS: 15, only: 'write' } as const;
  const data = await openDatasetOfLoads(afterFile, { steps: { ...inSteps('same'), failing } });
  const rates = (await phaseRatesByRun(data)).values().next().value;
  assert.deepEqual(
    [rates?.before, rates?.during, rates?.after].map((rate = 0) => Math.round(rate)),
    [100, 75, 100],
  );
});

test('rates say so if only some trials have a stored timeline', () =>
  withDataset(packagePath('data/slow-follower'), async (data) => {
    assert.match(
      await captionOf(data, 'timeline', 'long'),
      /after \(in 1.trial\), no outage over 1.s \(mean of 24/,
    );
    const keys = Object.keys(timeline.numbers?.(await timeline.query(data, {}))?.values ?? {});
    assert.ok(keys.length > 0 && keys.every((key) => key.endsWith('-in-some-trials')));
    assert.match(await performanceText(data), /Trials are left out if their timeline is not stored/);
  }));

test('a total uses the trials that have a throughput', async (context) => {
  const rows = [
    'fault,role,trial,kind,throughput,p99_ms',
    ...['flood,leader,1,read,39,5', 'flood,leader,1,write,0.3,5'],
    ...['flood,leader,2,read,,5', 'flood,leader,2,write,,5'],
  ];
  const folder = writeFiles(context, { 'runs.csv': rows.join('\n') });
  await ingest({ paths: [join(folder, 'runs.csv')], out: join(folder, 'data') });
  const text = await withDataset(join(folder, 'data'), (data) => performanceText(data));
  assert.match(text, /Total throughput.*flood[^\n]* requests +1 +39\.3\b/is);
});

test('a timeline has one row of a fault with several lengths', async (context) => {
  const loads: Record<string, MadeUpLoad> = {};
  for (const severity of [20, 200])
    for (const toS of [7, 10, 15])
      loads[`delay-${severity}-until-${toS}`] = {
        failing: { fromS: 5, toS, only: 'write' },
        events: eventsOf([5, toS]),
        run: { ...DELAY, severity, lift_at_s: toS, scenario: 'lengths' },
      };
  const all = await impacts(await openDatasetOfLoads(context, loads));
  assert.deepEqual([all.length, typicalConfigurations(all).length], [6, 1]);
});

test('a label names the setting of a combination once', async () => {
  const withNodes = (count: number): MadeUpLoad => ({
    events: eventsOf([5, 15]),
    run: {
      ...DELAY,
      severity: 20,
      database_label: `dqlite, ${count} nodes`,
      node_settings: JSON.stringify({ count, voters: count }),
    },
  });
  const data = await openDatasetOfLoads(afterFile, { three: withNodes(3), five: withNodes(5) });
  assert.match(await summarise(data), /Network delay, 20 ms, leader, dqlite, 5 nodes +1 /);
});

test('a node that made no flush under a disk delay counts, with a note', async () => {
  const run = { ...DELAY, fault: 'disk-delay', severity: 10, fault_confirmed: false } as const;
  const data = await openDatasetOfLoads(afterFile, { idle: { events: eventsOf([5, 15]), run } });
  const [reads] = await configurationSummaries(data);
  assert.equal(Math.round(reads?.means.throughput_per_s?.value ?? 0), 50);
  assert.ok(reads?.notes.includes('the node never flushed its disk'));
});

test('a disk delay whose flushes could not be counted is left out', async () => {
  const status_reason = 'no evidence of disk-delay: the keeper has ended';
  const run = { ...DELAY, fault: 'disk-delay', severity: 10, fault_confirmed: false, status_reason } as const;
  const data = await openDatasetOfLoads(afterFile, { blind: { events: eventsOf([5, 15]), run } });
  assert.deepEqual(await data.query('FROM performance'), []);
});
