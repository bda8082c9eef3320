// Runs the queries of figures, and produces the contents of their files: SVG, PDF, PNG, spec and tables.

import { createHash } from 'node:crypto';
import { UserError } from '../../common/errors.js';
import { setupParagraph } from '../../format/setup/paragraph.js';
import { UnmetChoice } from '../parts/choices.js';
import {
  type Captions,
  captionsOf,
  databaseToName,
  type Figure,
  type FigureOptions,
  MissingData,
  type Queryable,
} from '../parts/figure.js';
import type { Relabel } from '../parts/text/remaining-labels.js';
import { relabellerOf, type TextOptions, withTextOptions } from '../parts/text/text-options.js';
import type { Fonts } from '../render/fonts.js';
import { type Rendered, type RenderOptions, TooNarrow } from '../render/render.js';
import { fixTextWidths } from '../render/text-widths.js';
import { loadVega } from '../render/view.js';
import { PX_PER_UNIT, type Width, widthInPx } from '../render/width.js';
import type { PaperTexts } from './latex-numbers.js';
import { latexTabular } from './latex-table.js';
import { formatWarnings, partStem, renderParts } from './page-breaks.js';

/** That of IEEE. */
const WIDEST_COLUMN_PX = 89 * PX_PER_UNIT.mm;

export interface FigureNotes {
  captions?: Captions;
  paperTexts?: PaperTexts;
  /** Why the figure was left out. */
  missing?: string;
  /** Set if the figure is missing because the dataset has no runs for it. */
  lacksData?: true;
  /** Set if the figure is missing because it threw an error, which is a bug in the figure. */
  threw?: true;
  /** A warning about a figure that was drawn. */
  note?: string;
  /** Set if the figure says too little about this dataset to be presented. */
  isDiagnostic?: true;
  /** Set if it is wider than a column of a paper. */
  isWide?: true;
  /** Set if its files were up to date, so that it was not drawn again. */
  isUnchanged?: true;
}

export interface Drawing extends FigureNotes {
  /** The contents by file name. Empty if the figure was left out. */
  files: Record<string, string | Uint8Array>;
}

export interface DrawOptions extends Omit<RenderOptions, 'title'>, Omit<FigureOptions, 'width'>, TextOptions {
  /** Leaves out the SVG, PDF and PNG. */
  skipPictures?: boolean;
}

interface FigureSource {
  figure: Figure;
  data: Queryable;
}

interface StartedQuery extends FigureSource {
  result: Promise<unknown>;
}

interface StartedDrawing {
  figure: Figure;
  drawing: Promise<Drawing>;
}

/**
 * Yields the drawings in order. To save time, the work overlaps: while a figure is laid out, the queries of
 * later figures run, and another thread compresses the PNG of the previous one.
 */
export async function* drawFigures(
  open: (figure: Figure) => Promise<Queryable>,
  figures: readonly Figure[],
  optionsOf: (figure: Figure) => DrawOptions,
): AsyncGenerator<{ figure: Figure; drawn: Drawing }> {
  const vegaLoading = loadVega();
  vegaLoading.catch(() => {}); // Avoids an unhandled rejection. The `await` below throws the error.
  const sources = await Promise.all(figures.map(async (figure) => ({ figure, data: await open(figure) })));
  const queries = startQueries(sources, optionsOf);
  await vegaLoading;

  let previous: StartedDrawing | undefined;
  for (const query of queries) {
    const current = await drawUntilLaidOut(query, optionsOf(query.figure));
    if (previous) yield { figure: previous.figure, drawn: await previous.drawing };
    previous = current;
  }
  if (previous) yield { figure: previous.figure, drawn: await previous.drawing };
}

/** The queries run one after another, so that the first figure can be drawn early. */
function startQueries(
  sources: readonly FigureSource[],
  optionsOf: (figure: Figure) => DrawOptions,
): StartedQuery[] {
  const queries: StartedQuery[] = [];
  let queue: Promise<unknown> = Promise.resolve();
  for (const { figure, data } of sources) {
    const result = queue.then(() => figure.query(data, optionsOf(figure)));
    queue = result.catch(() => {}); // `drawFigure` reports the error.
    queries.push({ figure, data, result });
  }
  return queries;
}

/** Resolves when the next figure may start. Layouts must not overlap, as they share Vega's random numbers. */
function drawUntilLaidOut(
  { figure, data, result }: StartedQuery,
  options: DrawOptions,
): Promise<StartedDrawing> {
  return new Promise((resolve) => {
    const proceed = (): void => resolve({ figure, drawing });
    const drawing = drawFigure(figure, result, options, proceed, data);
    // A figure may fail before its layout. The caller gets the error when it awaits the drawing.
    drawing.then(proceed, proceed);
  });
}

/** A figure that cannot be drawn gives a drawing without files, with the reason in `missing`. */
export async function drawFigure(
  original: Figure,
  query: Promise<unknown>,
  options: DrawOptions,
  onLaidOut?: () => void,
  data?: Queryable,
): Promise<Drawing> {
  const figure = withTextOptions(original, options);
  let result: unknown;
  try {
    result = await query;
  } catch (error) {
    if (isInvalidOption(error)) throw error;
    return failedDrawing(error);
  }

  try {
    const title = slideTitle(figure, result, options);
    const width = options.width ?? defaultWidth(figure, result);
    const parts = await renderParts(figure, result, { ...options, width, title });
    if (onLaidOut) setImmediate(onLaidOut); // By then, `fileContents` has started to compress the PNG.
    const files = await fileContents(figure, result, parts, options);
    return {
      note: formatWarnings(figure, parts, fileStem(figure, options), width),
      captions: captionsOf(figure, result),
      paperTexts: await paperTextsOf(figure, result, relabellerOf(result, options), data),
      ...(figure.isDiagnostic?.(result) && { isDiagnostic: true as const }),
      ...(widthInPx(width) > WIDEST_COLUMN_PX && { isWide: true as const }),
      files,
    };
  } catch (error) {
    return failedDrawing(error);
  }
}

/** Such an error from a query, for example about an unknown name in `--run`, stops all figures. */
function isInvalidOption(error: unknown): boolean {
  return error instanceof UserError && !isReasonToSkip(error);
}

function isReasonToSkip(error: unknown): boolean {
  return error instanceof MissingData || error instanceof TooNarrow || error instanceof UnmetChoice;
}

function failedDrawing(error: unknown): Drawing {
  const message = error instanceof Error ? error.message : String(error);
  if (error instanceof MissingData) return { missing: message, lacksData: true, files: {} };
  if (isReasonToSkip(error)) return { missing: message, files: {} };
  return { missing: `could not be drawn: ${message}`, threw: true, files: {} };
}

/** Only a slide gets the figure's title. In a paper, the caption does that job. */
function slideTitle(figure: Figure, result: unknown, options: DrawOptions): string | undefined {
  if ((options.width !== 'slide' && !figure.showsTitle) || options.withoutTitle) return undefined;
  return relabellerOf(result, options)([figure.title, databaseToName(result)].filter(Boolean).join(': '));
}

function defaultWidth(figure: Figure, result: unknown): Width {
  return figure.isWide?.(result) ? 'full' : 'column';
}

async function fileContents(
  figure: Figure,
  result: unknown,
  parts: readonly Rendered[],
  options: DrawOptions,
): Promise<Drawing['files']> {
  const files: Drawing['files'] = {};
  for (const [index, part] of parts.entries()) {
    const pictures = options.skipPictures
      ? undefined
      : await renderPictures(part, figure.title, options.fonts);
    const spec = `${JSON.stringify(part.spec, null, 1)}\n`;
    const tables = index === 0 ? figure.tables?.(result) : undefined;
    const byExtension = { ...pictures, 'vl.json': spec, ...tables };

    const stem = partStem(fileStem(figure, options), index);
    for (const [extension, content] of Object.entries(byExtension)) files[`${stem}.${extension}`] = content;
  }
  return files;
}

type Pictures = { svg: string; pdf: Uint8Array; png: Uint8Array };

export async function renderPictures(rendered: Rendered, title: string, fonts?: Fonts): Promise<Pictures> {
  // The PNG starts first, because it is compressed on another thread.
  const [png, pdf, svg] = await Promise.all([
    rendered.png(),
    rendered.pdf(title),
    fixTextWidths(rendered.svg, fonts),
  ]);
  return { svg, pdf, png };
}

async function paperTextsOf(
  figure: Figure,
  result: unknown,
  relabel: Relabel,
  data?: Queryable,
): Promise<PaperTexts> {
  const numbers = figure.numbers?.(result);
  const table =
    numbers &&
    JSON.parse(JSON.stringify(numbers.table), (_, value) =>
      value && typeof value === 'string' ? relabel(value) : value,
    );
  return {
    tabular: table && latexTabular(table),
    values: numbers?.values,
    setup: data && !figure.hasOwnData ? relabel(await setupParagraph(data, numbers?.runIds)) : undefined,
  };
}

/** The option `run` can list many runs, but a file name has at most 255 bytes. */
const MAX_SUFFIX_LENGTH = 160;
const SHORTENED_SUFFIX_LENGTH = 150;

/** Returns a figure's file name without extension, such as `every-request-a-t1` for the run `a-t1`. */
export function fileStem(figure: Figure, { run }: FigureOptions): string {
  if (!run || !figure.ofRun) return figure.name;
  const suffix = run.replace(/[^\w.-]/g, '_');
  if (suffix.length <= MAX_SUFFIX_LENGTH) return `${figure.name}-${suffix}`;

  const checksum = createHash('sha256').update(run).digest('hex').slice(0, 8);
  return `${figure.name}-${suffix.slice(0, SHORTENED_SUFFIX_LENGTH)}-${checksum}`;
}
