import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from '../../common/bundled/zod.js';
import { UserError, unknownName } from '../../common/errors.js';
import { writeFileWhole } from '../../common/files.js';
import { parseJson } from '../../common/parse-json.js';
import { readText } from '../../common/read-text.js';
import type { Figure, Queryable } from '../parts/figure.js';
import { STAND_INS } from '../parts/former-figures.js';
import { drawFigures, fileStem } from './draw.js';
import { linkFormerNames } from './former-files.js';
import { type FigureOutcome, type PagesJob, pagesOf } from './pages.js';

const SPEC_EXTENSION = '.vl.json';

type Files = Readonly<Record<string, string | Uint8Array>>;

export interface FigureJob extends PagesJob {
  open(figure: Figure): Promise<Queryable>;
  chosen: readonly Figure[];
  /** Whether the former names of figures, which papers may still include, become links to today's files. */
  withFormerNames?: boolean;
  /** Former names that get no link. */
  exceptNames?: readonly string[];
  onOutcome?(outcome: FigureOutcome): void;
}

/** Returns the named figures. Without names, returns all figures. If `run` is given, “all” means the figures of single runs. */
export function chooseFigures(all: readonly Figure[], names: readonly string[], run?: string) {
  const known = all.map((one) => one.name);
  for (const name of names) if (!known.includes(name)) throw unknownName('figure', name, known);
  if (names.length > 0) return all.filter((one) => names.includes(one.name));
  // a renamed figure is also listed under its former name, with the new name in `drawnAs`. That entry is only drawn on request
  const kept = all.filter(({ drawnAs }) => !drawnAs);
  return run ? kept.filter((one) => one.ofRun) : kept;
}

/** Makes the specs again, and returns how the files in `out` differ from them. */
export async function checkFigures(job: FigureJob): Promise<string[]> {
  const differences: string[] = [];
  const outcomes = await renderFigures(
    { ...job, skipPictures: true, withFormerNames: false },
    async (path, content) => {
      const difference = fileDifference(path, content);
      if (difference) differences.push(difference);
    },
  );
  for (const { figure, missing } of outcomes) {
    const spec = join(job.out, `${fileStem(figure, job)}${SPEC_EXTENSION}`);
    if (missing !== undefined && existsSync(spec) && !Object.hasOwn(STAND_INS, figure.name))
      differences.push(`${spec}: exists, but the figure cannot be drawn from this dataset (${missing})`);
  }
  return differences;
}

/** Tells how a stored spec differs from `content`. Other files are not compared. */
export function fileDifference(path: string, content: unknown): string | undefined {
  if (!path.endsWith(SPEC_EXTENSION)) return undefined;
  const difference = existsSync(path)
    ? specDifference(parseJson(readText(path), path, z.unknown()), JSON.parse(String(content)))
    : 'is missing';
  return difference && `${path}: ${difference}`;
}

/** Draws the figures with their index page and captions, and passes each file to `write` as soon as it is ready. */
export async function renderFigures(job: FigureJob, write = writeFileWhole): Promise<FigureOutcome[]> {
  const outcomes: FigureOutcome[] = [];
  const writeAll = (files: Files) =>
    Promise.all(Object.entries(files).map(([name, content]) => write(join(job.out, name), content)));
  for await (const { figure, drawn } of drawFigures(job.open, job.chosen, job)) {
    const { files, ...notes } = drawn;
    await writeAll(files);
    const outcome = { figure, files: Object.keys(files), ...notes };
    outcomes.push(outcome);
    job.onOutcome?.(outcome);
  }
  if (outcomes.every(({ missing }) => missing !== undefined)) {
    const reasons = outcomes.map(({ figure, missing }) => `  ${figure.name}: ${missing}`);
    throw new UserError(`no figure could be rendered:\n${reasons.join('\n')}`);
  }
  if (job.withFormerNames) await linkFormerNames(job.out, outcomes, job.exceptNames);
  await writeAll(pagesOf(job, outcomes));
  return outcomes;
}

/** Numbers this close count as equal, because a floating-point sum depends on the order of its terms. Above 1, the limit is relative. */
const TOLERANCE = 1e-6;

function specDifference(stored: unknown, expected: unknown, path = ''): string | undefined {
  if (stored === expected) return undefined;
  if (typeof stored === 'number' && typeof expected === 'number')
    if (Math.abs(stored - expected) <= TOLERANCE * Math.max(1, Math.abs(expected))) return undefined;
  if (isObject(stored) && isObject(expected))
    return Object.keys({ ...stored, ...expected })
      .map((key) => specDifference(stored[key], expected[key], path ? `${path}.${key}` : key))
      .find(Boolean);
  return `${path} is ${JSON.stringify(stored)}, but the dataset gives ${JSON.stringify(expected)}`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
