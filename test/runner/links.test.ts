import assert from 'node:assert/strict';
import { test } from 'vitest';
import { temporaryFolder, writeOutputFiles } from '../helpers/data/made-up-runs.js';
import { brokenLinks } from './links.js';

test('a link is broken if its file or its heading is missing', (context) => {
  const folder = temporaryFolder(context);
  const pages = {
    'README.md':
      '[a](docs/a.md#how-check-judges) [b](docs) [c](https://dqlite.io) `[d](code.md)` [e](docs/a.md#gone) [f](b.md)',
    'docs/a.md':
      '## How `check` judges\n\n[a](../README.md) [b](#comment) <img src="a.png">\n\n```sh\n# comment\n```\n',
  };
  writeOutputFiles(folder, { ...pages, 'b.md': 'not in the list' });
  assert.deepEqual(brokenLinks(folder, Object.keys(pages)), [
    'README.md: docs/a.md#gone',
    'README.md: b.md',
    'docs/a.md: #comment',
    'docs/a.md: a.png',
  ]);
});
