// Tells a time series from a table of runs and from a log of requests, by the beginning of its file.

import { rethrowBugs } from '../../common/environment-error.js';
import { readText } from '../../common/read-text.js';
import { findColumn } from '../logs/column-names.js';
import type { Head } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import { optionName, shellWord } from '../logs/shell-word.js';
import type { Table } from '../logs/table.js';
import { descriptionIn, headingNamed, isPlainLatency, isResult, measureIn } from '../totals/headings.js';
import { parseJson } from '../totals/json-records.js';
import { totalsTableIn } from '../totals/recognise.js';
import { type Cells, type Column, readCells, type Syntax } from './cells.js';
import { clockName, isInstant, readClock, toldClock } from './clock.js';
import { isThroughput, type SeriesTable, withRoles } from './columns.js';
import { evenness } from './groups.js';
import { meaningOf } from './headings.js';
import { findSampleClock } from './json-samples.js';
import { differencesOf, examplesIn, medianOf } from './numbers.js';
import { FEW_ROWS, hasStampedRuns, isSampled, MANY_ROWS, risesEvenly } from './sampling.js';
import { syntaxOf, withAddedClock } from './syntax.js';

export interface FoundSeries {
  /** How its file is written. */
  syntax: Syntax;
  /** The options to read it with. */
  told: Told;
  /** Its first rows. */
  sample: SeriesTable;
}

/** Undefined unless a file has a rising clock beside a rate, a count, or a statistic of latencies. */
export async function seriesIn(head: Head, options: Told): Promise<FoundSeries | undefined> {
  const syntax = await syntaxOf(head, options);
  if (!syntax) return undefined;
  const told = syntax.stepS ? withAddedClock(options) : options;
  const isSign = (heading: string) =>
    meaningOf(heading)?.measure === 'throughput_per_s' || isStatistic(heading);
  const mayHaveSigns =
    syntax.isReshaped || told.totalsColumns || syntax.columns.some(({ name }) => isSign(name));
  const namesBoth = (table: SeriesTable) =>
    toldClock(told) !== undefined && table.measures.some((column) => column.isTold && isThroughput(column));
  const isSeries = (table: SeriesTable) =>
    isToldSeries(told) || isSampled(table) || (namesBoth(table) && risesEvenly(table));
  const sample = mayHaveSigns ? await clockedSample(syntax, head, told, isSeries) : undefined;
  if (!sample) return undefined;
  const mayBeRuns = !toldClock(told) && syntax.source.format !== 'parquet' && hasStampedRuns(sample);
  // a run that fits between two rows cannot have its fault at a later time
  const isFaultLater =
    told.injectAt !== undefined && !(Number(String(told.injectAt).replace(/s$/, '')) <= sample.step);
  if (mayBeRuns && !isFaultLater && totalsTableIn(head, told)) return undefined;
  const hasSigns = sample.measures.some((column) => isThroughput(column) || isStatistic(column.heading));
  return isToldSeries(told) || (hasSigns && !hasRequests(sample, told))
    ? { syntax, sample, told }
    : undefined;
}

/** Returns a note for a table of runs whose rows may also be the intervals of one. */
export function seriesHint({ columns }: Table, told: Told): string[] {
  const describesRuns = columns.some(
    ({ name, examples }) => descriptionIn(name) && new Set(examples).size > examples.length / FEW_ROWS + 1,
  );
  const clock = columns.find(({ name, examples }) => {
    // several series may share their times
    const cells = [...new Set(examples)];
    const mayBeClock = clockName(name) || isInstant(examples[0]) || cells.length >= MANY_ROWS;
    if (!mayBeClock || isResult(name) || cells.length < FEW_ROWS || !name) return false;
    return evenness(differencesOf(readClock({ heading: name, cells }, told).times)) > 0.75;
  });
  const hasDuration = columns.some(
    (column) => column !== clock && measureIn(column.name)?.name === 'seconds',
  );
  if (!clock || describesRuns || hasDuration) return [];
  return [
    `each row is taken for a run. If the rows are a time series, add --columns ${shellWord(`time=${optionName(clock.name)}`)}`,
  ];
}

/** Returns a note for a JSON document whose runs have samples beside their totals. */
export function samplesHint({ path, source, columns }: Table): string[] {
  const clock = source.format === 'json' && findSampleClock(parseJson(readText(path), path));
  if (!clock || columns.some(({ name }) => name === clock)) return [];
  return [
    `it also has throughput over time. To read that instead of the totals, add --columns ${shellWord(`time=${optionName(clock)}`)}`,
  ];
}

const isStatistic = (heading: string): boolean => isResult(heading) && !isPlainLatency(heading);
const isToldSeries = ({ totalsColumns }: Told): boolean => totalsColumns?.['time'] !== undefined;

async function clockedSample(
  syntax: Syntax,
  head: Head,
  told: Told,
  isSeries: (table: SeriesTable) => boolean,
): Promise<SeriesTable | undefined> {
  try {
    const cells = await readCells(syntax, head, 'head');
    for (const clock of clocksAmong(cells, told)) {
      const sample = withRoles(cells, clock, told);
      if (isSeries(sample)) return sample;
    }
  } catch (error) {
    // the readers of logs and totals report a damaged file or a wrong option
    rethrowBugs(error);
  }
  return undefined;
}

/** Returns the columns that may be the clock. A relative one comes first, because times of faults count from its zero. */
function clocksAmong({ columns }: Cells, told: Told): Column[] {
  const headings = columns.map(({ heading }) => heading);
  const name = toldClock(told)?.name;
  if (name !== undefined) return columns.filter(({ heading }) => heading === headingNamed(headings, name));
  const taken = Object.values({ ...told.columns, ...told.totalsColumns })
    .flatMap((column) => column.name.split('+'))
    .map((part) => headingNamed(headings, part));
  const free = columns.filter(({ heading }) => !taken.includes(heading));
  const absolute = free.filter(({ cells }) => isInstant(cells[0]));
  const relative = free.filter((column) => !absolute.includes(column) && !meaningOf(column.heading));
  return [
    ...relative.filter(({ heading }) => clockName(heading) === 'clear'),
    ...absolute,
    ...relative.filter(
      ({ heading }) =>
        clockName(heading) === 'vague' ||
        /^(1|x|sample|step|index|duration|run_?time)(_s|_sec)?$/i.test(heading),
    ),
  ];
}

/** A log of requests may also have a target rate, or a count of the rows in each response. */
function hasRequests({ clock, columns, measures, step }: SeriesTable, told: Told): boolean {
  const throughputs = measures.filter(isThroughput);
  if (throughputs.some(({ isTold }) => isTold)) return false;
  const rest = columns
    .map(({ heading }) => heading)
    .filter(
      (heading) => heading !== clock.heading && !throughputs.some((column) => column.heading === heading),
    );
  const has = (role: 'latency' | 'outcome' | 'end') =>
    told.columns[role] !== undefined || findColumn(rest, role) >= 0;
  const rates = throughputs
    .filter(({ form }) => form === 'throughput')
    .map((column) => examplesIn(column).map(Number.parseFloat));
  const varies = (values: number[]) => new Set(values).size > values.length / 10 + 1;
  // in a log, the rate is that of the rows
  if (rates.some((values) => varies(values) && medianOf(values.filter(Boolean)) * step > 2)) return false;
  if (!has('latency') && !has('outcome') && !has('end')) return false;
  const headings = [clock.heading, ...rest];
  const namesRequestTime = (['due', 'start', 'end'] as const).some((role) => findColumn(headings, role) >= 0);
  if (has('latency')) return namesRequestTime || has('outcome') || step < 0.1;
  const end = columns.find(
    ({ heading }) => heading === (told.columns.end?.name ?? rest[findColumn(rest, 'end')]),
  );
  // intervals follow each other without a pause
  if (end && end.heading !== clock.heading && end.cells[0] !== clock.cells[1]) return true;
  return step < 0.1 || !throughputs.some((column) => new Set(column.cells).size > 1);
}
