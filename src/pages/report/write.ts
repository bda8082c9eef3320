import { writeFileWhole } from '../../common/files.js';
import { openDataset, withDataset } from '../../open/dataset.js';
import { renderReport } from './report.js';

/** Writes the report on a dataset. It is not whole if a figure could not be drawn. */
export async function writeReport(
  folder: string,
  file: string,
  database?: string,
): Promise<{ bytes: number; isWhole: boolean }> {
  let isWhole = true;
  const onBroken = () => {
    isWhole = false;
  };
  const page = await withDataset(folder, (data) => renderReport(data, onBroken), database);
  await writeFileWhole(file, page);
  return { bytes: Buffer.byteLength(page), isWhole };
}

/** With one thread, sums are taken in one order, so that the same dataset gives the same bytes. */
export async function pageForPackage(folder: string): Promise<string> {
  const data = await openDataset(folder, { threads: '1' });
  return renderReport(data).finally(() => data.close());
}
