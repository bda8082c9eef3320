// The values in a table of runs never decide what a column means. But they may contradict its heading, which stops the import.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { plainName } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import type { QueryRow } from '../query/settings.js';
import { hasResult } from '../query/totals.js';
import { differencesOf, evenness } from '../series/numbers.js';
import { meansNoFault, roleNamed, withoutTrial } from '../totals/fault-words.js';
import { isPlainLatency, isResult } from '../totals/headings.js';
import { kindNamed } from '../totals/run.js';
import { meansFailed } from '../totals/status.js';
import { UnclearFile } from '../unclear-file.js';
import { type Cells, type Column, isNumeric, placeOf, rowsOf, textAt } from './cells.js';
import { isChosen, repeatsEachValue } from './chosen.js';
import { option, question } from './questions.js';
import { type MeasureColumn, optionOf, type Roles } from './roles.js';
import type { RunColumns } from './run-columns.js';

/** The option that makes a column a parameter, beside those that are parameters anyway. */
function asParameter({ parameters, leading }: RunColumns, column: Column): string {
  const chosen = parameters ?? leading.filter(({ cells }) => isChosen(cells, true));
  return option('parameters', ...new Set([...chosen, column].map(({ heading }) => heading)));
}

const DESCRIBING_VALUES: readonly [role: keyof Roles['described'], string, (values: string[]) => boolean][] =
  [
    // `all` alone may be a consistency level
    [
      'kind',
      'operation types',
      (values) => values.every(kindNamed) && !values.every((one) => /^all$/i.test(one)),
    ],
    [
      'target_role',
      'the roles of nodes',
      (values) => values.some(roleNamed) && values.every((one) => roleNamed(one) ?? meansNoFault(one)),
    ],
    [
      'fault',
      'faults',
      (values) => values.some((one) => meansNoFault(one) && /base|health|fault/i.test(one)),
    ],
  ];

/** @throws UnclearFile if a column without a known heading has operation types, roles or a baseline */
export function requireNoHiddenRole(path: string, roles: Roles, answerFor: (column: Column) => string): void {
  const { extras, parameters = [], described, toldRoles } = roles;
  const names = !described.workers && !toldRoles.includes('run_id') && described.run_id;
  for (const column of [
    ...extras.filter((extra) => !parameters.includes(extra)),
    ...(names ? [names] : []),
  ]) {
    const values = [...new Set(column.cells)].map(withoutTrial);
    for (const [role, words, fits] of DESCRIBING_VALUES) {
      if (described[role] || toldRoles.includes(role) || !fits(values)) continue;
      throw question(path, `${column.heading} has values such as ${JSON.stringify(values.find(Boolean))}`, {
        [`they are ${words}`]: option(role, column.heading),
        'they are those of a parameter': answerFor(column),
      });
    }
  }
}

export function requireClearColumns(table: Cells, columns: RunColumns, told: Told): void {
  const { path } = table;
  const { described, extras, measures, parameters = [], toldRoles } = columns;
  requireNoHiddenRole(path, columns, (column) => asParameter(columns, column));
  const { fault, severity } = described;
  const baselines = rowsOf(table).filter((row) => meansNoFault(textAt(fault, row)));
  const levels = new Set(
    baselines.map((row) => textAt(severity, row)).filter((level) => !meansNoFault(level)),
  );
  if (fault && severity && levels.size > 1 && !toldRoles.includes('severity') && !told.values.baseline)
    throw question(path, `runs without a fault differ in ${severity.heading}`, {
      'it is a parameter': asParameter(columns, severity),
      'it is the level of the faults': option('severity', severity.heading),
    });

  for (const column of extras.filter((extra) => !parameters.includes(extra))) {
    const { heading, cells } = column;
    if (
      !described.status &&
      !columns.leading.includes(column) &&
      cells.some((cell) => /^(?!no$|false$)/i.test(cell) && meansFailed(cell)) &&
      !isNumeric(column)
    )
      throw question(path, `${heading} has a word for failure`, {
        'it says which runs failed': option('status', heading),
        'those runs count': option('ignore', heading),
      });
    requireUnitOfFailures(path, column, measures, asParameter(columns, column));
  }
  const [all, count] = ['attempted', 'count'].map((own) => measures.find(({ role }) => role === own));
  if (all && count && !count.isTold && !/ok|succ|commit|complet/i.test(count.column.heading))
    throw question(path, `${count.column.heading} may be the part of ${all.column.heading} that succeeded`, {
      'it is': option(optionOf(count), count.column.heading),
      'it is something else': option('ignore', count.column.heading),
    });
  for (const measure of measures.filter(({ isTold }) => !isTold)) requireMeasured(table, columns, measure);
}

/** @param parameterAnswer the option that makes the column a parameter */
export function requireUnitOfFailures(
  path: string,
  { heading, cells }: Column,
  measures: readonly MeasureColumn[],
  parameterAnswer: string,
): void {
  const hasFailures = measures.some(({ role }) => /errors|failed/.test(role));
  if (
    !hasFailures &&
    /^(error|err|fail|failure)_rate$/.test(plainName(heading)) &&
    cells.some(Number.parseFloat)
  )
    throw question(path, `${heading} has no unit`, {
      'it is the fraction of requests that failed': option('failed_fraction', heading),
      'it is their percentage': option('failed_percent', heading),
      'it counts them per second': option('failed', heading),
      'it is a parameter': parameterAnswer,
      'it is none of these': option('ignore', heading),
    });
}

/** A chosen limit. Few sweeps have so many values. */
const MIN_INTERVALS = 12;

/** `failures` may count failed nodes, `latency` may be an injected delay, and `duration` may be a clock. */
function requireMeasured(table: Cells, columns: RunColumns, measure: MeasureColumn): void {
  const { column, role } = measure;
  const { heading } = column;
  const isLatency = isPlainLatency(heading);
  const mayBeChosen =
    isLatency ||
    /^(outage_s|failover_s|attempted|seconds|failed_percent|failed_fraction)$/.test(role) ||
    /^(failures|failed|errors|request_count)$/.test(plainName(heading));
  const result = columns.measures.find((other) => other !== measure && isResult(other.role));
  if (!mayBeChosen || !result) return;
  const numberAt = (row: number) => Number.parseFloat(textAt(column, row).replace(',', '.'));
  const { note, status, run_id, trial, block, block_id, ...describing } = columns.described;
  const keys = [...Object.values(describing), ...columns.leading];
  const trials = groupBy(rowsOf(table), (row) => keys.map(({ cells }) => cells[row]).join('\n'));
  const sweeps = [...trials.values()].map((rows) => rows.map(numberAt).filter(Number.isFinite));
  const asResult = option(optionOf(measure), heading);
  if (role === 'seconds') {
    const isClock = (times: number[]) =>
      times.length >= MIN_INTERVALS && evenness(differencesOf(times)) > 0.8;
    if (!sweeps.some(isClock)) return;
    throw question(table.path, `${heading} rises evenly`, {
      'it is the clock of a time series': option('time', heading),
      'it is the length of each run': asResult,
    });
  }
  const isLeading = table.columns.indexOf(column) < table.columns.indexOf(result.column);
  const spread = isLatency ? 2 : 1;
  const swept = sweeps.filter((numbers) => {
    const sorted = Float64Array.from(numbers).sort();
    const [least = 0, most = 0] = [sorted[0], sorted.at(-1)];
    return most > least && most >= spread * least;
  });
  const isRepeated = repeatsEachValue(swept.flat().map(String));
  const isRound = swept.flat().every((number) => Number.isInteger(2 * number));
  const looksChosen = isLeading ? isRepeated || isRound : (isLatency || role === 'attempted') && isRepeated;
  const numbersTrials =
    trial &&
    // numbers that go through the whole table say nothing about its configurations
    !(isRepeated && new Set(trial.cells).size === trial.cells.length) &&
    [...trials.values()].every((rows) => new Set(rows.map((row) => trial.cells[row])).size === rows.length);
  if (swept.length === 0 || !looksChosen || numbersTrials) return;
  throw question(table.path, `${heading} may be a result, or a parameter that was swept`, {
    'it was measured': asResult,
    'it was chosen': asParameter(columns, column),
  });
}

/** Half of the requests take at least the median, so they alone bring the mean to half of it. */
const LOWER_BOUNDS = [
  { role: 'mean', ofMedian: 0.5, rule: 'a mean cannot be below half of the median' },
  { role: 'p99', ofMedian: 1, rule: 'a p99 cannot be below the median' },
];

/** By how much a number may have been rounded: 10 for 40, and 0.1 for 2.5. */
function lastDigitOf(number: number): number {
  const [digits = '', exponent] = number.toExponential().split('e');
  return number === 0 ? 1 : 10 ** (Number(exponent) - Math.max(0, digits.length - 2));
}

/** @param row of the generated query, for one operation type */
export function requirePossibleNumbers(table: Cells, { measures }: RunColumns, row: QueryRow): void {
  const own = measures.filter((measure) => measure.kind === row['kind'] || measure.role === 'seconds');
  const headingOf = (...roles: string[]) =>
    own.find((measure) => roles.includes(measure.role))?.column.heading ?? '';
  const placeFor = (...roles: string[]) => placeOf(table, Number(row['row_no']), headingOf(...roles));
  const { p50_ms: median, mean_ms, seconds } = row as Numbers;
  for (const { role, ofMedian, rule } of LOWER_BOUNDS) {
    const ms = (row as Numbers)[`${role}_ms`] ?? Infinity;
    if (median && ms < ofMedian * median && ms + lastDigitOf(ms) < ofMedian * (median - lastDigitOf(median)))
      throw new UserError(
        `${placeFor(role)}: ${rule}, but it is ${ms} ms, and ${headingOf('p50')} is ${median} ms. Check their units and meanings`,
      );
  }
  if (seconds && (mean_ms ?? median ?? 0) > 10_000 * seconds)
    throw new UserError(
      `${placeFor('seconds')}: a run of ${seconds} s is far shorter than its requests. If that is another time, add ${option('ignore', headingOf('seconds'))}`,
    );
  if (!losesFailures(row as Numbers)) return;
  const ofFailures = ['errors', 'failed', 'failed_percent', 'failed_fraction', 'attempted'];
  if (Number(row['failed_fraction']) >= 1 && row['throughput_per_s'])
    throw new UnclearFile(
      table.path,
      `${placeFor(...ofFailures)}: every request failed, so ${headingOf('throughput', 'count')} seems to include the failures. In a query, select the rate of successes as throughput_per_s, and that of failures as failed_per_s`,
    );
  throw new UnclearFile(
    table.path,
    `${placeFor(...ofFailures)}: the fraction of requests that failed needs a throughput of successes, and for a count also the number of requests or the duration. Add what is missing, as in --columns seconds=60s. If these are no failed requests, add ${option('ignore', headingOf(...ofFailures))}`,
  );
}

type Numbers = Readonly<Record<string, number | null>>;

function losesFailures(row: Numbers): boolean {
  const { throughput_per_s, failed_per_s, failed_fraction, failures } = row;
  if (failed_per_s) return !hasResult(row);
  if (!(failures || failed_fraction) || throughput_per_s === 0) return false;
  return throughput_per_s === null || !failed_fraction || failed_fraction >= 1;
}
