import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import everyRequest from '../../src/figures/diagnostics/every-request.js';
import { withDataset } from '../../src/open/dataset.js';
import { type MadeUpLoad, madeUpClient } from '../helpers/data/made-up-client.js';
import { ingestInto } from '../helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

/** Returns the names of the runs that the figure shows, and where the time axis of each ends. */
async function panelsOf(context: TestContext, loads: Record<string, MadeUpLoad>) {
  const folder = temporaryFolder(context);
  for (const [name, load] of Object.entries(loads))
    writeCapture(join(folder, 'in', name), madeUpClient(load));
  await ingestInto(folder, join(folder, 'data'));
  const answer = await withDataset(join(folder, 'data'), (data) => everyRequest.query(data, {}));
  const { runs } = answer as { runs: { run: { run_id: string } }[] };
  const { vconcat } = JSON.parse(JSON.stringify(everyRequest.spec(answer)));
  return runs.map(({ run }, i) => [run.run_id, vconcat[i].hconcat[1].layer[0].encoding.x.scale.domain[1]]);
}

const crash = (target_role: 'leader' | 'follower', durationS: number, arrivals: 'open' | 'closed') => ({
  durationS,
  arrivals,
  outage: { fromS: 0.5, toS: durationS - 1 },
  run: { scenario: `crash-${arrivals}`, fault: 'crash', target_role },
});

test('a short run beside a long one gets a time axis of its own', async (context) => {
  const loads = { short: crash('follower', 2, 'closed'), long: crash('leader', 8, 'closed') };
  assert.deepEqual(await panelsOf(context, loads), [
    ['short', 2],
    ['long', 8],
  ]);
});

test('runs of similar length share a time axis, and open loops are preferred to closed ones', async (context) => {
  const loads = {
    closed: crash('leader', 10, 'closed'),
    follower: crash('follower', 6, 'open'),
    leader: crash('leader', 8, 'open'),
  };
  assert.deepEqual(await panelsOf(context, loads), [
    ['follower', 8],
    ['leader', 8],
  ]);
});

test('of two scenarios with the same fault on several nodes, the worse is drawn last', async (context) => {
  const several = (scenario: string, toS: number): MadeUpLoad => ({
    durationS: 8,
    outage: { fromS: 1, toS },
    run: { scenario, fault: 'crash', target_role: 'several' },
  });
  assert.deepEqual(await panelsOf(context, { a: several('a', 2), b: several('b', 8) }), [
    ['a', 8],
    ['b', 8],
  ]);
});

test('a worse run is drawn even if it has a closed loop, or else the caption tells it', async (context) => {
  const captionWith = async (durationS: number) => {
    const loads = { open: crash('leader', 8, 'open'), closed: crash('leader', durationS, 'closed') };
    return everyRequest.caption(await everyRequest.query(await openDatasetOfLoads(context, loads), {}));
  };
  assert.match(
    await captionWith(20),
    /^Latency of requests.* Crash.* not recovered: down for ≥ 18 s.* one run/,
  );
  assert.match(
    await captionWith(10),
    /: not recovered: down for ≥ 8\.\d s in the worst run; not recovered: down for ≥ 6\.\d s in the one run/,
  );
});

test('a note says that each panel is one run, and which is the worst', async (context) => {
  const loads = { short: crash('follower', 2, 'closed'), long: crash('leader', 8, 'closed') };
  const { title } = everyRequest.spec(await everyRequest.query(await openDatasetOfLoads(context, loads), {}));
  assert.match(Object(title).text.join(), /Single runs; the last is the worst\.$/);
});

test('a run in which every request failed shows that, and a long answer stays clear of the heading', async (context) => {
  const run = { scenario: 'killed', fault: 'crash', target_role: 'leader' } as const;
  const common = { perS: 30, outage: { fromS: 5, toS: 5.01 }, run };
  const data = await openDatasetOfLoads(context, {
    dead: { ...common, failing: { fromS: 0, toS: 20 } },
    third: { ...common, hanging: { fromS: 5, toS: 20 } },
  });
  const layoutOf = async (run: string) =>
    layoutAt(everyRequest.spec(await everyRequest.query(data, { run })));
  const dead = await layoutOf('dead');
  const texts = dead.texts.map(({ text }) => text);
  for (const text of ['failed', 'no request succeeded', 'Already down before the fault'])
    assert.ok(texts.includes(text), `${text} among ${texts}`);
  assert.deepEqual([...textProblems(dead), ...textProblems(await layoutOf('third'))], []);
});
