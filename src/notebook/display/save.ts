import { basename, extname, isAbsolute, resolve } from 'node:path';
import { UserError, unknownName } from '../../common/errors.js';
import { fileErrorMessage } from '../../common/file-errors.js';
import { writeFileWhole } from '../../common/files.js';
import { checkOptions, STYLE_OPTIONS } from '../../figures/parts/options.js';
import { type Rendered, type RenderOptions, TooNarrow } from '../../figures/render/render.js';
import { fixTextWidths } from '../../figures/render/text-widths.js';
import { isInNotebook } from './display.js';
import { readStyle, type Style } from './style.js';

/** What it takes to draw a drawing again. */
export interface Layout {
  /** The options with which the user made the drawing. */
  options: RenderOptions;
  /** Without a width, it takes that of a column, unless the drawing has a better one. */
  render(options: RenderOptions): Promise<Rendered>;
  /** The numbers that are drawn. */
  csv?(): string | undefined;
}

type Format = (picture: Rendered, title: string, options: RenderOptions) => Promise<string | Uint8Array>;

const FORMATS: Record<string, Format> = {
  '.pdf': ({ pdf }, title) => pdf(title),
  '.svg': ({ svg }, _, { fonts }) => fixTextWidths(svg, fonts),
  '.png': ({ png }) => png(),
  '.json': async ({ spec }) => `${JSON.stringify(spec, null, 1)}\n`,
};

const OPTION_NAMES = Object.keys(STYLE_OPTIONS);

export async function saveDrawing(layout: Layout, title: string, path: string, style: Style): Promise<void> {
  const extension = extname(path).toLowerCase();
  const format = FORMATS[extension];
  if (!format && extension !== '.csv')
    throw new UserError(
      `cannot save ${path}\nExpected: a name that ends in .pdf, .svg, .png, .vl.json or .csv`,
    );
  checkStyle(style);
  const options = { ...layout.options, ...(await readStyle(style)) };
  try {
    if (!format) return await write(path, csvOf(layout));
    const picture = await layout.render(options).catch(async (error: unknown) => {
      if (!(error instanceof TooNarrow) || options.width !== undefined) throw error;
      const wide = await layout.render({ ...options, width: 'full' });
      console.warn(`warning: ${path} does not fit into a column, so it has the full width of a page`);
      return wide;
    });
    await write(path, await format(picture, title || basename(path, extname(path)), options));
    if (picture.note) console.warn(`warning: ${path}: ${picture.note}`);
  } catch (cause) {
    const reason = fileErrorMessage(cause) ?? (cause as Error).message;
    throw new UserError(`cannot save ${path}: ${reason}`, { cause });
  }
}

/** Jupyter starts a kernel in the folder of its notebook. A cell may change to another. */
const NOTEBOOK_FOLDER = process.cwd();

async function write(path: string, content: string | Uint8Array): Promise<void> {
  await writeFileWhole(path, content);
  if (!isInNotebook()) return;
  // an absolute path would put the user's folders into a notebook that is shared
  const isBeside = !isAbsolute(path) && process.cwd() === NOTEBOOK_FOLDER;
  console.log(`saved ${isBeside ? `${path} in the folder of this notebook` : resolve(path)}`);
}

function csvOf(layout: Layout): string {
  const csv = layout.csv?.();
  if (csv !== undefined) return csv;
  throw new UserError(
    'this drawing has no table of numbers\nSave each single plot, or write your rows with toCSV of a frame',
  );
}

export function checkStyle(style: Style): void {
  for (const name of Object.keys(style))
    if (!OPTION_NAMES.includes(name)) throw unknownName('option of save', name, OPTION_NAMES);
  checkOptions(style);
}

/** A cell waits for these, even without `await`. Otherwise `npm run notebooks` could end before the file is written. */
export const runningSaves = new Set<Promise<void>>();

export function tracked(saving: Promise<void>): Promise<void> {
  runningSaves.add(saving);
  return saving.finally(() => runningSaves.delete(saving));
}
