// Gives each column of a table of totals its role.

import { UserError } from '../../common/errors.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { isSameName, unitIn } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import { NO_COLUMN } from '../logs/table.js';
import { isMissingNumber } from '../missing-values.js';
import { meansNoFault, roleNamed, withoutTrial } from './fault-words.js';
import type { Grid } from './grid.js';
import {
  countsSuccesses,
  type Description,
  descriptionIn,
  headingNamed,
  isOutage,
  isPlainLatency,
  isResult,
  isStatisticOrTime,
  type MetricHeading,
  measureIn,
} from './headings.js';
import type { ExtraColumn } from './parameters.js';
import { kindNamed } from './run.js';
import { INFINITE, isStatusColumn, meansFailed } from './status.js';

export interface MeasureColumn extends MetricHeading {
  heading: string;
  /** Whether the user named it. */
  isTold?: boolean;
  /** The cell of all rows, if the user gave a value in place of a column, as in `seconds=60s`. */
  constant?: string;
}

export interface Columns {
  measures: MeasureColumn[];
  /** The heading of each role. */
  described: Partial<Record<Description, string>>;
  /** The columns that may be parameters. */
  others: ExtraColumn[];
  /** Those among them that the user named as the parameters. */
  toldParameters?: string[];
  unused: string[];
  /** The heading that says which runs succeeded. */
  status?: string;
  /** The headings of measured outages. Beside a throughput or a latency, they may turn out to be parameters. */
  outages: string[];
}

/** These names only have our meaning beside another column of `performance`. A `block` may also be a size. */
const COMPANIONS: Partial<Record<Description, Description>> = {
  setting: 'baseline',
  baseline: 'setting',
  block: 'target_role',
  block_id: 'baseline',
};

/** @throws UserError if `--columns` names a column that the table lacks */
export function columnsOf(grid: Grid, told: Told): Columns {
  const measures: MeasureColumn[] = [];
  const described: Columns['described'] = {};
  let toldParameters: string[] | undefined;
  const valuesIn = (heading: string) => grid.rows.map(({ fields }) => fields[heading] ?? '');
  const free = new Set(grid.headings);
  // in our own performance.csv, the label only repeats other columns
  if (['setting', 'baseline', 'fault_label', 'block_id'].every((name) => free.has(name)))
    free.delete('label');
  const take = (name: string): string => {
    const heading = headingNamed(grid.headings, name);
    if (heading === undefined && name !== NO_COLUMN)
      throw new UserError(
        `--columns: ${grid.path} has no column ${name}: expected one of ${grid.headings.join(', ')}`,
      );
    free.delete(heading ?? name);
    return heading ?? name;
  };
  for (const [word, { name, unit }] of Object.entries({ ...told.columns, ...told.totalsColumns })) {
    const measure = measureIn(word.replace(/failed$/, 'failed_per_s'));
    const role = word === 'scenario' ? 'fault' : descriptionIn(word)?.role;
    if (measure?.name === 'seconds' && /^\d+(\.\d+)?m?s$/.test(name))
      measures.push({ ...measure, heading: name, constant: name, isTold: true });
    else if (measure) {
      const heading = take(name);
      const own = measureIn(heading);
      const knownUnit = unit ?? own?.unit ?? unitIn(heading) ?? measure.unit;
      measures.push({ ...measure, heading, unit: knownUnit, factor: own?.factor, isTold: true });
    } else if (role) described[role] = take(name);
    else if (word === 'parameters') toldParameters = name === NO_COLUMN ? [] : name.split('+').map(take);
    else
      for (const ignored of name.split('+'))
        if (ignored !== 'folder' || headingNamed(grid.headings, ignored)) take(ignored);
  }
  const { baseline } = told.values;
  if (baseline && !described.fault && !described.severity) {
    const heading = [...free].find(
      (name) => !isResult(name) && valuesIn(name).some((value) => baseline.includes(value.toLowerCase())),
    );
    if (heading)
      described[valuesIn(heading).every((value) => /^(\d|$)/.test(value)) ? 'severity' : 'fault'] =
        take(heading);
  }
  const hasSeconds = [...measures, ...grid.headings.map(measureIn)].some(
    (measure) => measure?.name === 'seconds',
  );
  const status = [...free].find((heading) => isStatusColumn(heading, valuesIn(heading)));
  if (status) take(status);
  const rankOf = (heading: string) =>
    descriptionIn(heading)?.rank ??
    Number(isPlainLatency(heading) || measureIn(heading)?.mayBeCount === true);
  for (const heading of [...free].sort((a, b) => rankOf(a) - rankOf(b))) {
    const measure = isInjectedDelay(heading, grid) ? undefined : measureIn(heading);
    if (measure?.mayBeCount && isCount(heading, grid)) measure.name = 'count';
    const role = descriptionIn(heading)?.role;
    const companion = role && COMPANIONS[role];
    if (companion && !grid.headings.some((one) => isSameName(one, companion))) continue;
    if (role) described[role] ??= take(heading);
    else if (measure) {
      const rivals = measures.filter((taken) => covers(taken, measure, hasSeconds));
      if (rivals.every((rival) => alternates(rival, heading, grid)))
        measures.push({ ...measure, unit: measure.unit ?? rivals[0]?.unit, heading: take(heading) });
    }
  }
  const takeByValues = (role: Description, fits: (values: string[], heading: string) => boolean): void => {
    const heading = [...free].find((one) => fits(valuesIn(one), one));
    if (heading !== undefined) described[role] ??= take(heading);
  };
  // `all` alone may be a consistency level
  takeByValues('kind', (values) => values.every(kindNamed) && !values.every((value) => /^all$/i.test(value)));
  takeByValues(
    'target_role',
    (values) => values.some(roleNamed) && values.every((one) => roleNamed(one) || meansNoFault(one)),
  );
  // if nothing else describes the runs, their names may
  const { run_id: names } = described;
  if (names && !described.fault && !described.workers && valuesIn(names).some((one) => /\p{L}{3}/u.test(one)))
    free.add(names);
  takeByValues('fault', namesFaults);
  // a level in which baselines differ is not that of a fault
  const { fault = '', severity = '' } = described;
  const levels = grid.rows.flatMap(({ fields }) =>
    meansNoFault(fields[fault] ?? '') ? (fields[severity] ?? '') : [],
  );
  if (
    new Set(levels.filter((one) => !meansNoFault(one))).size > 1 &&
    !told.totalsColumns?.['severity'] &&
    !baseline
  ) {
    free.add(severity);
    delete described.severity;
  }
  const hasOtherResults = measures.some(({ name }) => isResult(name));
  const outages = [...free].filter(
    (heading) => isOutage(heading) && (!hasOtherResults || valuesIn(heading).every(mayBeSeconds)),
  );
  // beside other results, an outage may be a parameter, but nobody injects an endless one
  for (const heading of outages)
    if (!hasOtherResults || valuesIn(heading).some((cell) => INFINITE.test(cell))) take(heading);
  const firstResult = grid.headings.findIndex(
    (heading) =>
      (outages.includes(heading) && !hasOtherResults) ||
      countsSuccesses(heading) ||
      measures.some((column) => column.heading === heading && isResult(column.name)),
  );
  const isAmongResults = (heading: string) => grid.headings.indexOf(heading) > firstResult;
  // `failures` may count failed nodes, and `request_count` may have been chosen
  const hasRate = measures.some(({ name }) => name === 'throughput');
  const counters = measures.filter(
    ({ name, heading, isTold }) =>
      (name === 'errors' || (name === 'count' && hasRate)) && !isTold && !isAmongResults(heading),
  );
  const candidates =
    toldParameters ??
    [...free, ...counters.map(({ heading }) => heading)].filter(
      (heading) => !isStatisticOrTime(heading) && !countsSuccesses(heading),
    );
  return {
    measures: measures.filter(({ heading, constant }) => constant ?? grid.headings.includes(heading)),
    described,
    others: candidates.map((name) => ({ name, isAmongResults: isAmongResults(name) })),
    toldParameters,
    status,
    outages,
    unused: [...free].filter((heading) => !candidates.includes(heading) && !outages.includes(heading)),
  };
}

const mayBeSeconds = (cell: string): boolean =>
  /^[\d.,]+(e-?\d+)?$/i.test(cell) || isMissingNumber(cell) || meansFailed(cell);

/** A count that the user named is not replaced by a rate from another column. */
function covers(
  { name, kind, isTold, heading }: MeasureColumn,
  other: MetricHeading,
  hasSeconds: boolean,
): boolean {
  const rate = { count: 'throughput', errors: 'failed' }[name as string];
  return (
    kind === other.kind &&
    (name === other.name || (isTold === true && hasSeconds && heading !== NO_COLUMN && rate === other.name))
  );
}

/** Whether no row has both columns, as when some workloads insert and others update. */
function alternates({ kind, heading }: MeasureColumn, other: string, { headings, rows }: Grid): boolean {
  return (
    kind !== ANY_REQUEST &&
    headings.includes(heading) &&
    rows.every(({ fields }) => !fields[heading] || !fields[other])
  );
}

/** A round-trip time is the network's, not that of the requests, if it has whole values and stands before all results. */
function isInjectedDelay(heading: string, { headings, rows }: Grid): boolean {
  const [first, second] = headings.filter(isResult);
  const isWhole = rows.every(({ fields }) => /^\d*(\.0+)?$/.test(fields[heading] ?? ''));
  return (
    /rtt/i.test(heading) && isPlainLatency(heading) && heading === first && second !== undefined && isWhole
  );
}

/** `ops` may be a rate or a number of requests. Whole numbers beside a duration or a throughput are the latter. */
function isCount(heading: string, { headings, rows }: Grid): boolean {
  const isBeside = headings
    .map(measureIn)
    .some((other) => other?.name === 'seconds' || (other?.name === 'throughput' && !other.mayBeCount));
  return isBeside && rows.every(({ fields }) => /^\d*$/.test(fields[heading] ?? ''));
}

/** A column such as `compression` may also have the value `none`, so its heading counts too. */
function namesFaults(values: readonly string[], heading: string): boolean {
  const isOfExperiments = /scenario|experiment|condition|case|test|label|name|setting/i.test(heading);
  return values
    .map(withoutTrial)
    .some((one) => one !== '' && meansNoFault(one) && (isOfExperiments || /base|health|fault/i.test(one)));
}
