import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { brokenLinks } from '../../../test/runner/links.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { readPage } from '../../pages/readme/dataset-page.js';
import { MARKED_NUMBER } from '../../pages/readme/markdown.js';
import { packedPage } from '../../pages/readme/packed-page.js';
import { pack } from '../../sharing/pack.js';

// `npm run lint` follows the links of the repository, and package.command.test.ts those in the npm package.
// guides.command.test.ts packs the study, and follows its links.

test.for([
  ['leader-lost', ['figure-outage-anatomy.png', 'campaign.yml']],
  ['shipped/2022', ['figure-overview.png', 'campaign.yml', 'scenarios/baseline.yml']],
] as const)('all links and pictures in the package of data/%s resolve', async ([name, named], context) => {
  const folder = temporaryFolder(context);
  await pack(packagePath('data', name), join(folder, 'a.tar'), packedPage);
  await execa('tar', ['-xf', 'a.tar', '--strip-components=1'], { cwd: folder });
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  for (const file of ['README.md', 'performance.csv', 'fault_labels.csv', ...named])
    assert.ok(files.includes(file), file);
  assert.deepEqual(brokenLinks(folder, files), []);
});

test('the page of a package has the generated numbers without their markers', async () => {
  const folder = packagePath('data/silent-loss');
  const numbers = [...readPage(folder).matchAll(MARKED_NUMBER)].map(([, , number = '']) => number);
  assert.ok(numbers.length > 0);
  const packed = await withDataset(folder, (opened) => packedPage(opened, new Map()));
  assertTells(packed, ...numbers);
  assert.doesNotMatch(packed, /<!--[=/]/);
});
