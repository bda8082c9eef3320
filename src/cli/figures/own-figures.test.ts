import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { readOwnFigures } from './own-figures.js';

const FIGURE = `import { title } from './title.js';
export default { name: 'own', title, query() {}, spec() {}, caption() {} };`;

test('a figure file is read in its encoding, or refused if that is unclear', async (context) => {
  const folder = temporaryFolder(context);
  const [figure, title] = [join(folder, 'own.js'), join(folder, 'title.js')];
  writeFileSync(figure, FIGURE);
  writeFileSync(title, '\ufeffexport const title = "Größe";', 'utf16le');
  assert.equal((await readOwnFigures([figure])).userFigures[0]?.title, 'Größe');
  writeFileSync(title, 'export const title = "Größe";', 'latin1');
  await assertUserError(readOwnFigures([figure]), /title\.js, line 1: expected text in UTF-8/);
});

test('a file without a figure says what it should export', async (context) => {
  const file = join(temporaryFolder(context), 'none.js');
  writeFileSync(file, 'export default [];');
  await assertUserError(
    readOwnFigures([file]),
    /none\.js cannot be used:\n.*expected a figure as default export/,
  );
});
