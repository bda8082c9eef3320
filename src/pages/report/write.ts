import { backUp } from '../../common/backup.js';
import { writeFileWhole } from '../../common/files.js';
import { refuseOverwrite } from '../../common/inputs.js';
import { readIfThere } from '../../common/read-if-there.js';
import { checksumOf } from '../../figures/output/file-list.js';
import { openDataset, withDataset } from '../../open/dataset.js';
import { renderReport } from './report.js';

/** A report ends with the checksum of its page, which tells it from a file that somebody wrote or edited. */
const signed = (page: string): string => `${page}<!-- ${checksumOf(page)} -->\n`;
const isUneditedReport = (text: string): boolean => text === signed(text.slice(0, text.lastIndexOf('<!-- ')));

/** Writes the report on a dataset, and backs up any other file of that name. It is not whole if a figure could not be drawn. */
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
  refuseOverwrite([file]);
  const previous = readIfThere(file);
  if (previous && !isUneditedReport(previous)) await backUp(file);
  const report = signed(page);
  await writeFileWhole(file, report);
  return { bytes: Buffer.byteLength(report), isWhole };
}

/** With one thread, sums are taken in one order, so that the same dataset gives the same bytes. */
export async function pageForPackage(folder: string): Promise<string> {
  const data = await openDataset(folder, { threads: '1' });
  return renderReport(data).finally(() => data.close());
}
