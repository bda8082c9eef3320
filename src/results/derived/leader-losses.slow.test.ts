import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { openSynthetic } from '../../../test/helpers/data/synthetic-dataset.js';
import { leaderLosses } from './leader-losses.js';

const run = { fault: 'pause', target_role: 'leader' } as const;
// the leader is lost after 5 s, and nobody is answered for 2 s
const outage = { fromS: 5, toS: 7 };
const data = await openDatasetOfLoads(afterFile, {
  partly: { durationS: 25, outage, hanging: { fromS: 7, toS: 15 }, run: { ...run, scenario: 'partly' } },
  'to-the-end': { outage, hanging: { fromS: 7, toS: 20 }, run: { ...run, scenario: 'to-the-end' } },
  lifted: {
    ...{ durationS: 30, outage, hanging: { fromS: 16, toS: 19 } },
    run: { ...run, scenario: 'lifted', lift_at_s: 16 },
  },
  'once-more': {
    ...{ durationS: 30, outage, hanging: { fromS: 20, toS: 23 } },
    run: { ...run, scenario: 'once-more' },
  },
  closed: { outage, arrivals: 'closed', run: { ...run, scenario: 'closed' } },
});
const all = await leaderLosses(data);

/** The first success after the fault, in whole seconds, and when service was back. */
const of = (name: string) => {
  const { firstWrite, back } = all.find(({ scenario }) => scenario === name)!.recovered[0]!;
  return [Math.floor(firstWrite.time), back && { ...back, time: Math.round(back.time) }];
};

test('service is not back while a third of the requests hang', () => {
  assert.deepEqual(of('partly'), [2, { time: 10, censored: false }]);
});

test('if requests hang until the end of the run, the time is censored', () => {
  assert.deepEqual(of('to-the-end'), [2, { time: 15, censored: true }]);
});

test('service is only back after a second stall, also one after the lift', () => {
  assert.deepEqual(of('lifted'), [2, { time: 14, censored: false }]);
  assert.deepEqual(of('once-more'), [2, { time: 18, censored: false }]);
});

test('a closed loop is back when its workers are answered', () => {
  assert.deepEqual(of('closed'), [2, { time: 2, censored: false }]);
});

test('readers of the 2022 benchmark wait for the whole outage, even if a read succeeds right after the fault', async (context) => {
  const benchmark = await openSynthetic(context, {
    operations: 20_000,
    keep: ({ scenario }) => scenario === 'crash-leader',
  });
  const recovered = (await leaderLosses(benchmark)).flatMap((one) => one.recovered);
  assert.ok(
    recovered.length > 0 && recovered.every(({ firstWrite }) => firstWrite.time > 4 && !firstWrite.censored),
  );
});
