import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder, writeOutputFiles } from '../../../test/helpers/data/made-up-runs.js';
import { isBeingPacked, placePictures } from './pictures.mjs';

test('the package gets its pictures below figures/, and a picture that the user drew stays', (context) => {
  const root = temporaryFolder(context);
  writeOutputFiles(root, {
    'docs/plots/overview.png': 'shown',
    'docs/plots/2022/overview.png': 'shown for 2022',
    'figures/overview.png': 'drawn in grey',
  });
  placePictures(root);
  const read = (file: string) => readFileSync(join(root, 'figures', file), 'utf8');
  assert.deepEqual([read('overview.png'), read('2022/overview.png')], ['drawn in grey', 'shown for 2022']);
});

test.for([
  ['pack', '/clone', true],
  ['install', '/project', true],
  ['install', '/clone', false],
  ['ci', '/clone', false],
] as const)('npm %s in %s packs /clone: %s', ([npm_command, npm_config_local_prefix, expected]) => {
  assert.equal(isBeingPacked('/clone', { npm_command, npm_config_local_prefix }), expected);
});
