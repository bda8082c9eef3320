import { join } from 'node:path';
import type { DataPackage } from '../dataset/datapackage.js';
import { TABLES } from '../dataset/schema.js';
import { type CsvRow, keepOnly, readRows, replaceResources } from './edit-copy.js';

/** Releases up to 0.4.0 refuse a package with evidence that they do not know. `runs` still tells whether a fault was confirmed. */
const NEWER_METRICS = ['cpu_left', 'memory_used'];

const isKnown = ({ metric = '' }: CsvRow) => !NEWER_METRICS.includes(metric);

/** Changes what `copyForSharing` made, so that 0.4.0 accepts it. */
export async function convertForRelease04(copy: string, dataPackage: DataPackage): Promise<DataPackage> {
  const { resources } = dataPackage;
  const evidence = resources.find(({ path }) => path === TABLES.evidence.file);
  if (!evidence || (await readRows(join(copy, evidence.path))).every(isKnown)) return dataPackage;
  const known = await keepOnly(copy, evidence, { row: isKnown });
  return replaceResources(
    copy,
    resources.map((one) => (one === evidence ? known : one)),
  );
}
