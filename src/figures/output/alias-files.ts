import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { figures } from '../index.js';
import { successorsAmong } from '../parts/aliases.js';
import { fileStem } from './draw.js';
import { type FigureOutcome, isOutdated, type PagesJob, readEntries } from './pages.js';

/** Returns each former name with the drawn figure that it stands for. */
export function aliasesOf(outcomes: readonly FigureOutcome[]) {
  const drawn = outcomes.flatMap(({ figure, files }) =>
    files.length > 0 ? { name: figure.name, figure, files } : [],
  );
  return successorsAmong(
    drawn,
    outcomes.flatMap(({ figure, lacksData }) => (lacksData ? figure.name : [])),
  );
}

/** Returns the names of the figures in the folder that are not of today's data. */
export function outdatedFigures(job: PagesJob, outcomes: readonly FigureOutcome[]): string[] {
  const hasPicture = (name: string) => existsSync(join(job.out, `${name}.svg`));
  const entries = readEntries(job.out);
  const leftOut = outcomes.flatMap(({ figure, files }) => (files.length === 0 ? fileStem(figure, job) : []));
  const others = entries.flatMap((entry) => (isOutdated(entry, job) ? entry.name : []));
  const linked = aliasesOf(outcomes).map(([name]) => name);
  // former names are only linked again when all figures are drawn
  const isOld = (name: string) =>
    job.hasAllFigures
      ? !linked.includes(name)
      : others.length > 0 && !outcomes.some(({ figure }) => figure.name === name);
  const copies = figures.flatMap(({ name, drawnAs }) => (drawnAs && isOld(name) ? name : []));
  return [...new Set([...leftOut.filter((name) => !linked.includes(name)), ...others, ...copies])].filter(
    hasPicture,
  );
}
