import assert from 'node:assert/strict';
import { test } from 'vitest';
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

test('a note tells of downtime that comes after service was first back', async (context) => {
  const run = { scenario: 'crash', fault: 'crash', target_role: 'leader' as const };
  const once = { durationS: 30, perS: 20, outage: { fromS: 1, toS: 4 }, run };
  const specOf = async (load: MadeUpLoad) =>
    JSON.stringify(
      outageAnatomy.spec(await outageAnatomy.query(await openDatasetOfLoads(context, { load }), {})),
    );
  assert.doesNotMatch(await specOf(once), /after the end of a bar/);
  assert.match(await specOf({ ...once, failing: { fromS: 15, toS: 22 } }), /after the end of a bar/);
});
