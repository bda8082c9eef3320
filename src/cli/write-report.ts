import { writeFileWhole } from '../common/files.js';
import { renderReport } from '../report/report.js';
import { withDataset } from '../results/core/open.js';

/** Writes the report on a dataset, and returns its size in bytes. A part that cannot be drawn sets the exit status. */
export async function writeReport(folder: string, file: string, database?: string): Promise<number> {
  const onBroken = () => {
    process.exitCode = 1;
  };
  const page = await withDataset(folder, (data) => renderReport(data, onBroken), database);
  await writeFileWhole(file, page);
  return Buffer.byteLength(page);
}
