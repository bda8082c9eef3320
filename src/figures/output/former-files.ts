import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { linkBeside } from '../../common/files.js';
import { figures } from '../index.js';
import { successorsAmong } from '../parts/former-figures.js';
import { fileStem } from './draw.js';
import { type FigureOutcome, isOutdated, type PagesJob, readEntries } from './pages.js';

/** Returns each former name with the drawn figure that it stands for. */
export function formerNamesOf(outcomes: readonly FigureOutcome[]) {
  const drawn = outcomes.flatMap(({ figure: { name }, files }) => (files.length > 0 ? { name, files } : []));
  return successorsAmong(
    drawn,
    outcomes.flatMap(({ figure, lacksData }) => (lacksData ? figure.name : [])),
  );
}

export async function linkFormerNames(out: string, outcomes: readonly FigureOutcome[]): Promise<void> {
  for (const [former, { name, files }] of formerNamesOf(outcomes))
    await Promise.all(files.map((file) => linkBeside(join(out, former + file.slice(name.length)), file)));
}

/** Returns the names of the figures in the folder that are not of today's data. A link is as old as its target, and is not named. */
export function outdatedFigures(job: PagesJob, outcomes: readonly FigureOutcome[]): string[] {
  const hasPicture = (name: string) =>
    lstatSync(join(job.out, `${name}.svg`), { throwIfNoEntry: false })?.isFile();
  const entries = readEntries(job.out);
  const leftOut = outcomes.flatMap(({ figure, files }) => (files.length === 0 ? fileStem(figure, job) : []));
  // earlier releases wrote copies under former names
  const linked = formerNamesOf(outcomes).map(([name]) => name);
  const copies = figures.flatMap(({ name, drawnAs }) =>
    drawnAs && job.hasAllFigures && !linked.includes(name) ? name : [],
  );
  const others = entries.flatMap((entry) => (isOutdated(entry, job) ? entry.name : []));
  return [...new Set([...leftOut, ...others, ...copies])].filter(hasPicture);
}
