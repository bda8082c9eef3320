import assert from 'node:assert/strict';
import { test } from 'vitest';
import { performanceText } from '../format/tables/performance-text.js';
import { configurationSummaries } from '../results/performance/summaries.js';
import { afterFile } from '../tools/testing/after-file.js';
import { assertTells } from '../tools/testing/facts.js';
import { captionOf, specOf } from '../tools/testing/five-plots.js';
import type { MadeUpLoad } from '../tools/testing/made-up-client.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import timeline from './timeline.js';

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
  assert.match(text, /Total throughput.*20 ms, leader +requests +2 +60.0 ± \S+ +50\s?%/s);
});

test('without an outage, a timeline leads with the rates, and names each step', async () => {
  const step = (severity: number, inject_at_s: number) => ({
    kind: DELAY.fault,
    target: 'same',
    severity,
    severity_unit: 'ms',
    inject_at_s,
    lift_at_s: inject_at_s + 5,
  });
  const faults = JSON.stringify([{ ...step(2, 5), target: 'leader' }, step(50, 10)]);
  const data = await openDatasetOfLoads(afterFile, {
    steps: { events: eventsOf([5, 10], [10, 15]), run: { ...DELAY, severity: null, faults } },
  });
  assertTells(
    await captionOf(data, 'timeline', 'long'),
    ': 100/s before, 100/s at 2 ms, 100/s at 50 ms, 100/s after, no outage',
  );
  const spec = JSON.stringify(await specOf(data, 'timeline')).replace(/\s/g, ' ');
  for (const level of ['"2 ms"', '"50 ms"']) assert.ok(spec.includes(level), level);
  assert.match(await performanceText(data), /step 1: 2 ms +1 +\S* *100.*\nstep 2: 50 ms/);
});

test('a node that made no flush under a disk delay counts, with a note', async () => {
  const run = { ...DELAY, fault: 'disk-delay', severity: 10, fault_confirmed: false } as const;
  const data = await openDatasetOfLoads(afterFile, { idle: { events: eventsOf([5, 15]), run } });
  const [reads] = await configurationSummaries(data);
  assert.equal(Math.round(reads?.means.throughput_per_s?.value ?? 0), 50);
  assert.ok(reads?.notes.includes('the node never flushed its disk'));
});
