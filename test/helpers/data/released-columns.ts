import { readFileSync } from 'node:fs';
import { packagePath } from '../../../src/common/paths.js';
import type { EarlierRelease } from '../../../src/compat/earlier-releases.js';
import { PACKED_TABLES } from '../../../src/open/tables.js';

export const RELEASED_COLUMNS = 'test/fixtures/released-columns.json';

/** `ALL_TABLES` of each release, and `PACKED_TABLES` from 0.6.0 on, by file. A column is `name`, with `?` if it is optional, and `=a|b` if it has fixed values. */
export const TABLES: Record<string, Record<string, string>> = JSON.parse(
  readFileSync(packagePath(RELEASED_COLUMNS), 'utf8'),
);

export function currentColumns(): Record<string, string> {
  const entries = PACKED_TABLES.map(({ file, columns }) => {
    const texts = columns.map(
      ({ name, optional, oneOf }) => `${name}${optional ? '?' : ''}${oneOf ? `=${oneOf.join('|')}` : ''}`,
    );
    return [file, texts.join()];
  });
  return Object.fromEntries(entries);
}

/** Returns the columns that a release accepts in a file. Undefined if it does not know the file, and so only compares its checksum. */
export function releasedColumns(release: EarlierRelease, file: string) {
  const columns = TABLES[release]?.[file]?.split(',').map((text) => {
    const [name = '', values] = text.split('=');
    const accepts = (value: string) =>
      value === '' ? name.endsWith('?') : (values?.split('|').includes(value) ?? true);
    return [name.replace('?', ''), { accepts }] as const;
  });
  return columns && new Map(columns);
}
