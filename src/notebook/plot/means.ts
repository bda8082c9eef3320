/** The numbers behind the options `interval`, `points` and `baseline` of a plot. They are computed as those of the figures are. */

import { UserError, unknownName } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { isMissing } from '../../frames/values.js';
import { type Estimate, meanEstimate, meanOf, sumOf, unclippedMean } from '../../results/core/interval.js';
import { fewRequestsNote, hasFewRequests } from '../../results/performance/percentile-notes.js';
import { type BlockValue, pairedBlocks, ratioOfMeans } from '../../results/performance/ratio.js';
import { countUnbounded, eachStatistic } from '../../results/performance/summaries.js';
import { isPercentile } from '../../vocabulary/percentiles.js';
import type { Columns, DataRow } from '../data/rows.js';
import { blockKey, mayPair } from './blocks.js';
import { columnTitle } from './column-titles.js';
import { type DrawnRows, drawnRows } from './drawn-rows.js';
import { distinctValues, numberOf, spreadFields } from './encoding.js';
import { mixedNotes, repeatedRunNotes } from './mixed-means.js';
import { outOf } from './notes.js';
import { AXES, channelOptions, facetsOf, hasIntervalColumns, type PlotOptions } from './options.js';
import { valueAxisOf } from './panel.js';

type Options = PlotOptions<DataRow>;

const needsMean = (options: Options) =>
  (Boolean(options.interval) && !hasIntervalColumns(options)) || options.baseline !== undefined;
const needsAggregate = (options: Options) =>
  needsMean(options) || (options.points && options.mark !== 'boxplot');

/** Whether a mark stands for the typical value of several rows. */
function averagesRows(options: Options): boolean {
  const aggregates = AXES.map((axis) => channelOptions(options[axis]).aggregate);
  return aggregates.includes('mean') || aggregates.includes('median');
}

/** Gives the axis of values the aggregate `mean`, if an option needs one and no axis has any. */
export async function impliedMean(columns: Columns, options: Options): Promise<Options> {
  if (!needsAggregate(options)) return options;
  const aggregates = AXES.flatMap((axis) => channelOptions(options[axis]).aggregate ?? []);
  const other = aggregates.find((one) => one !== 'mean');
  if (other && needsMean(options))
    throw new UserError(`"interval" and "baseline" are for a mean, not a ${other}: use aggregate: 'mean'`);
  if (aggregates.includes('count')) throw new UserError('a count has no single values: leave out "points"');
  if (aggregates.length > 0) return options;
  const axis = valueAxisOf(await drawnRows(columns, options));
  if (axis) return { ...options, [axis]: { ...channelOptions(options[axis]), aggregate: 'mean' } };
  // a column without values has no type, and gives an empty plot
  const isEmpty = (name: 'x' | 'y') =>
    columns.get(channelOptions(options[name]).field ?? '')?.every(isMissing);
  if (AXES.some(isEmpty)) return options;
  throw new UserError(
    '"interval", "points" and "baseline" need an axis of numbers, but x and y have names or bins',
  );
}

/** Adds the interval and the single values of each aggregate, and divides all by the baseline. */
export function withSpread(rows: DrawnRows, columns: Columns, options: Options): DrawnRows {
  if (!needsAggregate(options)) return rows;
  const result = { ...rows, values: rows.values.map((row) => ({ ...row })) };
  const baselines = options.baseline === undefined ? [] : baselinesOf(rows, options);
  for (const axis of AXES.filter((one) => rows[one].aggregate)) {
    const { field: source = '', title, reference = 1 } = channelOptions(options[axis]);
    const { field } = rows[axis];
    const fields = spreadFields(field);
    const samples = rows.groups.map((group) => valuesWithBlocks(columns, source, group));
    const estimateOf = samples.flat().some(({ value }) => value < 0) ? unclippedMean : meanEstimate;
    for (const [i, row] of result.values.entries()) {
      const own = samples[i] ?? [];
      const baseline = samples[baselines[i] ?? -1];
      const divisor = baseline ? meanOf(numbersOf(baseline)) : 1;
      if (!(divisor > 0))
        throw new UserError(
          `the baseline ${options.baseline} has no ${field} above 0, so there are no ratios`,
        );
      if (options.points)
        row[fields.singles] = own.map(({ value }) => (Number.isFinite(value) ? value / divisor : null));
      if ([i, baselines[i] ?? i].some((mark) => isUnbounded(columns, source, rows.groups[mark] ?? []))) {
        row[field] = null;
        continue;
      }
      if (numbersOf(own).length === 0) continue;
      const canPair = mayPair(columns, rows.groups[i] ?? [], rows.groups[baselines[i] ?? i] ?? []);
      const { value, low, high } = baseline ? shareOf(own, baseline, canPair) : estimateOf(numbersOf(own));
      if (baseline) row[field] = value;
      if (options.interval) Object.assign(row, { [fields.low]: low, [fields.high]: high });
    }
    if (options.baseline === undefined) continue;
    const withoutUnit = columnTitle(source)?.replace(/ \(.*/, '') ?? source;
    const shareTitle = title === undefined ? `${withoutUnit}, relative to ${options.baseline}` : title;
    result[axis] = {
      ...rows[axis],
      title: shareTitle,
      reference,
      ratioUnit: source.endsWith('_ms') ? '×' : '%',
    };
  }
  return result;
}

function valuesWithBlocks(columns: Columns, field: string, rows: readonly number[]): BlockValue[] {
  const values = columns.get(field) ?? [];
  return rows.map((row) => ({ value: numberOf(values[row]), block: blockKey(columns, row) }));
}

/** Whether these are rows of `performance` in which a percentile fell on failed requests. The mean of the others would be too low. */
function isUnbounded(columns: Columns, field: string, group: readonly number[]): boolean {
  if (!isPercentile(field)) return false;
  const rows = group.map((row) =>
    eachStatistic((name) => {
      const value = numberOf(columns.get(name)?.[row]);
      return Number.isFinite(value) ? value : null;
    }),
  );
  return countUnbounded({ rows }, field) > 0;
}

/** Reports the rows that an aggregate leaves out because they have no value. */
function gapNotes(groups: DrawnRows['groups'], columns: Columns, options: Options): string[] {
  return AXES.map((axis) => channelOptions(options[axis])).flatMap(({ field, aggregate }) => {
    if (!field || !aggregate || aggregate === 'count') return [];
    const unbounded = needsAggregate(options)
      ? groups.filter((rows) => isUnbounded(columns, field, rows))
      : [];
    const gaps = groups.map((rows) => {
      const known = numbersOf(valuesWithBlocks(columns, field, rows)).length;
      return known > 0 && !unbounded.includes(rows) ? rows.length - known : 0;
    });
    return [
      unbounded.length > 0 && `No ${aggregate} where ${field} falls on failed requests in a trial.`,
      sumOf(gaps) > 0 &&
        `Left out of the ${aggregate}: ${outOf(sumOf(gaps), groups.flat().length)} rows without ${field}.`,
    ].filter((note) => note !== false);
  });
}

const present = (sample: readonly BlockValue[]) => sample.filter(({ value }) => Number.isFinite(value));
const numbersOf = (sample: readonly BlockValue[]) => present(sample).map(({ value }) => value);

function shareOf(own: BlockValue[], baseline: BlockValue[], canPair: boolean): Omit<Estimate, 'trials'> {
  if (own === baseline) return { value: 1, low: null, high: null };
  const divisors = canPair ? baseline : baseline.map(({ value }) => ({ value, block: 'baseline' }));
  return ratioOfMeans(present(own), present(divisors));
}

/** Says why rows of `performance` are not paired with their baseline, or that pairing leaves some out. */
function pairingNotes(rows: DrawnRows, columns: Columns, options: Options): string[] {
  if (options.baseline === undefined) return [];
  const blocksOf = (group: readonly number[]) =>
    group.map((row) => ({ block: blockKey(columns, row), value: 0 }));
  const isOfPerformance = ['setting', 'fault', 'fault_label', 'label'].some((name) => columns.has(name));
  const notes = baselinesOf(rows, options).flatMap((baselineMark, mark) => {
    const [own = [], baseline = []] = [rows.groups[mark], rows.groups[baselineMark]];
    if (mark === baselineMark || own.length < 2) return [];
    if (!columns.has('block_id'))
      return isOfPerformance && !columns.has('block') ? 'Not paired with the baseline: select block_id.' : [];
    if (!mayPair(columns, own, baseline))
      return 'Not paired: these rows may be of two datasets. If not, use block in place of block_id.';
    const common = pairedBlocks(blocksOf(own), blocksOf(baseline));
    const usesAll =
      common.length === 0 || blocksOf([...own, ...baseline]).every(({ block }) => common.includes(block));
    return usesAll ? [] : 'Ratios use only the common blocks. For rows of two datasets, leave out block_id.';
  });
  return [...new Set(notes)];
}

/** The columns whose values tell the marks apart. */
function groupingColumns({ values, x, y, color }: DrawnRows, options: Options): string[] {
  const shown = [x, y, color].flatMap((channel) => (channel && !channel.aggregate ? channel.field : []));
  const keys = [...shown, ...facetsOf(options), options.order ?? ''];
  return keys.filter((key) => values.some((row) => key in row));
}

/** Returns, for each mark, the position of its baseline among the marks. */
function baselinesOf(rows: DrawnRows, options: Options): number[] {
  const { values } = rows;
  const keys = groupingColumns(rows, options);
  const name = String(options.baseline);
  const field = keys.find((key) => values.some((row) => String(row[key]) === name));
  if (field === undefined)
    throw unknownName('baseline', name, [
      ...new Set(keys.flatMap((key) => values.map((row) => String(row[key])))),
    ]);
  const baselines = values.filter((row) => String(row[field]) === name);
  const others = values.filter((row) => String(row[field]) !== name);
  // a baseline with a colour or panel of its own, such as the role `none`, serves all colours or panels
  const isShared = (key: string) => others.some((row) => baselines.some((one) => one[key] === row[key]));
  // the control has the baseline's role too
  const isRoleOfBaseline = (key: string) =>
    key === 'target_role' && distinctValues(key, baselines).length === 1;
  const shared = keys.filter((key) => isShared(key) && !isRoleOfBaseline(key));
  return values.map((row, i) => {
    if (baselines.includes(row)) return i;
    const [match, ...more] = baselines.filter((one) => shared.every((key) => one[key] === row[key]));
    if (match && more.length === 0) return values.indexOf(match);
    const mark = keys.map((key) => `${key} = ${row[key]}`).join(', ');
    throw new UserError(
      `there is ${match ? 'more than one' : 'no'} baseline ${name} for ${mark}\nChoose the rows so that each colour and panel has one`,
    );
  });
}

/** Tells of means without an interval, and of those over rows of `performance` that are no trials of the same thing. */
export function meanNotes(rows: DrawnRows, columns: Columns, options: Options): string[] {
  const shown = groupingColumns(rows, options);
  if (options.mark === 'boxplot') return mixedNotes('boxes', rowsOfBoxes(rows, options), columns, shown);
  const { groups } = rows;
  const gaps = gapNotes(groups, columns, options);
  if (!averagesRows(options)) return gaps;
  const mixed = mixedNotes(needsMean(options) ? 'means' : 'marks', groups, columns, shown);
  const averaged = AXES.map((axis) => channelOptions(options[axis])).filter(({ aggregate }) => aggregate);
  const isSingle = (group: readonly number[]) =>
    averaged.some(({ field = '' }) => numbersOf(valuesWithBlocks(columns, field, group)).length === 1);
  const single = options.interval && needsMean(options) ? groups.filter(isSingle).length : 0;
  return [
    ...gaps,
    ...(mixed.length > 0 ? mixed : repeatedRunNotes(groups, columns)),
    ...pairingNotes(rows, columns, options),
    ...(single > 0 ? [`No interval: ${single} of ${groups.length} means are of one value.`] : []),
  ];
}

/** Reports percentiles of `performance` that rest on few requests. */
export function fewRequestsNotes(columns: Columns, options: Options): string[] {
  const valueAt = (name: string, row: number) => {
    const value = numberOf(columns.get(name)?.[row]);
    return Number.isFinite(value) ? value : null;
  };
  const fields = AXES.map((axis) => channelOptions(options[axis]).field ?? '');
  return fields.flatMap((field) => {
    if (!isPercentile(field)) return [];
    const rows = [...(columns.get(field) ?? []).keys()].filter((row) => valueAt(field, row) !== null);
    const few = rows.filter((row) =>
      hasFewRequests(
        { ...eachStatistic((name) => valueAt(name, row)), seconds: valueAt('seconds', row) },
        field,
      ),
    );
    return few.length > 0 ? `In ${outOf(few.length, rows.length)} rows, ${fewRequestsNote(field)}.` : [];
  });
}

/** Returns the numbers of the table's rows in each box. */
function rowsOfBoxes(rows: DrawnRows, options: Options): number[][] {
  const place = valueAxisOf(rows) === 'x' ? rows.y : rows.x;
  const fields = [place.field, rows.color?.field ?? place.field, ...facetsOf(options)];
  const boxes = groupBy([...rows.values.entries()], ([, row]) =>
    JSON.stringify(fields.map((field) => row[field])),
  );
  return [...boxes.values()].map((entries) => entries.flatMap(([index]) => rows.groups[index] ?? []));
}
