// Another ingest into the folder of a dataset corrects that dataset, so what its owner wrote about it stays.

import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { moveToBackup } from '../common/backup.js';
import { UserError } from '../common/errors.js';
import { readIntactRows } from '../dataset/csv-rows.js';
import {
  type DataPackage,
  type DatasetMetadata,
  README_FILE,
  readDataPackage,
} from '../dataset/datapackage.js';
import { licensingOf } from '../dataset/licence.js';
import { isDataset } from '../dataset/places.js';
import { type Row, TABLES } from '../dataset/schema.js';
import { isDefaultTitle } from '../dataset/title.js';
import type { RunChanges } from './run-changes.js';

interface KeptDescription {
  kept: Partial<DatasetMetadata>;
  /** Only if the runs differ. */
  note?: string;
}

/** Returns the description of the dataset at `out`, if there is one. @throws UserError if it cannot be read, and so would be lost */
export async function previousDescription(out: string): Promise<DataPackage | undefined> {
  if (!isDataset(out)) return undefined;
  return readDataPackage(out).catch((cause: Error) => {
    if (!(cause instanceof UserError)) throw cause;
    const advice = `The dataset in ${out} was not replaced. Correct that file, or choose another --out`;
    throw new UserError(`${cause.message}\n${advice}`, { cause });
  });
}

/** Returns what the dataset that replaces the one at `out` inherits. */
export function keptDescription(out: string, previous: DataPackage, runs: RunChanges): KeptDescription {
  const { title, contributors, summary, version, id, created, changes = [] } = previous;
  // the title only depends on columns of text
  const previousRuns = readIntactRows(out, TABLES.runs) as unknown as Row<'runs'>[];
  const isOwnTitle = previousRuns.length > 0 && !isDefaultTitle(title, previousRuns, basename(resolve(out)));
  const isDescribed = isOwnTitle || contributors.length > 0 || summary || previous.licenses.length > 0;
  if (previousRuns.length > 0 && !runs.sharesRun) {
    const note = `no run of “${title}” is left, so its title, authors, licence and summary are not kept`;
    return isDescribed ? { kept: {}, note } : { kept: {} };
  }

  const kept = { ...(isOwnTitle && { title }), contributors, summary, ...licensingOf(previous) };
  if (!runs.summary) return { kept: { ...kept, version, id, created, changes } };
  const next = nextVersion(version);
  const line = `${version} to ${next}: ${runs.summary}`;
  const remarks = [
    `version ${line}`,
    isDescribed &&
      'Its title, authors, licence and summary stay: if they no longer fit, use "dataset describe"',
    id && `${id} names the earlier version, so it is left out`,
  ];
  return {
    kept: { ...kept, version: next, changes: [...changes, line] },
    note: remarks.filter(Boolean).join('. '),
  };
}

/** Renames the README.md of a replaced dataset, which a package would otherwise show as that of the new runs. */
export async function setReadmeAside(folder: string): Promise<void> {
  const path = join(folder, README_FILE);
  if (existsSync(path)) await moveToBackup(path);
}

/** A version that was written by hand may have any form. */
function nextVersion(version: string): string {
  const [, major, minor = '0'] = /^(\d+)(?:\.(\d+))?(?:\.\d+)?$/.exec(version) ?? [];
  return major ? `${major}.${Number(minor) + 1}.0` : `${version}.1`;
}
