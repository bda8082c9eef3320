import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { checksum } from '../common/checksum.js';
import { csv } from '../common/csv.js';
import { type DataPackage, parseDataPackage } from '../dataset/datapackage.js';
import { PACKAGE_FILE } from '../dataset/files.js';

export type Resource = DataPackage['resources'][number];
export type CsvRow = Record<string, string>;

export async function readRows(path: string): Promise<CsvRow[]> {
  return parse<CsvRow>(await readFile(path), { bom: true, columns: true });
}

/** Removes columns or rows from a CSV file in the copy of a dataset. The file must have a row. */
export async function keepOnly(
  copy: string,
  resource: Resource,
  { column = () => true, row = () => true }: { column?(name: string): boolean; row?(row: CsvRow): boolean },
): Promise<Resource> {
  const path = join(copy, resource.path);
  const all = await readRows(path);
  const columns = Object.keys(all[0] ?? {}).filter(column);
  const rows = all
    .filter(row)
    .map((one) => Object.fromEntries(columns.map((name) => [name, one[name] || null])));
  const byteOrderMark = (await readFile(path, 'utf8')).startsWith('\ufeff') ? '\ufeff' : '';
  await writeFile(path, byteOrderMark + csv(columns, rows));
  const { bytes, sha256 } = await checksum(path);
  return { ...resource, bytes, hash: `sha256:${sha256}` };
}

export async function replaceResources(copy: string, resources: readonly Resource[]): Promise<DataPackage> {
  const content = JSON.parse(await readFile(join(copy, PACKAGE_FILE), 'utf8'));
  const text = JSON.stringify({ ...content, resources }, null, 2);
  await writeFile(join(copy, PACKAGE_FILE), `${text}\n`);
  return parseDataPackage(text, PACKAGE_FILE);
}
