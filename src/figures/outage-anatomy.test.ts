import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { LeaderLoss } from '../results/derived/leader-losses.js';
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
