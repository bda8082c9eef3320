import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from '../../common/bundled/zod.js';
import { UserError, unknownName } from '../../common/errors.js';
import { writeFileWhole } from '../../common/files.js';
import { containsInput, refuseOverwrite } from '../../common/inputs.js';
import { parseJson } from '../../common/parse-json.js';
import { readText } from '../../common/read-text.js';
import type { Figure, Queryable } from '../parts/figure.js';
import { STAND_INS } from '../parts/former-figures.js';
import { type FigureCache, openCache } from './cache.js';
import { type Drawing, type DrawOptions, drawFigures, fileStem } from './draw.js';
import { formerFilesOf, linkFormerNames } from './former-files.js';
import { captionsTex, entriesOf, type FigureOutcome, PAGE_FILES, type PagesJob, pagesOf } from './pages.js';

const SPEC_EXTENSION = '.vl.json';

type Files = Readonly<Record<string, string | Uint8Array>>;

export interface FigureJob extends PagesJob {
  open(figure: Figure): Promise<Queryable>;
  chosen: readonly Figure[];
  /** Whether the former names of figures, which papers may still include, become links to today's files. */
  withFormerNames?: boolean;
  /** Former names that get no link. */
  exceptNames?: readonly string[];
  /** A figure is skipped if `out` has its files from a job with the same key. Without a key, it is always drawn. */
  cacheKeyOf?(figure: Figure): string | undefined;
  /** Options of one figure, which replace those of the job. */
  optionsOf?(figure: Figure): DrawOptions;
  /** For the file of a paper: nothing is written unless all figures can be drawn, and the only page is captions.tex. */
  paperFile?: string;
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
    { ...job, skipPictures: true, withFormerNames: false, cacheKeyOf: undefined },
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
function fileDifference(path: string, content: unknown): string | undefined {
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
  const cache = openCache(job.out);
  const drawings = drawChanged(job, cache);
  const mayHitInput = write === writeFileWhole && containsInput(job.out);
  for await (const { figure, drawn } of mayHitInput || job.paperFile
    ? await checkedFirst(job, drawings)
    : drawings) {
    if (!drawn.isUnchanged) await writeAll(drawn.files);
    const outcome = outcomeOf({ figure, drawn });
    outcomes.push(outcome);
    job.onOutcome?.(outcome);
  }
  if (outcomes.every(({ missing }) => missing !== undefined)) {
    const reasons = outcomes.map(({ figure, missing }) => `  ${figure.name}: ${missing}`);
    throw new UserError(`no figure could be rendered:\n${reasons.join('\n')}`);
  }
  if (job.withFormerNames) await linkFormerNames(job.out, outcomes, job.exceptNames);
  await writeAll(
    job.paperFile
      ? { 'captions.tex': captionsTex(entriesOf(job, outcomes), job.dataset) }
      : pagesOf(job, outcomes),
  );
  await cache.save();
  return outcomes;
}

interface DrawnFigure {
  figure: Figure;
  drawn: Drawing;
}

function outcomeOf({ figure, drawn }: DrawnFigure): FigureOutcome {
  return { ...drawn, figure, files: Object.keys(drawn.files) };
}

/** Yields all chosen figures in their order, but only draws those that the cache lacks. */
async function* drawChanged(job: FigureJob, cache: FigureCache): AsyncGenerator<DrawnFigure> {
  const plans = job.chosen.map((figure) => {
    const [name, key] = [fileStem(figure, job), job.cacheKeyOf?.(figure)];
    return { figure, name, key, cached: cache.get(name, key) };
  });
  const changed = plans.filter(({ cached }) => !cached).map(({ figure }) => figure);
  const drawings = drawFigures(job.open, changed, (figure) => ({ ...job, ...job.optionsOf?.(figure) }));
  for (const { figure, name, key, cached } of plans) {
    const drawn: Drawing = cached ?? (await drawings.next()).value.drawn;
    cache.set(name, key, drawn);
    yield { figure, drawn };
  }
}

/** Draws all figures before any is written, because only then are their files known. @throws UserError if one would replace an input */
async function checkedFirst(job: FigureJob, drawings: AsyncIterable<DrawnFigure>): Promise<DrawnFigure[]> {
  const all: DrawnFigure[] = [];
  for await (const drawing of drawings) all.push(drawing);
  const outcomes = all.map(outcomeOf);
  const failed = job.paperFile && outcomes.find(({ missing }) => missing !== undefined);
  if (failed) throw new UserError(`${job.paperFile}: ${failed.figure.name}: ${failed.missing}`);
  const links = job.withFormerNames ? formerFilesOf(outcomes, job.exceptNames) : [];
  const names = [...outcomes.flatMap(({ files }) => files), ...links.map(({ link }) => link), ...PAGE_FILES];
  refuseOverwrite(names.map((name) => join(job.out, name)));
  return all;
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
