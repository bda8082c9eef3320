import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import outageAnatomy, { type Anatomy } from '../../src/figures/diagnostics/outage-anatomy.js';
import { withDataset } from '../../src/open/dataset.js';
import { ingestLogs } from '../helpers/data/logs.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';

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
  const answer = (await outageAnatomy.query(data, {})) as Anatomy;
  assert.match(outageAnatomy.caption(answer), /Not drawn: 1 milder row; 1 row of other databases, releases/);
  assert.deepEqual(
    answer.outages.map(({ debian_release }) => debian_release),
    Array(10).fill('trixie'),
  );
});

/** Returns the phases of the only bar, with their ends in whole seconds. */
async function barOf(context: TestContext, load: MadeUpLoad) {
  const run = { scenario: 'lost', fault: 'network-cut-peers', target_role: 'leader' as const };
  const data = await openDatasetOfLoads(context, { load: { durationS: 30, perS: 20, run, ...load } });
  const spec = outageAnatomy.spec(await outageAnatomy.query(data, {}));
  const layers: { mark: { description?: string }; data: { values: { x2: number }[] } }[] =
    Object(spec).vconcat[0].hconcat[0].layer;
  return layers
    .filter(({ mark }) => mark.description)
    .flatMap((layer) => layer.data.values.map(({ x2 }) => `${layer.mark.description} ${Math.round(x2)}`));
}

test('a wait below the latency threshold is labelled with its length', async (context) => {
  // a request is sent every 20 ms, and takes 10 ms. The one at 5 s takes 700 ms
  const sent = Array.from({ length: 500 }, (_, i) => i / 50).filter((s) => s <= 5 || s > 5.7);
  const log = ['sent_s,latency_ms,outcome', ...sent.map((s) => `${s},${s === 5 ? 700 : 10},ok`), ''].join(
    '\n',
  );
  const folder = await ingestLogs(
    context,
    { 'short.csv': log },
    { fault: 'crash', role: 'leader', injectAt: 5 },
  );
  const spec = outageAnatomy.spec(await withDataset(folder, (data) => outageAnatomy.query(data, {})));
  assert.match(JSON.stringify(spec), /"no response for 0\.7\ss"/);
});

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
