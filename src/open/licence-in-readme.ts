import { join } from 'node:path';
import { writeFileWhole } from '../common/files.js';
import { readIfThere } from '../common/read-if-there.js';
import { README_FILE } from '../dataset/datapackage.js';
import { withoutUnchosenLicence } from '../migrate/index.js';

export const LICENCE_LINE_START = 'Licence of the data, from `datapackage.json`: ';
export const LICENCE_LINE = new RegExp(`^${LICENCE_LINE_START}.*$`, 'm');

/** Removes what was generated about the licence from a dataset's README.md, after the licence has changed. */
export async function removeLicenceFromReadme(folder: string): Promise<void> {
  const path = join(folder, README_FILE);
  const before = readIfThere(path) ?? '';
  const after = withoutUnchosenLicence(before.replace(LICENCE_LINE, ''));
  if (after !== before) await writeFileWhole(path, after);
}
