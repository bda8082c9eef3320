// Reads the YAML file that lists the figures, tables and numbers of a paper.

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
import type { DataRow } from '../../notebook/data/rows.js';
import type { Style } from '../../notebook/display/style.js';
import type { PlotOptions } from '../../notebook/plot/options.js';
import { recordInputs, recordOutputFolder } from './repeat.js';

export interface PaperOptions extends FigureOptions, Style {
  figure?: string;
  data?: string;
  query?: string;
  /** Null turns off that of the defaults. */
  where?: string | null;
  workers?: number | null;
  /** The rows of an own plot, of a table, or of a number. */
  sql?: string;
  plot?: PlotOptions<DataRow>;
  bold?: 'max' | 'min';
  /** Of an own plot, a saved plot, or a table. */
  caption?: string;
}

export const SECTIONS = ['figures', 'tables', 'numbers'] as const;
export type Section = (typeof SECTIONS)[number];
export type PaperEntry = [name: string, options: PaperOptions];

export interface Paper extends Record<Section, PaperEntry[]> {
  file: string;
  out: string;
  defaults: PaperOptions;
}

const ENTRY = z.record(z.string(), z.unknown(), 'expected options, such as { figure: baseline }').nullish();
const QUERIES = z.record(
  z.string(),
  z.union(
    [z.string().transform((sql) => ({ sql })), ENTRY],
    'expected a query, or options such as { sql: … }',
  ),
  'expected a name for each query, such as “speedup: select …”',
);
const FILE = z.looseObject(
  {
    out: z.string().optional(),
    defaults: ENTRY,
    figures: z
      .record(
        z.string(),
        ENTRY,
        'expected a name for each figure, such as “tail: { figure: leader-latency }”',
      )
      .nullable(),
    tables: QUERIES.nullable(),
    numbers: QUERIES.nullable(),
  },
  'expected the field figures',
);
/** `checkOptions` checks the others. In a notebook, a bare width is px, which nobody means here. */
const OPTIONS = z
  .looseObject({
    figure: z.string(),
    data: z.string(),
    query: z.string(),
    where: z.string('expected an SQL condition, or null for all runs').nullable(),
    workers: z
      .int('expected one number of workers, or null for all. For several, use where')
      .positive()
      .nullable(),
    sql: z.string(),
    plot: z.custom<PlotOptions<DataRow>>(
      (plot) => plot instanceof Object,
      'expected options, such as { mark: bar, x: …, y: … }',
    ),
    bold: z.enum(['max', 'min']),
    caption: z.string(),
    width: z.string(`expected ${STYLE_OPTIONS.width.expected}`),
  })
  .partial();

export const DATA_OPTIONS = ['data', 'query', 'where', 'workers', 'database'] as const;
const OWN_OPTIONS = {
  defaults: ['figure', ...DATA_OPTIONS],
  figures: ['figure', 'sql', 'plot', 'caption', ...DATA_OPTIONS],
  tables: ['sql', 'bold', 'caption', 'labels', ...DATA_OPTIONS],
  numbers: ['sql', 'labels', ...DATA_OPTIONS],
};

export async function readPaper(file: string): Promise<Paper> {
  const content = validateJson(readYaml(file), file, FILE.partial());
  const fields = Object.keys(FILE.shape);
  const unknown = Object.keys(content).find((name) => !fields.includes(name));
  if (unknown) throw new UserError(`${file}: ${unknownName('field', unknown, fields).message}`);
  const sections: Record<Section, PaperEntry[]> = { figures: [], tables: [], numbers: [] };
  for (const section of SECTIONS)
    for (const [name, entry] of Object.entries(content[section] ?? {})) {
      checkName(
        file,
        name,
        section === 'tables' ? [...sections.figures, ...sections.tables] : sections[section],
      );
      sections[section].push([name, await readOptions(file, section, name, entry)]);
    }
  if (SECTIONS.every((section) => sections[section].length === 0))
    throw new UserError(
      `${file} has no figures\nExpected: “figures:”, and below it lines such as “tail: { figure: leader-latency }”`,
    );
  const out = beside(file, content.out ?? join('figures', parse(file).name));
  recordOutputFolder(out);
  return {
    file,
    out,
    defaults: await readOptions(file, 'defaults', 'defaults', content.defaults),
    ...sections,
  };
}

/** Returns the paper's file, and the files and folders that it names. While it has a mistake, they are not known. */
export async function inputsOfPaper(file: string): Promise<string[]> {
  const paper = await readPaper(file).catch(() => undefined);
  const entries = paper ? SECTIONS.flatMap((section) => paper[section]).map(([, own]) => own) : [];
  const values = [paper?.defaults ?? {}, ...entries].flatMap(({ data, query, figure, font, palette }) =>
    [data, query, figure, font, palette].flat(),
  );
  const paths = values.filter((value) => typeof value === 'string').filter((path) => existsSync(path));
  // a query names its files in quotes
  const queries = values
    .filter((value) => typeof value === 'string')
    .map((query) => (isQueryFile(query) && existsSync(query) ? readInput(query) : query));
  const quoted = queries
    .flatMap((query) => query.match(/(?<=')[^']+\.\w+(?=')/g) ?? [])
    .map((path) => beside(file, path));
  return [...new Set([file, ...paths, ...quoted.filter((path) => existsSync(path))])];
}

function checkName(file: string, name: string, earlier: readonly PaperEntry[]): void {
  if (!/^\w[\w-]{0,99}$/.test(name))
    throw new UserError(
      `${file}: “${name}” cannot name a file for LaTeX\nExpected: letters, digits, - and _`,
    );
  if (earlier.some(([other]) => other === name))
    throw new UserError(`${file}: ${name} names both a figure and a table: rename one of them`);
  if (earlier.some(([other]) => other.toLowerCase() === name.toLowerCase()))
    throw new UserError(
      `${file}: ${name} differs from another name only in case, which some file systems ignore`,
    );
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
async function readOptions(
  file: string,
  section: keyof typeof OWN_OPTIONS,
  name: string,
  entry: z.output<typeof ENTRY>,
): Promise<PaperOptions> {
  const pairs = Object.entries(entry ?? {}).map(([key, value]) => [
    key.replace(/-(.)/g, (_, letter) => letter.toUpperCase()),
    value,
  ]);
  const options: PaperOptions = validateJson(Object.fromEntries(pairs), file, OPTIONS, [name]);
  if (options.query && isQueryFile(options.query)) options.query = beside(file, options.query);
  return locateErrors(file, name, () => {
    checkSection(options, section);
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

function checkSection(options: PaperOptions, section: keyof typeof OWN_OPTIONS): void {
  const { figure = '', sql, plot, caption } = options;
  const isText = section === 'tables' || section === 'numbers';
  const unknown = Object.keys(options).find((name) => !OWN_OPTIONS[section].includes(name));
  if (isText && unknown) throw unknownName('option', unknown, OWN_OPTIONS[section]);
  checkOptions(options, OWN_OPTIONS[section]);
  if (isText && !sql) throw new UserError('its query is missing\nExpected: sql: select …');
  if (section !== 'figures') return;
  if ((sql || plot) && (figure || !sql || !plot))
    throw new UserError(
      'an own plot has sql and plot, and no figure\nExpected: { sql: from performance, plot: { mark: bar, x: …, y: … } }',
    );
  if (caption !== undefined && !plot && !isSavedPlot(figure))
    throw new UserError(
      'caption is for an own plot, or a saved plot such as { figure: cdf.vl.json }. Other figures write their own',
    );
}

/** Resolves `figure` if it names a file. */
function locateFigure(file: string, options: PaperOptions): void {
  const { figure = '' } = options;
  if (isFigureFile(figure) || isSavedPlot(figure)) options.figure = beside(file, figure);
  if (isSavedPlot(figure)) recordInputs(options.figure);
}

/** The options of an entry, with the defaults. Its own data replaces a default query, and the other way round. */
export function withDefaults(own: PaperOptions, defaults: PaperOptions): PaperOptions {
  const { data, query } = (own.data ?? own.query) ? own : defaults;
  return { ...defaults, ...own, data, query, labels: { ...defaults.labels, ...own.labels } };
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
