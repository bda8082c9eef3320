import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { tableRows } from '../../src/notebook/data/rows.js';
import { summarize } from '../../src/notebook/plot/summarize.js';
import { pythonWithPandas } from '../helpers/python.js';

/** Seeded samples of several sizes, with their statistics. */
const SCIPY = `
import json
import numpy as np
from scipy import stats
random = np.random.default_rng(1)
cases = []
for n in [6, 7, 9, 12, 20, 101]:
    base = random.normal(100, 5, n)
    own = 0.97 * base + random.normal(0, 4, n)
    ratio = own.mean() / base.mean()
    error = stats.sem(own - ratio * base) / base.mean()
    rank = int(stats.binom.ppf(0.025, n, 0.5))
    ordered = np.sort(own)
    cases.append({
        'own': list(own), 'base': list(base),
        'mean': [own.mean(), *stats.t.interval(0.95, n - 1, own.mean(), stats.sem(own)),
                 ratio, *stats.t.interval(0.95, n - 1, ratio, error), 2 * stats.t.sf(abs(ratio - 1) / error, n - 1)],
        'median': [np.median(own), ordered[rank - 1], ordered[n - rank], np.median(own) / np.median(base)],
    })
print(json.dumps(cases))`;

test('summarize has the means, order statistics and p-values of SciPy', async () => {
  const { stdout } = await execa(await pythonWithPandas(), ['-c', SCIPY]);
  const cases: Record<'own' | 'base' | 'mean' | 'median', number[]>[] = JSON.parse(stdout);
  assert.equal(cases.length, 6);
  for (const expected of cases) {
    const rows = (['own', 'base'] as const).flatMap((side) =>
      expected[side].map((value, block) => ({ side, block, value })),
    );
    for (const center of ['mean', 'median'] as const) {
      const [row = {}] = tableRows(
        summarize(rows, { value: 'value', by: 'side', baseline: { side: 'base' }, center }),
      );
      const numbers = Object.values(row).slice(2);
      for (const [index, number] of expected[center].entries())
        assert.ok(
          Math.abs(Number(numbers[index]) - number) < 1e-5,
          `${center} of ${expected.own.length}: ${numbers} against ${expected[center]}`,
        );
    }
  }
});
