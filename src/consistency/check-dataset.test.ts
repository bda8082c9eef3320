import assert from 'node:assert/strict';
import { test } from 'vitest';
import { attemptOf, writeAttempts } from '../../test/helpers/consistency/attempts-dataset.js';
import { seededRandom } from '../../test/helpers/consistency/random.js';
import { simulate } from '../../test/helpers/consistency/simulate.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { checkDataset } from './check-dataset.js';
import { judgeRun } from './judge.js';

test('leaving out registers that SQL proves consistent changes no verdict', async (context) => {
  const folder = temporaryFolder(context);
  const runs = Array.from({ length: 60 }, (_, seed) => {
    const random = seededRandom(seed);
    const history = simulate({
      ...{ seed, operations: 60, clients: 4, keys: 2, unknown: 0.05 },
      kinds: seed % 4 === 0 ? ['read', 'write', 'cas'] : ['read', 'read', 'read', 'write'],
      ...(seed % 5 === 0 ? { maxValue: 5 } : {}),
    });
    const rows = history.map(attemptOf);
    // every other run has a stale read
    const reads = rows.filter(({ op, outcome }) => op === 'read' && outcome === 'ok');
    if (seed % 2 === 1) Object.assign(random.pick(reads), { result: random.pick(reads).result });
    return [`run-${seed}`, rows] as const;
  });
  await writeAttempts(folder, Object.fromEntries(runs));
  const found = new Map<string, string>();
  for await (const { run_id, verdict, reason } of checkDataset(folder))
    found.set(run_id, `${verdict} ${reason}`);
  const all = runs.map(([run_id, rows]) => [run_id, judgeRun(rows)] as const);
  assert.deepEqual(
    [...found].sort(),
    all.map(([run_id, { verdict, reason }]) => [run_id, `${verdict} ${reason}`]).sort(),
  );
  assert.ok(all.filter(([, { verdict }]) => verdict === 'invalid').length > 10);
});
