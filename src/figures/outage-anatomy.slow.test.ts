import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import type { LeaderLoss } from '../results/derived/leader-losses.js';
import type { MadeUpLoad } from '../tools/testing/made-up-client.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import outageAnatomy from './outage-anatomy.js';

test('other releases are left out, even if the main release alone has too many rows', async (context) => {
  const crash = (scenario: string, debian_release: string, toS: number) => ({
    durationS: 8,
    perS: 20,
    outage: { fromS: 1, toS },
    run: { scenario, debian_release, fault: 'crash', target_role: 'leader' as const },
  });
  const names = Array.from({ length: 11 }, (_, i) => `crash-${i}`);
  const data = await openDatasetOfLoads(context, {
    ...Object.fromEntries(names.map((name) => [name, crash(name, 'trixie', 4)])),
    longest: crash('crash', 'bookworm', 6),
  });
  const rows = (await outageAnatomy.query(data, {})) as LeaderLoss[];
  assert.deepEqual(
    rows.map(({ debian_release }) => debian_release),
    Array(10).fill('trixie'),
  );
});

/** Returns the phases of the only bar, with their ends in whole seconds. */
async function barOf(context: TestContext, load: MadeUpLoad) {
  const run = { scenario: 'lost', fault: 'network-cut-peers', target_role: 'leader' as const };
  const data = await openDatasetOfLoads(context, { load: { durationS: 30, perS: 20, run, ...load } });
  const spec = outageAnatomy.spec(await outageAnatomy.query(data, {}));
  const bars: { what: string; to: number }[] = Object(spec).layer[0].data.values;
  return bars.map(({ what, to }) => `${what} ${Math.round(to)}`);
}

test('a bar lasts until service was back for good, or else until the run ended', async (context) => {
  const outage = { fromS: 1, toS: 4 };
  assert.deepEqual(await barOf(context, { outage }), ['no leader 2', 'clients still wait 3']);
  assert.equal(
    (await barOf(context, { outage, failing: { fromS: 15, toS: 22 } })).at(-1),
    'some responses 21',
  );
  assert.equal(
    (await barOf(context, { outage, failing: { fromS: 15, toS: 30 } })).at(-1),
    'some responses 29',
  );
});

test('no bar ends at a write of the old leader', async (context) => {
  // cut off at 2 s, it acknowledges writes until 10 s. Another node leads at 12 s, and answers at 16 s
  const stops = await barOf(context, { outage: { faultS: 2, fromS: 10, toS: 16 } });
  assert.match(stops.join(', '), /^old leader [78], no leader 10, clients still wait 1[34]/);
  assert.match(stops.at(-1)!, / 14$/);
  const goesOn = { outage: { faultS: 2, fromS: 10, toS: 10.01 }, verify: { lost: { fromS: 2, toS: 12 } } };
  assert.deepEqual(await barOf(context, goesOn), ['old leader 10']);
});
