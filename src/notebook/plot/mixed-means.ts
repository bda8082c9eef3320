// Notes on means and boxes whose rows may not be trials of the same configuration.

import type { Columns } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';

type Groups = DrawnRows['groups'];

const MAIN_PARTS_OF_SETTING = ['database', 'workers', 'fault', 'target_role', 'severity'];
/** A note names only the first of these that differs, and only if no main part does. */
const OTHER_PARTS_OF_SETTING = ['setting', 'release', 'workload', 'variant', 'fault_label'];

/** Names the configuration columns in which the rows of a mark differ. `shown` are the columns that group them. */
export function mixedNotes(marks: string, groups: Groups, columns: Columns, shown: string[]): string[] {
  const differs = (name: string) =>
    columns.has(name) && groups.some((rows) => distinctIn(columns, name, rows) > 1);
  const names = [...differingParts(columns, differs), ...['source', 'kind', 'metric'].filter(differs)];
  if (names.length > 0) return [`Some ${marks} mix rows that differ in ${names.join(' and ')}.`];

  const isByLabelAlone = shown.includes('label') && !columns.has('setting') && !columns.has('target_role');
  if (isByLabelAlone && groups.some(({ length }) => length > 1))
    return [`Some ${marks} may mix configurations that share a label: select setting and kind.`];
  return [];
}

export function repeatedRunNotes(groups: Groups, columns: Columns): string[] {
  const repeatsRun = (rows: Groups[number]) => distinctIn(columns, 'run_id', rows) < rows.length;
  if (!columns.has('run_id') || !groups.some(repeatsRun)) return [];
  return ['Some means have the same run more than once.'];
}

function differingParts(columns: Columns, differs: (name: string) => boolean): string[] {
  // A relative limit is one setting, although it has another severity on each machine.
  if (columns.has('setting') && !differs('setting')) return [];
  const mainParts = MAIN_PARTS_OF_SETTING.filter(differs);
  if (mainParts.length > 0) return mainParts;
  // A user's own table may have measured values in `rate`, and anything in `label`.
  const others = columns.has('fault') ? [...OTHER_PARTS_OF_SETTING, 'label'] : OTHER_PARTS_OF_SETTING;
  const hasPlannedRates = columns.get('rate')?.some((rate) => typeof rate === 'string');
  return [...others, ...(hasPlannedRates ? ['rate'] : [])].filter(differs).slice(0, 1);
}

function distinctIn(columns: Columns, name: string, rows: Groups[number]): number {
  return new Set(rows.map((row) => columns.get(name)?.[row])).size;
}
