import { hash } from 'node:crypto';
import { join } from 'node:path';
import { writeFileWhole } from '../../common/files.js';
import { readIfThere } from '../../common/read-if-there.js';
import { say } from '../../common/say.js';
import { README_FILE, readDataPackage } from '../../dataset/datapackage.js';
import { type Attachments, PAGE_FILE } from '../../dataset/files.js';
import { withRepeatableSums } from '../../open/dataset.js';
import { attach } from './attach.js';
import { documentsOf, type PageWriter, type Writer } from './documents.js';

/** Writes the documents of an unpacked dataset again, but for those that were edited. Does nothing in any other dataset. */
export async function refreshDocuments(
  folder: string,
  makeReadme: Writer,
  makePage: PageWriter,
): Promise<void> {
  const sums = readIfThere(join(folder, 'SHA256SUMS'));
  if (!sums?.includes('  ro-crate-metadata.json\n')) return;
  const attachments: Attachments = new Map();
  const { readme, page } = await withRepeatableSums(folder, async (data) => ({
    readme: await makeReadme(data, attachments),
    page: sums.includes(`  ${PAGE_FILE}\n`) ? await makePage(data) : undefined,
  }));
  const dataPackage = await attach(folder, await readDataPackage(folder), attachments);
  const documents = documentsOf(folder, dataPackage, readme, page);
  for (const [name, text] of documents) {
    const path = join(folder, name);
    const old = readIfThere(path);
    const isAsPacked = old === undefined || sums.includes(hash('sha256', old));
    // the new README has the user's text too
    if (isAsPacked || name === README_FILE || name === 'SHA256SUMS') await writeFileWhole(path, text);
    else say(`note: ${path} was edited, so it stays as it is: check the licence in it`);
  }
}
