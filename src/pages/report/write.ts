import { backUp } from '../../common/backup.js';
import { writeFileWhole } from '../../common/files.js';
import { refuseOverwrite } from '../../common/inputs.js';
import { readIfThere } from '../../common/read-if-there.js';
import type { Dataset } from '../../dataset/open.js';
import { checksumOf } from '../../figures/output/file-list.js';
import { renderReport } from './report.js';

/** A report ends with the checksum of its page, which tells it from a file that somebody wrote or edited. */
const signed = (page: string): string => `${page}<!-- ${checksumOf(page)} -->\n`;
const isUneditedReport = (text: string): boolean => text === signed(text.slice(0, text.lastIndexOf('<!-- ')));

/** Writes the report on a dataset, and backs up any other file of that name. It is not whole if a figure could not be drawn. */
export async function writeReport(data: Dataset, file: string): Promise<{ bytes: number; isWhole: boolean }> {
  let isWhole = true;
  const onBroken = () => {
    isWhole = false;
  };
  const page = await renderReport(data, onBroken);
  refuseOverwrite([file]);
  const previous = readIfThere(file);
  if (previous && !isUneditedReport(previous)) await backUp(file);
  const report = signed(page);
  await writeFileWhole(file, report);
  return { bytes: Buffer.byteLength(report), isWhole };
}
