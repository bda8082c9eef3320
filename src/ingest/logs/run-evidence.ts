// Decides whether a column of a log names runs. docs/reference/import.md states the rule.

import { findName } from '../../common/read-table.js';
import { DATABASES } from '../../vocabulary/databases.js';
import { roleNamed } from '../totals/fault-words.js';
import { kindNamed } from '../totals/run.js';
import { plainName } from './column-names.js';
import { MIN_UNIX_NS } from './dates.js';
import { DATA_BLOCK } from './gnuplot-rows.js';
import type { OtherColumn } from './layout.js';
import { CLIENT, CONFIGURATION, isVersion, MIN_REQUESTS, PERIOD, PLACE } from './other-columns.js';
import { neighboursAmong, type RowGroup } from './row-groups.js';

/** `label` describes runs that other columns separate. `ambiguous` stops the import. */
export type Verdict = 'runs' | 'label' | 'ambiguous' | 'unrelated';

const MIN_PAUSE_S = 1;

/** In a log, these may also count requests, retries or elections. */
const COUNTER = /^(id|iter|iteration|round|attempt)$/;

/** @param groups by the columns that are known to name runs, and then by this one */
export function verdictOn(column: OtherColumn, groups: readonly RowGroup[]): Verdict {
  const evidence = evidenceIn(groups);
  const { values, isSorted, restarts } = evidence;
  if (values.length < 2) return 'unrelated';
  if (!evidence.splits) return column.role ? 'label' : 'unrelated';
  if (!evidence.areLarge) return 'unrelated';
  if (namesRuns(column, evidence)) return 'runs';
  const name = plainName(column.label);
  if (CLIENT.test(name) || (!column.role && values.every(kindNamed))) return 'unrelated';
  if (restarts && evidence.shareSenders && (isSorted || mayBeInterleaved(column, evidence)))
    return 'ambiguous';
  return mayNameRuns(column, evidence) ? 'ambiguous' : 'unrelated';
}

/** Sorting a log by time mixes the rows of its runs. */
function mayBeInterleaved({ role, label }: OtherColumn, { areAlike, values }: Evidence): boolean {
  const describesRuns = /^(trial|workers|fault|parameter)$/.test(role ?? '') || isVersion(label);
  return describesRuns && areAlike && !values.every(kindNamed);
}

function mayNameRuns({ role, label }: OtherColumn, evidence: Evidence): boolean {
  const { values, isSorted, restarts, pauses } = evidence;
  const name = plainName(label);
  // a pause at which the node, the phase or the fault changes is an outage
  if (PLACE.test(name) || PERIOD.test(name) || role === 'fault' || (role === 'database' && areNodes(values)))
    return false;
  if (role === 'database' || role === 'attack' || name === DATA_BLOCK) return true;
  if (isSorted) return restarts || pauses;
  return restarts && CONFIGURATION.test(name);
}

function namesRuns({ role, label }: OtherColumn, evidence: Evidence): boolean {
  const { restarts, isSorted, overlap, areFew } = evidence;
  const name = plainName(label);
  // attacks at the same time are one mixed load
  if (role === 'attack') return !overlap;
  if (role === 'trial')
    return COUNTER.test(name) ? name !== 'id' && restarts && isSorted : (restarts && isSorted) || areFew;
  if (role === 'workers' || role === 'fault') return restarts && isSorted;
  return role === 'database' && namesSystems(name, evidence);
}

function areNodes(values: readonly string[]): boolean {
  const stems = new Set(values.map((value) => value.replace(/[\d.]+|[-_ ]\w$/g, '')));
  return values.some(roleNamed) || stems.size === 1;
}

function namesSystems(name: string, { values, restarts, isSorted }: Evidence): boolean {
  // the node that responds changes in a failover, and one run may use several schemas or protocols
  if (areNodes(values)) return restarts && isSorted;
  const isKnown =
    /^(system|sut|dbms)$/.test(name) || values.some((value) => findName(Object.keys(DATABASES), value));
  return isKnown || (isSorted && restarts);
}

type Evidence = ReturnType<typeof evidenceIn>;

function evidenceIn(groups: readonly RowGroup[]) {
  const pairs = neighboursAmong(groups);
  const values = [...new Set(groups.map((group) => group.values.at(-1) ?? ''))];
  const holdsForMost = (test: (group: RowGroup) => boolean) =>
    groups.filter(test).length >= groups.length / 2;
  const spanOf = ({ firstS, lastS }: RowGroup) => lastS - firstS;
  const overlapping = pairs.filter(
    ([a, b]) =>
      Math.min(a.lastS, b.lastS) - Math.max(a.firstS, b.firstS) > Math.min(spanOf(a), spanOf(b)) / 2,
  );
  return {
    values: values.filter(Boolean).length > 1 ? values.filter(Boolean) : values,
    splits: pairs.length > 0,
    areLarge: holdsForMost(({ requests, senders }) => requests >= MIN_REQUESTS && requests > senders.length),
    areFew: holdsForMost(({ requests }) => requests >= values.length),
    /** Retries are much fewer than first attempts, whereas runs have a similar size. */
    areAlike: pairs.some(([a, b]) => Math.min(a.requests, b.requests) > Math.max(a.requests, b.requests) / 2),
    /** Whether the rows of each value stand together. */
    isSorted: pairs.every(([a, b]) => a.lastRow < b.firstRow),
    overlap: overlapping.length > 0,
    /** Equal Unix times are the same moment, and no restart. */
    restarts: overlapping.some(([a]) => a.firstS * 1e9 < MIN_UNIX_NS),
    shareSenders: overlapping.some(
      ([a, b]) => new Set([...a.senders, ...b.senders]).size < a.senders.length + b.senders.length,
    ),
    pauses: pairs.some(([a, b]) => b.firstS - a.lastS > Math.max(MIN_PAUSE_S, (2 * spanOf(a)) / a.requests)),
  };
}
