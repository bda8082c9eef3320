import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { writeFileWhole } from '../../common/files.js';
import { type DataPackage, updateDataPackage } from '../../dataset/datapackage.js';
import type { Attachments } from '../../dataset/files.js';

/** Writes attachments into the folder of a package, and lists them in its datapackage.json. Returns the new description. */
export async function attach(
  folder: string,
  dataPackage: DataPackage,
  files: Attachments,
): Promise<DataPackage> {
  for (const [name, content] of files) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFileWhole(join(folder, name), content);
  }
  const attachments = files.size > 0 ? [...files.keys()].sort() : undefined;
  if (attachments || dataPackage.attachments) await updateDataPackage(folder, { attachments });
  return { ...dataPackage, attachments };
}
