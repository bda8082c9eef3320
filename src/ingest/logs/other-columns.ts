// The columns of a log that do not describe its requests.

import { UserError } from '../../common/errors.js';
import { descriptionIn } from '../totals/headings.js';
import { findVagueTime, isSameName, plainName, unitIn } from './column-names.js';
import type { Column } from './error-columns.js';
import { DATA_BLOCK } from './gnuplot-rows.js';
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
    const toldRole = (['trial', 'database'] as const).find((option) => isNamedAs(option, name, told));
    const isTold = toldRole !== undefined || runNames.some((other) => isSameName(other, name));
    const role = toldRole ?? runRoleOf(name);
    const hasManyValues = new Set(examples).size > EXAMPLE_ROWS / MIN_REQUESTS;
    if (isNamedAs('ignore', name, told)) return { label: name, sql, namesSenders: true };
    if (hasManyValues && !isTold) return [];
    const changes = examples.filter((value, i) => i > 0 && value !== examples[i - 1]).length;
    const isSteady = role !== undefined || isVersion(name) || changes <= examples.length / MIN_REQUESTS;
    const mayNameRuns = isTold || (isSteady && told.columns.run?.name !== 'none');
    const mayBeOutcome = !role && !isTold && !rulesOutOutcome(name);
    const namesSenders = CLIENT.test(plainName(name));
    return { label: name, sql, role, isTold, mayNameRuns, mayBeOutcome, namesSenders };
  });
}

/** Whether `--columns` has a heading in an option such as `ignore=A+B`. */
export function isNamedAs(option: string, heading: string, { totalsColumns }: Told): boolean {
  return totalsColumns?.[option]?.name.split('+').some((name) => isSameName(name, heading)) ?? false;
}

/** Where a request went. It changes in a failover. */
export const PLACE =
  /(^|_)(node|host|hostname|server|leader|replica|member|peer|instance|pod|backend|upstream|endpoint|addr|address|ip|port|shard|partition|region|zone|dc|term)(_?(id|no|name|idx|index))?$/;
/** In which part of an experiment it was sent. */
export const PERIOD = /(^|_)(phase|stage|period|warm_?up)(_|$)/;
/** What it asked for, or which one it was. */
const SUBJECT =
  /(^|_)(id|i|n|no|start|end|seq|index|idx|key|value|final|op|operation|method|kind|type|command|label|name|query|table|url|uri|path|route|version|retry|retries|attempts?)$/;
const VERDICT = /status|state|result|outcome|reply|response|code|err|fail/;

/** Whether a heading says that its column has something other than how a request ended. */
function rulesOutOutcome(heading: string): boolean {
  const name = plainName(heading);
  if (name === DATA_BLOCK || unitIn(heading) || findVagueTime([heading]) === 0) return true;
  return !VERDICT.test(name) && [CLIENT, PLACE, PERIOD, SUBJECT].some((words) => words.test(name));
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
