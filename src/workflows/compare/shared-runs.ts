// Recognizes the runs that both sides contain. An ID alone does not tell: `merge` adds prefixes, and other runs may have the same ID.

import { groupBy } from '../../common/group.js';
import type { Origin } from '../../results/core/origins.js';
import { configurationKey } from '../../results/derived/configurations.js';
import { latenciesOf } from '../../results/performance/latency-measures.js';
import type { ComparedRun } from './compared-runs.js';

interface Runs {
  runs: readonly ComparedRun[];
  origins: readonly Origin[];
}

/** The IDs of the runs that one side does not get to count. */
export interface SharedRuns {
  side: 'A' | 'B';
  ids: ReadonlySet<string>;
}

type Identity = Origin & { values: string };

/** With fewer different results, two tables may begin alike by chance. */
const MIN_DISTINCT_ROWS = 3;
/** Only values that every release stores alike, because one side may have been upgraded. */
const RUN_VALUES = ['served', 'median_ms'] as const;
const ROW_VALUES = ['served', ...latenciesOf(''), 'failed_fraction', 'disruption_s', 'failover_s'] as const;

/** Shared runs count for A, the reference. They count for B if it has no others, and A has enough others in each configuration. */
export function findSharedRuns(a: Runs, b: Runs): SharedRuns {
  const [ofA, ofB] = [identitiesOf(a), identitiesOf(b)];
  const inB = idsAlsoIn(ofB, ofA, isContinued(a, b) ? rowKey : sourceKey);
  if (b.runs.some(({ run_id, failure }) => !failure && !inB.has(run_id))) return { side: 'B', ids: inB };
  const inA = idsAlsoIn(ofA, ofB, sourceKey);
  const canSpare = [...groupBy(a.runs, settingKey).values()].every((runs) => {
    const own = runs.filter(({ run_id }) => !inA.has(run_id));
    return own.length === runs.length || own.length >= 2;
  });
  return canSpare ? { side: 'A', ids: inA } : { side: 'B', ids: inB };
}

const settingKey = ({ configuration }: ComparedRun): string =>
  configurationKey({ ...configuration, campaign: '' });
const sourceKey = ({ source, cpus, row, values }: Identity): string | null =>
  source ? [source, cpus, row, values].join('\n') : null;
const rowKey = ({ row, values }: Identity): string | null => row && [row, values].join('\n');

function idsAlsoIn(own: readonly Identity[], others: readonly Identity[], keyOf: typeof rowKey): Set<string> {
  const keys = new Set(others.flatMap((identity) => keyOf(identity) ?? []));
  return new Set(own.filter((identity) => keys.has(keyOf(identity) ?? '')).map(({ run_id }) => run_id));
}

/** Whether B is A's table with further trials appended, which changed its checksum. */
function isContinued(a: Runs, b: Runs): boolean {
  const ofA = identitiesOf(a);
  if (new Set(ofA.map(({ values }) => values)).size < MIN_DISTINCT_ROWS) return false;
  if (idsAlsoIn(ofA, identitiesOf(b), rowKey).size < ofA.length) return false;
  const keysOfA = new Set(a.runs.map(settingKey));
  return b.runs.filter((run) => keysOfA.has(settingKey(run))).length > a.runs.length;
}

/** One file can be read in several ways, so a run is the same only if its results are too. */
function identitiesOf({ runs, origins }: Runs): Identity[] {
  const byId = groupBy(runs, ({ run_id }) => run_id);
  return origins.flatMap((origin) => {
    const kinds = byId.get(origin.run_id)?.map((run) => valuesOf(run, origin));
    return kinds ? { ...origin, values: kinds.sort().join('\n') } : [];
  });
}

function valuesOf(run: ComparedRun, { row }: Origin): string {
  const measures = row ? ROW_VALUES : RUN_VALUES;
  return [run.kind, run.failure, ...measures.map((measure) => run[measure]?.toPrecision(6))].join();
}
