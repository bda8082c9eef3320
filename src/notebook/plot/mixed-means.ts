// Finds means and boxes whose rows are not trials of the same configuration.

import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { isMissing } from '../../frames/values.js';
import { METRICS } from '../../results/performance/table.js';
import type { Columns } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';

type Groups = DrawnRows['groups'];

const MAIN_PARTS = ['database', 'workers', 'fault', 'target_role', 'severity'];
/** A note names only the first of these that differs, and only if no main part does. */
const OTHER_PARTS = ['setting', 'release', 'workload', 'variant', 'rate', 'fault_label', 'label'];
const BESIDE_SETTING = ['source', 'kind', 'metric'];
const CONFIGURATION_COLUMNS = [...MAIN_PARTS, ...OTHER_PARTS, ...BESIDE_SETTING];

/** An interval, a ratio or a p-value takes its rows for trials. @throws UserError if those of a group are not */
export function requireTrials(groups: Groups, columns: Columns): void {
  const names = mixedColumns(groups, columns).join(' and ');
  if (names)
    throw new UserError(
      `some groups mix rows that differ in ${names}, so they are not trials of one configuration\n` +
        `Choose one value of ${names}, or also group by that. To pool such rows on purpose, leave it out of the table`,
    );
  if (repeatsRun(groups, columns))
    throw new UserError(
      'some groups have the same run_id more than once, so their rows are not separate trials\n' +
        'Keep one row for each run, or also group by the column in which its rows differ. To summarize the rows of each run, rename run_id',
    );
}

function mixedColumns(groups: Groups, columns: Columns): string[] {
  const differing = new Set(groups.flatMap((rows) => differingColumns(columns, rows)));
  return CONFIGURATION_COLUMNS.filter((name) => differing.has(name));
}

function repeatsRun(groups: Groups, columns: Columns): boolean {
  return columns.has('run_id') && groups.some((rows) => distinctIn(columns, 'run_id', rows) < rows.length);
}

/** Names the configuration columns in which the rows of a mark differ. `shown` are the columns that group them. */
export function mixedNotes(marks: string, groups: Groups, columns: Columns, shown: string[]): string[] {
  const names = mixedColumns(groups, columns);
  if (names.length > 0) return [`Some ${marks} mix rows that differ in ${names.join(' and ')}.`];

  if (groups.every(({ length }) => length < 2)) return [];
  const isByLabelAlone = shown.includes('label') && !(columns.has('setting') && columns.has('kind'));
  if (isByLabelAlone)
    return [`Some ${marks} may mix configurations that share a label: select setting and kind.`];
  const lacksKind =
    shown.includes('setting') && !columns.has('kind') && METRICS.some((name) => columns.has(name));
  // the query has usually chosen one kind, so this stays out of the picture
  if (lacksKind) say(`note: without the column kind, ${marks} by setting may mix reads and writes`);
  return [];
}

export function repeatedRunNotes(groups: Groups, columns: Columns): string[] {
  return repeatsRun(groups, columns) ? ['Some means have the same run more than once.'] : [];
}

function differingColumns(columns: Columns, rows: Groups[number]): string[] {
  const differs = (name: string) =>
    columns.has(name) && distinctIn(columns, name, rows) > 1 && describesConfiguration(columns, name);
  const besideSetting = BESIDE_SETTING.filter(differs);
  // A relative limit is one setting, although it has another severity on each machine.
  if (columns.has('setting') && !differs('setting')) return besideSetting;
  const mainParts = MAIN_PARTS.filter(differs);
  const parts = mainParts.length > 0 ? mainParts : OTHER_PARTS.filter(differs).slice(0, 1);
  return [...parts, ...besideSetting];
}

/** A user's own table may have measured numbers in `rate` or `metric`, and anything in `label`. */
function describesConfiguration(columns: Columns, name: string): boolean {
  if (name === 'rate' || name === 'metric')
    return typeof columns.get(name)?.find((value) => !isMissing(value)) === 'string';
  return name !== 'label' || columns.has('fault');
}

function distinctIn(columns: Columns, name: string, rows: Groups[number]): number {
  return new Set(rows.map((row) => columns.get(name)?.[row])).size;
}
