/** The options `center`, `spread`, `interval`, `points` and `baseline` of a plot. */

import { UserError, unknownName } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { isMissing } from '../../frames/values.js';
import { fewRequestsNote, hasFewRequests } from '../../results/performance/percentile-notes.js';
import { eachStatistic } from '../../results/performance/summaries.js';
import { isPercentile } from '../../vocabulary/percentiles.js';
import type { Columns, DataRow } from '../data/rows.js';
import { columnTitle } from './column-titles.js';
import { type DrawnRows, drawnRows } from './drawn-rows.js';
import { distinctValues, numberOf, type PlotChannel, spreadFields } from './encoding.js';
import {
  type Grouping,
  type GroupSummary,
  hasInfinity,
  isUnbounded,
  SPREAD_NAMES,
  spreadOf,
  summarizeGroups,
  valuesOf,
} from './group-summaries.js';
import { mixedNotes, repeatedRunNotes, requireTrials } from './mixed-means.js';
import { outOf } from './notes.js';
import {
  AXES,
  CENTERS,
  channelOptions,
  facetsOf,
  hasIntervalColumns,
  type PlotOptions,
  splitsOf,
} from './options.js';
import { valueAxisOf } from './panel.js';
import { gapNotes, pairingNotes, sharedDiskNotes } from './summary-notes.js';

type Options = PlotOptions<DataRow>;

const needsMean = (options: Options) =>
  (Boolean(options.interval) && !hasIntervalColumns(options)) ||
  options.baseline !== undefined ||
  Boolean(options.center);
const needsAggregate = (options: Options) =>
  needsMean(options) || (options.points && options.mark !== 'boxplot');

/** Gives the axis of values the aggregate of `center`, if an option needs one and no axis has any. */
export async function impliedMean(columns: Columns, options: Options): Promise<Options> {
  if (!needsAggregate(options)) return options;
  const aggregates = valueChannels(options).flatMap((name) => channelOptions(options[name]).aggregate ?? []);
  const other = aggregates.find((one) => one !== 'mean' && one !== 'median');
  const { center = 'mean' } = options;
  const rival = options.center && aggregates.find((aggregate) => aggregate !== center);
  if (rival) throw new UserError(`"center" is ${center}, but "aggregate" is ${rival}: leave out one of them`);
  if (other && needsMean(options))
    throw new UserError(
      `"interval" and "baseline" are for a mean or a median, not a ${other}: use aggregate: 'mean'`,
    );
  if (aggregates.includes('count')) throw new UserError('a count has no single values: leave out "points"');
  if (aggregates.length > 0) return options;
  if (options.mark === 'rect') {
    if (!options.color)
      throw new UserError('a heat map with "baseline" needs the column of numbers in color');
    return { ...options, color: { ...channelOptions(options.color), aggregate: center } };
  }
  const axis = valueAxisOf(await drawnRows(columns, options));
  if (axis) return { ...options, [axis]: { ...channelOptions(options[axis]), aggregate: center } };
  // a column without values has no type, and gives an empty plot
  const isEmpty = (name: 'x' | 'y') =>
    columns.get(channelOptions(options[name]).field ?? '')?.every(isMissing);
  if (AXES.some(isEmpty)) return options;
  throw new UserError(
    '"interval", "points" and "baseline" need an axis of numbers, but x and y have names or bins',
  );
}

/** The axes, and the colour of a heat map. */
function valueChannels({ mark }: Options): ('x' | 'y' | 'color')[] {
  return mark === 'rect' ? ['color'] : [...AXES];
}

/** Adds the interval and the single values of each aggregate, and divides all by the baseline. */
export function withSummaries(rows: DrawnRows, columns: Columns, options: Options): DrawnRows {
  if (!needsAggregate(options)) return rows;
  if (needsMean(options)) requireTrials(rows.groups, columns);
  const result = { ...rows, values: rows.values.map((row) => ({ ...row })) };
  for (const name of valueChannels(options)) {
    const channel = rows[name];
    if (!channel?.aggregate) continue;
    const grouping = groupingOf(rows, columns, options, name);
    const summaries = summarizeGroups(grouping, channel.aggregate === 'median' ? 'median' : 'mean');
    for (const [index, row] of result.values.entries())
      Object.assign(row, cellsOf(channel.field, index, grouping, summaries, options));
    if (options.baseline !== undefined) result[name] = asRatio(channel, name, options);
  }
  return result;
}

function groupingOf(
  rows: DrawnRows,
  columns: Columns,
  options: Options,
  name: 'x' | 'y' | 'color',
): Grouping {
  const baselines = options.baseline === undefined ? [] : baselinesOf(rows, options);
  return { columns, field: channelOptions(options[name]).field ?? '', groups: rows.groups, baselines };
}

/** What the summary of one group adds to its row, or changes in it. */
function cellsOf(
  drawnField: string,
  index: number,
  grouping: Grouping,
  summaries: GroupSummary[],
  options: Options,
): DataRow {
  const { columns, field, groups, baselines } = grouping;
  const [group = [], baseline] = [groups[index], groups[baselines[index] ?? -1]];
  const lacksValue = (position: number) => {
    const rows = groups[position] ?? [];
    const isInfinite =
      hasInfinity(columns, field, rows) && !Number.isFinite(summaries[position]?.estimate?.value);
    return isInfinite || isUnbounded(columns, field, rows);
  };
  const isKnown = ![index, baselines[index] ?? -1].some(lacksValue);
  const divisor = baseline ? summaries[baselines[index] ?? -1]?.estimate?.value : 1;
  if (isKnown && !(Number(divisor) > 0))
    throw new UserError(
      `the baseline ${options.baseline} has no ${drawnField} above 0, so there are no ratios`,
    );

  const { low, high, singles } = spreadFields(drawnField);
  const cells: DataRow = {};
  if (options.points) {
    const ratios = group.map((row) => numberOf(columns.get(field)?.[row]) / Number(divisor));
    cells[singles] = ratios.map((value) => (Number.isFinite(value) ? value : null));
  }
  if (!isKnown) return { ...cells, [drawnField]: null };
  const shown = baseline ? summaries[index]?.ratio : summaries[index]?.estimate;
  if (shown && baseline) cells[drawnField] = shown.value;
  if (!shown || !options.interval) return cells;
  const { spread = 'ci' } = options;
  if (spread === 'ci') return { ...cells, [low]: shown.low, [high]: shown.high };
  const { sd, min, max } = spreadOf(valuesOf(columns, field, group));
  const margin = sd / Number(divisor);
  const ends =
    spread === 'sd'
      ? [shown.value - margin, shown.value + margin]
      : [min, max].map((end) => end / Number(divisor));
  const [lowEnd, highEnd] = ends.every(Number.isFinite) ? ends : [null, null];
  return { ...cells, [low]: lowEnd, [high]: highEnd };
}

function asRatio(channel: PlotChannel, name: 'x' | 'y' | 'color', options: Options): PlotChannel {
  const { field = '', title, reference = 1 } = channelOptions(options[name]);
  const withoutUnit = columnTitle(field)?.replace(/ \(.*/, '') ?? field;
  const quantity = channel.aggregate === 'median' ? `${withoutUnit} (median)` : withoutUnit;
  const ratioUnit = field.endsWith('_ms') ? '×' : '%';
  const ofColour = { format: channel.format ?? (ratioUnit === '%' ? '.0%' : '.2f') };
  return {
    ...channel,
    title: title === undefined ? `${quantity}, relative to ${options.baseline}` : title,
    ratioUnit,
    ...(name === 'color' ? ofColour : { reference }),
  };
}

/** The columns whose values tell the marks apart. */
function groupingColumns({ values, x, y, color }: DrawnRows, options: Options): string[] {
  const shown = [x, y, color].flatMap((channel) => (channel && !channel.aggregate ? channel.field : []));
  const keys = [...shown, ...splitsOf(options), options.order ?? ''];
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
  const aggregated = valueChannels(options).flatMap((name) => {
    const { field, aggregate } = channelOptions(options[name]);
    if (!field || !aggregate || aggregate === 'count') return [];
    return { aggregate, grouping: groupingOf(rows, columns, options, name) };
  });
  const omitsUnbounded = Boolean(needsAggregate(options));
  const gaps = aggregated.flatMap(({ aggregate, grouping }) => gapNotes(grouping, aggregate, omitsUnbounded));
  const averaged = aggregated.filter(({ aggregate }) => CENTERS.some((center) => center === aggregate));
  if (averaged.length === 0) return gaps;

  const mixed = mixedNotes(needsMean(options) ? 'means' : 'marks', groups, columns, shown);
  const notes = averaged.flatMap(({ aggregate, grouping }) => [
    ...(aggregate === 'mean' ? pairingNotes(grouping) : []),
    ...sharedDiskNotes(grouping),
    ...(options.interval && needsMean(options) ? noIntervalNotes(grouping, aggregate, options) : []),
    ...statisticNotes(aggregate, rows, options),
  ]);
  return [...gaps, ...(mixed.length > 0 ? mixed : repeatedRunNotes(groups, columns)), ...new Set(notes)];
}

function statisticNotes(aggregate: string, rows: DrawnRows, { center, spread }: Options): string[] {
  if (!center && !spread) return [];
  const centers = aggregate === 'median' ? 'Medians' : 'Means';
  const hasBars = AXES.some((axis) =>
    rows.values.some((row) => Number.isFinite(row[spreadFields(rows[axis].field).low])),
  );
  return [hasBars ? `${centers}; ${SPREAD_NAMES[spread ?? 'ci']}.` : `${centers}.`];
}

function noIntervalNotes(grouping: Grouping, aggregate: string, { spread = 'ci' }: Options): string[] {
  if (spread !== 'ci') {
    const { columns, field, groups } = grouping;
    const samples = groups.map((group) => valuesOf(columns, field, group)).filter(({ length }) => length > 0);
    const count = samples.filter((sample) => !Number.isFinite(spreadOf(sample).sd)).length;
    return count > 0
      ? [`No spread: ${count} of ${samples.length} marks have one value, or an infinite one.`]
      : [];
  }
  const isMedian = aggregate === 'median';
  if (isMedian && grouping.baselines.length > 0) return ['Ratios of medians have no interval.'];
  const summaries = summarizeGroups({ ...grouping, baselines: [] }, isMedian ? 'median' : 'mean');
  const count = summaries.filter(({ estimate }) => estimate?.low === null).length;
  const reason = isMedian ? 'medians are of fewer than six values' : 'means are of one value';
  return count > 0 ? [`No interval: ${count} of ${summaries.length} ${reason}.`] : [];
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
