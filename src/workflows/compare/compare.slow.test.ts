import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { compare } from './compare.js';

/** Two trials of 20 writes for each fault, whose value says how many of them each trial loses. */
function logOf(losses: Record<string, number>): string {
  const rows = Object.entries(losses).flatMap(([fault, lost]) =>
    [1, 2].flatMap((trial) =>
      Array.from({ length: 20 }, (_, i) => [
        `${fault},${trial},${i},${2 + trial / 100},ok,write,k${i},v${i},`,
        `${fault},${trial},${21 + i / 100},1,ok,read,k${i},${i < lost ? '' : `v${i}`},true`,
      ]).flat(),
    ),
  );
  return ['fault,trial,sent_s,latency_ms,outcome,kind,key,value,final', ...rows].join('\n');
}

test.for([
  { inA: 0, isWorse: true },
  { inA: 1, isWorse: false },
])(
  'B loses writes under a fault that A lacks, and A loses $inA elsewhere',
  async ({ inA, isWorse }, context) => {
    const a = await ingestLogs(context, { 'a.csv': logOf({ none: 0, backup: inA }) });
    const b = await ingestLogs(context, { 'b.csv': logOf({ none: 0, backup: inA, vacuum: 3 }) });
    const comparison = await compare([a, b], { margin: 0.1, out: temporaryFolder(context) });
    assert.match(comparison.text, /B lost 6 acknowledged writes in configurations that A lacks/);
    assert.equal(comparison.isWorse, isWorse);
  },
);
