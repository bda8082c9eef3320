// Reads the YAML file that lists the figures of a paper.

import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, parse } from 'node:path';
import { z } from '../../common/bundled/zod.js';
import { UserError, unknownName } from '../../common/errors.js';
import { fileErrorMessage } from '../../common/file-errors.js';
import { readInput } from '../../common/inputs.js';
import { validateJson } from '../../common/parse-json.js';
import { parseYaml } from '../../common/parse-yaml.js';
import { datasetToRead, isQueryFile, isShippedName } from '../../dataset/places.js';
import type { FigureOptions } from '../../figures/parts/figure.js';
import { checkOptions, STYLE_OPTIONS } from '../../figures/parts/options.js';
import { ImportRefusal } from '../../ingest/import-refusal.js';
import type { Style } from '../../notebook/display/style.js';
import { recordInputs, recordOutputFolder } from './repeat.js';

export interface PaperOptions extends FigureOptions, Style {
  figure?: string;
  data?: string;
  query?: string;
  /** Of a saved plot. */
  caption?: string;
}

export interface Paper {
  out: string;
  defaults: PaperOptions;
  figures: [name: string, options: PaperOptions][];
}

const ENTRY = z.record(z.string(), z.unknown(), 'expected options, such as { figure: baseline }').nullish();
const FILE = z.looseObject(
  {
    out: z.string().optional(),
    defaults: ENTRY,
    figures: z.record(
      z.string(),
      ENTRY,
      'expected a name for each figure, such as “tail: { figure: leader-latency }”',
    ),
  },
  'expected the field figures',
);
/** `checkOptions` checks the others. In a notebook, a bare width is px, which nobody means here. */
const OPTIONS = z
  .looseObject({
    figure: z.string(),
    data: z.string(),
    query: z.string(),
    caption: z.string(),
    width: z.string(`expected ${STYLE_OPTIONS.width.expected}`),
  })
  .partial();

export async function readPaper(file: string): Promise<Paper> {
  const content = validateJson(readYaml(file), file, FILE.partial());
  const fields = Object.keys(FILE.shape);
  const unknown = Object.keys(content).find((name) => !fields.includes(name));
  if (unknown) throw new UserError(`${file}: ${unknownName('field', unknown, fields).message}`);
  const figures: Paper['figures'] = [];
  for (const [name, entry] of Object.entries(content.figures ?? {})) {
    if (!/^\w[\w-]{0,99}$/.test(name))
      throw new UserError(
        `${file}: “${name}” cannot name a file for LaTeX\nExpected: letters, digits, - and _`,
      );
    if (figures.some(([other]) => other.toLowerCase() === name.toLowerCase()))
      throw new UserError(
        `${file}: ${name} differs from another name only in case, which some file systems ignore`,
      );
    figures.push([name, await readOptions(file, name, entry)]);
  }
  if (figures.length === 0)
    throw new UserError(
      `${file} has no figures\nExpected: “figures:”, and below it lines such as “tail: { figure: leader-latency }”`,
    );
  const out = beside(file, content.out ?? join('figures', parse(file).name));
  recordOutputFolder(out);
  return { out, defaults: await readOptions(file, 'defaults', content.defaults), figures };
}

function readYaml(file: string): unknown {
  recordInputs(file);
  const text = readInput(file);
  try {
    return parseYaml(text, { merge: true });
  } catch (cause) {
    throw new UserError(`${file}: ${(cause as Error).message}`, { cause });
  }
}

export const isFigureFile = (figure: string) => /\.[cm]?[jt]s$/.test(figure);

export const isSavedPlot = (figure: string): boolean => /\.json$/i.test(figure);

const beside = (file: string, path: string) => (isAbsolute(path) ? path : join(dirname(file), path));

/** An option may be spelt as on the command line, `font-size`, or as in a notebook, `fontSize`. */
async function readOptions(file: string, name: string, entry: z.output<typeof ENTRY>): Promise<PaperOptions> {
  const pairs = Object.entries(entry ?? {}).map(([key, value]) => [
    key.replace(/-(.)/g, (_, letter) => letter.toUpperCase()),
    value,
  ]);
  const options: PaperOptions = validateJson(Object.fromEntries(pairs), file, OPTIONS, [name]);
  if (options.query && isQueryFile(options.query)) options.query = beside(file, options.query);
  return locateErrors(file, name, () => {
    checkOptions(options, ['figure', 'data', 'query', 'caption']);
    const { data, font, palette } = options;
    locateFigure(file, options);
    if (data) options.data = dataPath(file, data);
    if (font)
      options.font = (typeof font === 'string' ? font.split(/, */) : font).map((path) => beside(file, path));
    if (typeof palette === 'string') options.palette = beside(file, palette);
    recordInputs(data && beside(file, data), ...[options.font].flat());
    if (typeof options.palette === 'string') recordInputs(options.palette);
    return options;
  });
}

/** Resolves `figure` if it names a file. */
function locateFigure(file: string, options: PaperOptions): void {
  const { figure = '', caption } = options;
  if (isFigureFile(figure) || isSavedPlot(figure)) options.figure = beside(file, figure);
  if (isSavedPlot(figure)) recordInputs(options.figure);
  else if (caption !== undefined)
    throw new UserError(
      'caption is for a saved plot, such as { figure: cdf.vl.json }. Other figures write their own',
    );
}

/** A shipped dataset, such as `data/shipped/2022`, need not be beside the file. */
function dataPath(file: string, data: string): string {
  const path = beside(file, data);
  return !existsSync(path) && isShippedName(data) ? datasetToRead(data) : path;
}

/** Adds the file and the entry to the user's mistakes. */
export async function locateErrors<T>(file: string, name: string, work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const cause = error instanceof ImportRefusal ? error.withField() : error;
    const message = cause instanceof UserError ? cause.message : fileErrorMessage(cause);
    throw message ? new UserError(`${file}: ${name}: ${message}`, { cause }) : cause;
  }
}
