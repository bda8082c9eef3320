import { join } from 'node:path';
import { UserError, unknownName } from '../../common/errors.js';
import { containsInput, refuseOverwrite } from '../../common/inputs.js';
import type { Figure, Queryable } from '../parts/figure.js';
import { aliasesOf } from './alias-files.js';
import { cachedDrawing } from './cache.js';
import { type Drawing, type DrawOptions, drawFigures, fileStem } from './draw.js';
import { readFileList } from './file-list.js';
import { OutputFolder } from './folder.js';
import { requireAnyFigure } from './nothing-drawn.js';
import {
  captionsTex,
  entriesOf,
  type FigureOutcome,
  indexPage,
  PAGE_FILES,
  type PagesJob,
  pagesOf,
} from './pages.js';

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
  /** For the file of a paper: nothing is written unless all figures can be drawn, and the pages list no other figures. */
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

/** Draws the figures with their index page and captions, and writes each figure as soon as it is ready. */
export async function renderFigures(job: FigureJob): Promise<FigureOutcome[]> {
  const outcomes: FigureOutcome[] = [];
  const folder = new OutputFolder(job.out);
  const mayBeRefused = job.paperFile || containsInput(job.out);
  const drawings = mayBeRefused ? await checkedFirst(job, drawChanged(job)) : drawChanged(job);
  for await (const { figure, drawn, key } of drawings) {
    await folder.write(fileStem(figure, job), drawn, key);
    const outcome = outcomeOf({ figure, drawn });
    outcomes.push(outcome);
    job.onOutcome?.(outcome);
  }
  await requireAnyFigure(job, outcomes);
  for (const { name, target } of linksOf(job, outcomes)) await folder.link(name, target);
  for (const [file, content] of Object.entries(pagesOfJob(job, outcomes)))
    await folder.writePage(file, content);
  return outcomes;
}

function pagesOfJob(job: FigureJob, outcomes: readonly FigureOutcome[]): Record<string, string> {
  if (!job.paperFile) return pagesOf(job, outcomes);
  const entries = entriesOf(job, outcomes);
  return { 'captions.tex': captionsTex(entries, job.dataset), 'index.html': indexPage(entries, job) };
}

/** With `--run`, the names of both the link and its target end in the run. */
function linksOf(job: FigureJob, outcomes: readonly FigureOutcome[]) {
  return aliasesOf(outcomes)
    .filter(([former]) => job.withFormerNames && !job.exceptNames?.includes(former))
    .map(([former, { figure, files }]) => ({
      name: fileStem({ ...figure, name: former }, job),
      target: fileStem(figure, job),
      files: files.map((file) => former + file.slice(figure.name.length)),
    }));
}

export function requireWholePaper({ paperFile }: FigureJob, outcomes: readonly FigureOutcome[]): void {
  const failed = paperFile && outcomes.find(({ missing }) => missing !== undefined);
  if (failed) throw new UserError(`${paperFile}: ${failed.figure.name}: ${failed.missing}`);
}

interface DrawnFigure {
  figure: Figure;
  drawn: Drawing;
  key?: string;
}

export function outcomeOf({ figure, drawn }: DrawnFigure): FigureOutcome {
  return { ...drawn, figure, files: Object.keys(drawn.files) };
}

/** Yields all chosen figures in their order, but only draws those that the cache lacks. */
async function* drawChanged(job: FigureJob): AsyncGenerator<DrawnFigure> {
  const list = readFileList(job.out);
  const plans = job.chosen.map((figure) => {
    const key = job.cacheKeyOf?.(figure);
    return { figure, key, cached: cachedDrawing(job.out, list.get(fileStem(figure, job)), key) };
  });
  const changed = plans.filter(({ cached }) => !cached).map(({ figure }) => figure);
  const drawings = drawFigures(job.open, changed, (figure) => ({ ...job, ...job.optionsOf?.(figure) }));
  for (const { figure, key, cached } of plans) {
    const drawn: Drawing = cached ?? (await drawings.next()).value.drawn;
    yield { figure, drawn, key };
  }
}

/** Draws all figures before any is written, because only then are their files known. @throws UserError if one would replace an input */
async function checkedFirst(job: FigureJob, drawings: AsyncIterable<DrawnFigure>): Promise<DrawnFigure[]> {
  const all: DrawnFigure[] = [];
  for await (const drawing of drawings) all.push(drawing);
  const outcomes = all.map(outcomeOf);
  requireWholePaper(job, outcomes);
  const names = [...outcomes, ...linksOf(job, outcomes)].flatMap(({ files }) => files);
  refuseOverwrite([...names, ...PAGE_FILES].map((name) => join(job.out, name)));
  return all;
}
