import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../../../src/common/paths.js';
import { published } from '../../../src/results/derived/published.js';
import { EXAMPLE } from '../data/example.js';
import { temporaryFolder } from '../data/made-up-runs.js';
import { reproductionProblems } from './reproduced.js';

test('what reproduce leaves has 2022’s seven plots, and ratios near those of the example', async (context) => {
  const pictures = temporaryFolder(context);
  const plots = new Set(published().map(({ figure }) => join(pictures, `${figure}.png`)));
  assert.equal(plots.size, 7);
  for (const plot of plots) writeFileSync(plot, '');
  assert.deepEqual(await reproductionProblems(EXAMPLE, pictures), []);

  rmSync(join(pictures, 'cpu-levels.png'));
  const [missing, ...others] = await reproductionProblems(packagePath('data/slow-follower'), pictures);
  assert.equal(missing, 'cpu-levels.png is missing');
  assert.ok(
    others.some((line) =>
      /^slow-cpu-leader 3 read: nothing was measured, expected about × 0\.\d\d$/.test(line),
    ),
    others.join('\n'),
  );
});
