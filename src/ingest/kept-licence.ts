import { join } from 'node:path';
import { readIfThere } from '../common/read-if-there.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { type Licensing, licenceWords, licensingOf } from '../dataset/licence.js';
import { type Row, TABLES } from '../dataset/schema.js';

/** Returns the licence of the dataset at `out` if that has all these files already. Nobody has chosen it for any other data. */
export async function keptLicence(
  out: string,
  sources: readonly Row<'sources'>[],
): Promise<{ kept?: Licensing; note?: string }> {
  const old = await readDataPackage(out).catch(() => undefined);
  if (!old || (old.licenses.length === 0 && !old.licensedParts)) return {};
  const checksums = new Set(readIfThere(join(out, TABLES.sources.file))?.match(/\b[0-9a-f]{64}\b/g));
  if (sources.length > 0 && sources.every(({ sha256 }) => checksums.has(sha256)))
    return { kept: licensingOf(old) };
  return {
    note: `has new data, so it no longer has its licence (${licenceWords(old)}). To give it one, add --license`,
  };
}
