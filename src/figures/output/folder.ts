// Writes into a folder of figures. A file that its list does not have is backed up before it is replaced or removed.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { linkBeside, writeFileWhole } from '../../common/files.js';
import { containsInput, refuseOverwrite } from '../../common/inputs.js';
import { backUp } from './backup.js';
import type { Drawing } from './draw.js';
import { earlierListings } from './earlier-files.js';
import {
  checksumOf,
  checksumOfFile,
  existingFilesOf,
  type Listing,
  pageListing,
  readFileList,
  updateFileList,
} from './file-list.js';

export class OutputFolder {
  readonly #path: string;
  readonly #list: Map<string, Listing>;
  readonly #unsaved: Map<string, Listing>;
  /** Regardless of the file's name, because earlier releases did not list links, and a file system may ignore letter case. */
  readonly #drawnChecksums: ReadonlySet<string>;

  constructor(path: string) {
    const stored = readFileList(path);
    this.#path = path;
    this.#unsaved = new Map(earlierListings(path, stored));
    this.#list = new Map([...stored, ...this.#unsaved]);
    this.#drawnChecksums = new Set(
      [...this.#list.values()].flatMap(({ checksums }) => Object.values(checksums)),
    );
  }

  /** Replaces the files of `name`. A figure that was left out keeps its earlier files, because a paper may include them. */
  async write(name: string, { files, isUnchanged, ...notes }: Drawing, key?: string): Promise<void> {
    if (notes.missing !== undefined) {
      // saved with the next files, so that a command that draws nothing writes nothing
      if (!notes.threw && !isUnchanged)
        this.#set(name, { checksums: {}, ...this.#list.get(name), key, notes });
      return;
    }
    if (isUnchanged) return this.#removeOutdated(name, Object.keys(files));
    const contents = Object.entries(files);
    const checksums = Object.fromEntries(contents.map(([file, content]) => [file, checksumOf(content)]));
    await this.#replace(name, { checksums, key, notes }, () =>
      Promise.all(contents.map(([file, content]) => writeFileWhole(join(this.#path, file), content))),
    );
  }

  /** Writes a file that belongs to no single figure. */
  writePage(file: string, content: string): Promise<void> {
    return this.write(pageListing(file), { files: { [file]: content } });
  }

  /** Replaces the files of `name` with links to those of `target`. */
  async link(name: string, target: string): Promise<void> {
    const linkTo = (file: string) => name + file.slice(target.length);
    const targets = Object.entries(this.#list.get(target)?.checksums ?? {});
    const checksums = Object.fromEntries(targets.map(([file, checksum]) => [linkTo(file), checksum]));
    const earlier = this.#list.get(name);
    const whyLeftOut = earlier?.notes?.missing === undefined ? {} : earlier;
    await this.#replace(name, { ...whyLeftOut, checksums, isLink: true }, () =>
      Promise.all(targets.map(([file]) => linkBeside(join(this.#path, linkTo(file)), file))),
    );
  }

  async #replace(name: string, listing: Listing, writeFiles: () => Promise<unknown>): Promise<void> {
    const files = Object.keys(listing.checksums);
    refuseOverwrite(files.map((file) => join(this.#path, file)));
    for (const file of files) await this.#backUpUnlisted(file, listing.checksums[file]);
    await writeFiles();
    await this.#removeOutdated(name, files);
    this.#set(name, listing);
    await updateFileList(this.#path, this.#unsaved);
    this.#unsaved.clear();
  }

  async #removeOutdated(name: string, currentFiles: readonly string[]): Promise<void> {
    for (const file of existingFilesOf(this.#path, this.#list, name)) {
      const path = join(this.#path, file);
      if (currentFiles.includes(file) || containsInput(path)) continue;
      await this.#backUpUnlisted(file);
      await rm(path, { force: true });
    }
  }

  async #backUpUnlisted(file: string, newChecksum?: string): Promise<void> {
    const path = join(this.#path, file);
    const checksum = checksumOfFile(path);
    if (checksum && checksum !== newChecksum && !this.#drawnChecksums.has(checksum)) await backUp(path);
  }

  #set(name: string, listing: Listing): void {
    this.#list.set(name, listing);
    this.#unsaved.set(name, listing);
  }
}
