// The statistics behind a plot, as a table.

import { inspect } from 'node:util';
import { counted } from '../../common/counted.js';
import { UserError, unknownName } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { frameFromColumns } from '../../frames/danfo.js';
import { groupEqualRows, isMissing } from '../../frames/values.js';
import { holmPValues } from '../../results/core/holm.js';
import type { Frame } from '../data/frame.js';
import { nearestColumn } from '../data/nearest-column.js';
import { type Columns, columnsByAnyName, type DataRow, type TableLike } from '../data/rows.js';
import { type Grouping, type GroupSummary, spreadOf, summarizeGroups, valuesOf } from './group-summaries.js';
import { mixedNotes, requireTrials } from './mixed-means.js';
import { outOf } from './notes.js';
import { CENTERS, type Center, SPREADS, type Spread } from './options.js';
import { gapNotes, pairingNotes, sharedDiskNotes } from './summary-notes.js';

export interface SummarizeOptions {
  /** The column of numbers to summarize. */
  readonly value: string;
  /** The columns whose values make a group. Default: all rows are one group. */
  readonly by?: string | readonly string[];
  /** The values that make a group a baseline, such as `{ fault: 'none' }`. It serves the groups that equal it in the other columns of `by`. */
  readonly baseline?: Readonly<Record<string, string | number | boolean | null>>;
  /** Default: `mean`. */
  readonly center?: Center;
  /** Gives the columns `ci_low` and `ci_high`, or `sd`, or `min` and `max`. Default: `ci`. */
  readonly spread?: Spread;
}

const OPTION_NAMES = ['value', 'by', 'baseline', 'center', 'spread'];
const SPREAD_COLUMNS = { ci: ['ci_low', 'ci_high'], sd: ['sd'], range: ['min', 'max'] } as const;
const RATIO_COLUMNS = ['ratio', 'ratio_ci_low', 'ratio_ci_high', 'p', 'p_holm'] as const;

/**
 * Returns a frame with a row for each group: its mean or median, its ratio to a baseline, their 95% confidence intervals, and a p-value, also corrected for the number of rows.
 * @throws UserError if a column or an option does not exist, or if a group mixes configurations
 * @example summarize(writes, { value: 'p99_ms', by: ['database', 'fault'], baseline: { fault: 'none' } })
 */
export function summarize(table: TableLike, options: SummarizeOptions): Frame {
  const columns = columnsByAnyName(table);
  const { value: field, center = 'mean', spread = 'ci', baseline } = options ?? {};
  const by = [options?.by ?? []].flat();
  checkOptions(options, by, columns);
  const numberNames = [center, ...SPREAD_COLUMNS[spread], ...RATIO_COLUMNS];
  const resultNames = ['trials', ...numberNames];
  const clash = by.find((name) => resultNames.includes(name));
  if (clash) throw new UserError(`"by" has ${clash}, which is also a column of the result: rename it first`);

  const keyColumns = by.map((name) => columns.get(name) ?? []);
  const groups = by.length > 0 ? groupEqualRows(keyColumns) : [[...(columns.get(field) ?? []).keys()]];
  requireTrials(groups, columns);
  const keys = groups.map(
    ([row = 0]): DataRow => Object.fromEntries(by.map((name, i) => [name, keyColumns[i]?.[row]])),
  );
  const grouping = { columns, field, groups, baselines: baseline ? baselinesOf(keys, by, baseline) : [] };
  const summaries = summarizeGroups(grouping, center);
  const corrected = holmPValues(summaries.map(({ ratio }) => ratio?.p ?? null));
  const rows = summaries.map(({ estimate, ratio }, index) => {
    const values = valuesOf(columns, field, groups[index] ?? []);
    const numbers: Record<string, number | null | undefined> = {
      [center]: estimate?.value,
      ci_low: estimate?.low,
      ci_high: estimate?.high,
      ...(estimate && spread !== 'ci' && spreadOf(values)),
      ratio: ratio?.value,
      ratio_ci_low: ratio?.low,
      ratio_ci_high: ratio?.high,
      p: ratio?.p,
      p_holm: corrected[index],
    };
    const key = by.map((name) => keys[index]?.[name]);
    return [...key, values.length, ...numberNames.map((name) => numbers[name] ?? Number.NaN)];
  });

  for (const note of notesOn(grouping, summaries, by, center)) say(`note: ${note}`);
  const names = [...by, ...resultNames];
  const cells = names.map((_, column) => rows.map((row) => row[column]));
  return frameFromColumns(names, cells) as unknown as Frame;
}

function checkOptions(options: SummarizeOptions, by: readonly string[], columns: Columns): void {
  const unknown = Object.keys(options ?? {}).find((name) => !OPTION_NAMES.includes(name));
  if (unknown) throw unknownName('option', unknown, OPTION_NAMES);
  if (typeof options?.value !== 'string')
    throw new UserError(`value is ${inspect(options?.value)}\nExpected: the name of a column of numbers`);
  const { value, baseline } = options;
  checkStatistics(options);
  if (baseline !== undefined && (typeof baseline !== 'object' || Object.keys(baseline ?? {}).length === 0))
    throw new UserError(
      `baseline is ${inspect(baseline)}\nExpected: columns and values, such as { fault: 'none' }`,
    );
  // rows that are empty have no columns
  if (columns.size === 0) return;

  const names = [...columns.keys()];
  for (const name of [value, ...by])
    if (!columns.has(name)) throw unknownName('column', name, names, nearestColumn(name, names));
  const text = columns
    .get(value)
    ?.find((cell) => !isMissing(cell) && !['number', 'boolean'].includes(typeof cell));
  if (text !== undefined) throw new UserError(`"value" needs numbers, but ${value} has ${inspect(text)}`);
  const ungrouped = Object.keys(baseline ?? {}).find((name) => !by.includes(name));
  if (ungrouped) throw new UserError(`the baseline has ${ungrouped}, which makes no group: add it to "by"`);
}

function checkStatistics({ center = 'mean', spread = 'ci' }: SummarizeOptions): void {
  if (!CENTERS.includes(center)) throw unknownName('center', String(center), CENTERS);
  if (!SPREADS.includes(spread)) throw unknownName('spread', String(spread), SPREADS);
}

function baselinesOf(
  keys: readonly DataRow[],
  by: readonly string[],
  baseline: DataRow,
): Grouping['baselines'] {
  const textOf = (key: DataRow) =>
    JSON.stringify(by.map((name) => (isMissing(key[name]) ? null : String(key[name]))));
  const positions = new Map(keys.map((key, index) => [textOf(key), index]));
  const baselines = keys.map((key) => positions.get(textOf({ ...key, ...baseline })));
  if (keys.length > 0 && baselines.every((index) => index === undefined)) {
    const known = Object.keys(baseline).map(
      (name) => `${name}: ${[...new Set(keys.map((key) => key[name]))].join(', ')}`,
    );
    throw new UserError(`no row has the baseline ${inspect(baseline)}\nThere are:\n  ${known.join('\n  ')}`);
  }
  return baselines;
}

function notesOn(grouping: Grouping, summaries: GroupSummary[], by: string[], center: string): string[] {
  const { columns, field, groups, baselines } = grouping;
  const emptyRows = groups.filter((group) => valuesOf(columns, field, group).length === 0).flat().length;
  const alone = baselines.filter((index) => index === undefined).length;
  const atZero = baselines.filter((index) => Number(summaries[index ?? -1]?.estimate?.value) <= 0).length;
  return [
    ...gapNotes(grouping, center, true),
    ...(emptyRows > 0
      ? [`No ${center} for ${counted(emptyRows, 'row')} in groups without any ${field}.`]
      : []),
    ...mixedNotes(`${center}s`, groups, columns, by),
    ...(center === 'mean' ? pairingNotes(grouping) : []),
    ...sharedDiskNotes(grouping),
    ...(atZero > 0
      ? [`No ratio for ${outOf(atZero, groups.length)} groups, whose baseline is not above 0.`]
      : []),
    ...(alone > 0
      ? [
          `No baseline for ${outOf(alone, groups.length)} groups. If it differs from them in a column of "by", give that value in "baseline" too.`,
        ]
      : []),
  ];
}
