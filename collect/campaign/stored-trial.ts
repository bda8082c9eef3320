// Stores a trial step by step, so that an interrupted study loses only the step that was under way.

import { existsSync, readdirSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import type { Subject } from './subjects.js';

export class StoredTrial {
  /** For the files of the current step. Neither `ingest` nor a resumed study reads it. */
  readonly scratchFolder: string;
  /** Exists once the interleaved runs are stored, and until the trial is complete. */
  private readonly partialFolder: string;
  private readonly folder: string;

  constructor(capturesFolder: string, { release, combination }: Subject, number: number) {
    const parts = ['turns', release, combination?.name, `t${number}`].filter(Boolean);
    this.folder = join(capturesFolder, parts.join('-'));
    this.partialFolder = `${this.folder}.partial`;
    this.scratchFolder = `${this.folder}.${process.pid}.tmp`;
  }

  get isComplete(): boolean {
    return existsSync(this.folder);
  }

  get hasInterleavedRuns(): boolean {
    return existsSync(this.partialFolder);
  }

  get runIds(): string[] {
    const folder = [this.folder, this.partialFolder].find((candidate) => existsSync(candidate));
    return folder ? readdirSync(folder) : [];
  }

  /** Takes all captures in a folder, or none. They are either the interleaved runs, or one unbroken run. */
  async add(stepFolder: string): Promise<void> {
    if (!this.hasInterleavedRuns) return rename(stepFolder, this.partialFolder);
    for (const name of readdirSync(stepFolder))
      await rename(join(stepFolder, name), join(this.partialFolder, name));
  }

  complete(): Promise<void> {
    return rename(this.partialFolder, this.folder);
  }
}
