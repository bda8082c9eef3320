// Gives each column of a table of totals its role.

import { UserError } from '../../common/errors.js';
import { isSameName, unitIn } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import { NO_COLUMN } from '../logs/table.js';
import { meansNoFault, roleNamed, withoutTrial } from './fault-words.js';
import type { Grid } from './grid.js';
import {
  type Description,
  descriptionIn,
  isOtherResult,
  isPlainLatency,
  type Measure,
  measureIn,
} from './headings.js';
import { kindNamed } from './run.js';

export interface MeasureColumn extends Measure {
  heading: string;
}

export interface Columns {
  measures: MeasureColumn[];
  /** The heading of each role. */
  described: Partial<Record<Description, string>>;
  /** The columns that may tell settings apart. */
  others: string[];
  unused: string[];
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
  const free = new Set(grid.headings);
  const take = (name: string): string => {
    const heading =
      grid.headings.find((one) => one === name) ?? grid.headings.find((one) => isSameName(one, name));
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
    if (measure) {
      const heading = take(name);
      const own = measureIn(heading);
      const knownUnit = unit ?? own?.unit ?? unitIn(heading) ?? measure.unit;
      measures.push({ ...measure, heading, unit: knownUnit, factor: own?.factor });
    } else if (role) described[role] = take(name);
    else for (const one of name.split('+')) take(one);
  }
  const rankOf = (heading: string) =>
    descriptionIn(heading)?.rank ?? Number(isPlainLatency(heading) || BARE_OPS.test(heading));
  for (const heading of [...free].sort((a, b) => rankOf(a) - rankOf(b))) {
    const measure = measureIn(heading);
    if (measure && isCount(heading, grid)) measure.name = 'count';
    const role = descriptionIn(heading)?.role;
    const companion = role && COMPANIONS[role];
    if (companion && !grid.headings.some((one) => isSameName(one, companion))) continue;
    if (role) described[role] ??= take(heading);
    else if (measure && !measures.some(({ name, kind }) => name === measure.name && kind === measure.kind))
      measures.push({ ...measure, heading: take(heading) });
  }
  const valuesIn = (heading: string) => grid.rows.map(({ fields }) => fields[heading] ?? '');
  const takeByValues = (role: Description, fits: (values: string[], heading: string) => boolean): void => {
    const heading = [...free].find((one) => fits(valuesIn(one), one));
    if (heading !== undefined) described[role] ??= take(heading);
  };
  takeByValues('kind', (values) => values.every(kindNamed));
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
  if (new Set(levels.filter((one) => !meansNoFault(one))).size > 1 && !told.totalsColumns?.['severity']) {
    free.add(severity);
    delete described.severity;
  }
  const isUnused = (heading: string) => isOtherResult(heading) || variesOverTrials(heading, grid, described);
  return {
    measures: measures.filter(({ heading }) => grid.headings.includes(heading)),
    described,
    others: [...free].filter((one) => !isUnused(one)),
    unused: [...free].filter(isUnused),
  };
}

const BARE_OPS = /^((read|write|update|insert)s?[_ ])?ops$/i;

/** `ops` may be a rate or a number of requests. Whole numbers beside a duration or a throughput are the latter. */
function isCount(heading: string, { headings, rows }: Grid): boolean {
  const isBeside = headings.some(
    (one) => !BARE_OPS.test(one) && /seconds|throughput/.test(measureIn(one)?.name ?? ''),
  );
  return (
    BARE_OPS.test(heading) && isBeside && rows.every(({ fields }) => /^\d*$/.test(fields[heading] ?? ''))
  );
}

/** Where each setting numbers its own trials, what changes from one to the next is no setting. */
function variesOverTrials(
  heading: string,
  { rows }: Grid,
  { trial, run_id, note, block, block_id, ...settings }: Columns['described'],
): boolean {
  if (!trial) return false;
  const countDistinct = (...headings: string[]) =>
    new Set(rows.map(({ fields }) => headings.map((one) => fields[one]).join('\n'))).size;
  const known = Object.values(settings);
  const numbersTrials = countDistinct(trial) < rows.length && countDistinct(...known, trial) === rows.length;
  return numbersTrials && countDistinct(...known, heading) > countDistinct(...known);
}

/** A column such as `compression` may also have the value `none`, so its heading counts too. */
function namesFaults(values: readonly string[], heading: string): boolean {
  const isOfExperiments = /scenario|experiment|condition|case|test|label|name|setting/i.test(heading);
  return values
    .map(withoutTrial)
    .some((one) => one !== '' && meansNoFault(one) && (isOfExperiments || /base|health|fault/i.test(one)));
}
