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
import { withNote } from '../parts/text/notes.js';
import { type TextOptions, withTextOptions } from '../parts/text/text-options.js';
import { refuseUnknownFields } from '../render/fields.js';
import { PAGE_HEIGHT_PX, pagesOfSpec } from '../render/fixed-layout.js';
import type { Fonts } from '../render/fonts.js';
import { type Rendered, type RenderOptions, renderAtWidth, TooNarrow } from '../render/render.js';
import { svgSize } from '../render/svg.js';
import { fixTextWidths } from '../render/text-widths.js';
import { loadVega } from '../render/view.js';
import type { Width } from '../render/width.js';
import { widthInPx } from '../render/width.js';
import type { PaperTexts } from './latex-numbers.js';
import { latexTabular } from './latex-table.js';

export interface FigureNotes {
  captions?: Captions;
  paperTexts?: PaperTexts;
  /** Why the figure was left out. */
  missing?: string;
  /** Set if the figure is missing because the dataset has no runs for it. */
  lacksData?: true;
  /** Set if the figure is missing because it threw an error. That is a bug in the figure, not a lack of data. */
  threw?: true;
  /** A warning about a figure that was drawn. */
  note?: string;
  /** Set if its files were up to date, so that it was not drawn again. */
  isUnchanged?: true;
}

export interface Drawing extends FigureNotes {
  files: Record<string, string | Uint8Array>;
}

export interface DrawOptions extends Omit<RenderOptions, 'title'>, FigureOptions, TextOptions {
  skipPictures?: boolean;
}

/** Draws figures one after another, as SVG, PDF, PNG and spec. The queries of later figures run while earlier figures are drawn. */
export async function* drawFigures(
  open: (figure: Figure) => Promise<Queryable>,
  figures: readonly Figure[],
  optionsOf: (figure: Figure) => DrawOptions,
): AsyncGenerator<{ figure: Figure; drawn: Drawing }> {
  const vegaLoading = loadVega();
  vegaLoading.catch(() => {}); // avoids an unhandled rejection: `await vegaLoading` below throws the error
  const datasets = await Promise.all(figures.map(open));
  // the queries run one after another, so that the first figure can be drawn early
  let queue: Promise<unknown> = Promise.resolve();
  const answers = figures.map((figure, i) => {
    const answer = queue.then(() => figure.query(datasets[i]!, optionsOf(figure)));
    queue = answer.catch(() => {}); // `drawFigure` reports the error
    return answer;
  });
  await vegaLoading;
  // a figure is laid out while another thread compresses the PNG of the one before. Layouts take turns, as they share Vega's random numbers
  let previous: { figure: Figure; drawing: Promise<Drawing> } | undefined;
  for (const [i, figure] of figures.entries()) {
    let onLaidOut = () => {};
    const laidOut = new Promise<void>((resolve) => {
      onLaidOut = resolve;
    });
    const drawing = drawFigure(figure, answers[i]!, optionsOf(figure), onLaidOut, datasets[i]);
    drawing.then(onLaidOut, onLaidOut); // its error is thrown when its turn comes
    await laidOut;
    if (previous) yield { figure: previous.figure, drawn: await previous.drawing };
    previous = { figure, drawing };
  }
  if (previous) yield { figure: previous.figure, drawn: await previous.drawing };
}

export async function drawFigure(
  original: Figure,
  query: Promise<unknown>,
  options: DrawOptions,
  onLaidOut?: () => void,
  data?: Queryable,
): Promise<Drawing> {
  const figure = withTextOptions(original, options);
  let isQueryDone = false;
  try {
    const answer = await query;
    isQueryDone = true;
    const fullTitle = [figure.title, databaseToName(answer)].filter(Boolean).join(': ');
    const title = options.width === 'slide' && !options.withoutTitle ? fullTitle : undefined;
    const width = options.width ?? (figure.isWide?.(answer) ? 'full' : 'column');
    const parts = await renderParts(figure, answer, { ...options, width, title });
    if (onLaidOut) setImmediate(onLaidOut); // by then, the compression below has begun
    const stem = fileStem(figure, options);
    const stems = parts.map((_, i) => (i === 0 ? stem : `${stem}-part${i + 1}`));
    const files: Drawing['files'] = {};
    for (const [i, part] of parts.entries()) {
      const contents = {
        ...(options.skipPictures ? {} : await renderPictures(part, figure.title, options.fonts)),
        'vl.json': `${JSON.stringify(part.spec, null, 1)}\n`,
        ...(i === 0 && figure.tables?.(answer)),
      };
      for (const [suffix, content] of Object.entries(contents)) files[`${stems[i]}.${suffix}`] = content;
    }
    const notes = new Set(parts.flatMap((part) => part.note ?? heightWarning(part.svg, width) ?? []));
    if (parts.length > 1)
      notes.add(
        `too high for a page, so it continues in ${stems.slice(1).join(', ')}; ${figure.offer ? '--faults, --kind or ' : ''}--database narrows it`,
      );
    return {
      note: [...notes].join('; ') || undefined,
      captions: captionsOf(figure, answer),
      paperTexts: await paperTextsOf(figure, answer, data),
      files,
    };
  } catch (error) {
    if (error instanceof MissingData) return { missing: error.message, lacksData: true, files: {} };
    if (error instanceof TooNarrow || error instanceof UnmetChoice)
      return { missing: error.message, files: {} };
    // a UserError from the query is about an option, such as an unknown name in --run, so it stops all figures
    if (error instanceof UserError && !isQueryDone) throw error;
    const missing = `could not be drawn: ${error instanceof Error ? error.message : error}`;
    return { missing, threw: true, files: {} };
  }
}

async function paperTextsOf(figure: Figure, answer: unknown, data?: Queryable): Promise<PaperTexts> {
  const numbers = figure.numbers?.(answer);
  return {
    tabular: numbers && latexTabular(numbers.table),
    values: numbers?.values,
    setup: data && (await setupParagraph(data, numbers?.runIds)),
  };
}

/** Returns a picture for each page that the figure needs. */
async function renderParts(
  figure: Figure,
  answer: unknown,
  options: DrawOptions & RenderOptions,
): Promise<Rendered[]> {
  const { width = 'column', withoutNotes } = options;
  const parts: Rendered[] = [];
  let count = 1;
  // a larger font lays the figure out for fewer px, so only the last layout tells the number of pages
  const nextPartAt = (px: number) => {
    const spec = figure.spec(answer, px);
    refuseUnknownFields(spec, figure.name);
    const pages = pagesOfSpec(spec, width === 'slide' ? Infinity : (PAGE_HEIGHT_PX * px) / widthInPx(width));
    count = pages.length;
    const note = count > 1 && !withoutNotes ? `Part: ${parts.length + 1} of ${count}` : undefined;
    return withNote(pages[parts.length] ?? spec, note, px);
  };
  while (parts.length < count) parts.push(await renderAtWidth(nextPartAt, options));
  return parts;
}

export async function renderPictures({ svg, pdf, png }: Rendered, title: string, fonts?: Fonts) {
  // `Promise.all` saves time, because the PNG is compressed on another thread
  const [image, page, text] = await Promise.all([png(), pdf(title), fixTextWidths(svg, fonts)]);
  return { svg: text, pdf: page, png: image };
}

function heightWarning(svg: string, width: Width | number): string | undefined {
  const [, height] = svgSize(svg);
  if (height <= PAGE_HEIGHT_PX || widthInPx(width) > widthInPx('full')) return undefined;
  return `${Math.round(height)} px high, but a page has room for ${PAGE_HEIGHT_PX} px. Try ${width === 'full' ? '--database' : '--width full'}, or draw a dataset with fewer runs: npm run dataset -- subset`;
}

/** Returns the name of a figure's files without extension, such as `every-request-a-t1` if the user chose the run `a-t1`. */
export function fileStem(figure: Figure, { run }: FigureOptions): string {
  if (!run || !figure.ofRun) return figure.name;
  const runs = run.replace(/[^\w.-]/g, '_');
  // `run` can list many runs, but a file name has at most 255 bytes. So a long name is cut, and gets a checksum
  const checksum = createHash('sha256').update(run).digest('hex').slice(0, 8);
  return `${figure.name}-${runs.length > 160 ? `${runs.slice(0, 150)}-${checksum}` : runs}`;
}
