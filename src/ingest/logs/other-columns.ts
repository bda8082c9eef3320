// The columns of a log that do not describe its requests.

import { UserError } from '../../common/errors.js';
import { descriptionIn } from '../totals/headings.js';
import { isSameName, plainName } from './column-names.js';
import type { Column } from './error-columns.js';
import { EXAMPLE_ROWS } from './head.js';
import type { OtherColumn } from './layout.js';
import type { Told } from './options.js';

/** Fewer requests are no run. */
export const MIN_REQUESTS = 3;

/** Leaves out those whose first rows have too many values to be runs or outcomes. @throws UserError if `run=A+B` names no column */
export function otherColumnsOf(
  { path, columns }: { path: string; columns: readonly Column[] },
  unused: readonly Column[],
  told: Told,
): OtherColumn[] {
  const runNames = runColumnsIn(told, columns);
  const missing = runNames.find((name) => !unused.some((column) => isSameName(column.name, name)));
  if (missing)
    throw new UserError(
      `--columns: ${path} has no unused column ${missing}: expected one of ${unused.map(({ name }) => name).join(', ')}`,
    );
  return unused.flatMap(({ name, sql, examples }) => {
    const isNamedAs = (option: string) =>
      told.totalsColumns?.[option]?.name.split('+').some((other) => isSameName(other, name));
    const toldRole = (['trial', 'database'] as const).find(isNamedAs);
    const isTold = toldRole !== undefined || runNames.some((other) => isSameName(other, name));
    const role = toldRole ?? runRoleOf(name);
    const hasManyValues = new Set(examples).size > EXAMPLE_ROWS / MIN_REQUESTS;
    if (isNamedAs('ignore') || (hasManyValues && !isTold)) return [];
    const changes = examples.filter((value, i) => i > 0 && value !== examples[i - 1]).length;
    const isSteady = role !== undefined || isVersion(name) || changes <= examples.length / MIN_REQUESTS;
    const mayNameRuns = isTold || (isSteady && told.columns.run?.name !== 'none');
    const isNumeric = examples.length > 0 && examples.every((value) => /^[-\d.,]+$/.test(value));
    const mayBeOutcome = !isNumeric && !role;
    return { label: name, sql, role, isTold, mayNameRuns, mayBeOutcome };
  });
}

/** The names in `run=A+B`. Empty if the option names one column, or is not given. */
export function runColumnsIn(told: Told, columns: readonly Column[]): string[] {
  const text = told.columns.run?.name ?? '';
  return text.includes('+') && !columns.some(({ name }) => name === text) ? text.split('+') : [];
}

export const CLIENT =
  /(^|_)(client|worker|thread|conn|connection|session|user|vu|process|proc|[ptc]id|goroutine|producer|sender)(_?(id|no|name|idx|index))?$/;
export const CONFIGURATION = /^(config|configuration|experiment|scenario|benchmark)(_(id|name))?$/;

/** It may be that of the system, or of a key. */
export const isVersion = (heading: string): boolean => plainName(heading) === 'version';

/** What a heading would say about a run, as in a table of runs. */
export function runRoleOf(heading: string): OtherColumn['role'] {
  const name = plainName(heading);
  const role = CLIENT.test(name) ? undefined : descriptionIn(heading)?.role;
  if (role === 'trial' || role === 'run_id') return 'trial';
  if (role === 'database' || role === 'workers' || role === 'fault') return role;
  if (role === 'severity' || role === 'target_role') return 'level';
  const isParameter = ['release', 'workload', 'rate', 'variant', 'setting'].includes(role ?? '');
  return isParameter || CONFIGURATION.test(name) ? 'parameter' : undefined;
}
