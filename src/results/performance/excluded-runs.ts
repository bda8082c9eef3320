// The runs that were attempted, but have no row in `performance`.

import type { Row } from '../../dataset/schema.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { isSystemFailure, operationFailure } from '../../vocabulary/failures.js';
import { FILLING_WORKLOAD, SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { cached } from '../core/query.js';
import { isComparable, isOwnLoad, NOT_CALIBRATION } from '../core/run-filters.js';
import { configurationKey } from '../derived/configurations.js';
import { type MeasuredConfiguration, measuredConfigurations } from '../derived/counted-runs.js';
import { KINDS, type Kind } from '../derived/find-service-levels.js';
import { queryTrials, type Trial } from '../derived/trials.js';
import { measuredByRun } from './measured.js';

/** The system under test failed, the toolkit failed, or nothing showed that the fault took effect. */
export type ExclusionCause = 'system' | 'toolkit' | 'unconfirmed';

/** One operation type of a run. */
export interface ExcludedRun {
  run: Trial;
  kind: Kind;
  cause: ExclusionCause;
  reason: string | null;
}

type Status = Pick<
  Row<'runs'>,
  'run_id' | 'status' | 'status_reason' | 'failure' | 'repeated' | 'client_version'
>;

export const excludedRuns = cached(async (data): Promise<ExcludedRun[]> => {
  const statuses = await data.query<Status>(
    'SELECT run_id, status, status_reason, failure, repeated, client_version FROM runs',
  );
  const statusByRun = new Map(statuses.map((status) => [status.run_id, status]));
  const configurations = await measuredConfigurations(data);
  const included = new Set(configurations.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const attempted = await queryTrials(data, NOT_CALIBRATION);
  const measured = await measuredByRun(data);
  const measuredKinds = ({ run_id }: Trial) => (measured.get(run_id) ?? []).map(({ kind }) => kind);

  const kindsByConfiguration = new Map<string, Kind[]>();
  const plannedKindsOf = (run: Trial): Kind[] => {
    const key = [run.session_id, namedKind(run), configurationKey(run)].join('\n');
    const kinds = kindsByConfiguration.get(key) ?? plannedKinds(run, attempted, measuredKinds);
    kindsByConfiguration.set(key, kinds);
    return kinds;
  };

  return attempted.flatMap((stored): ExcludedRun | ExcludedRun[] => {
    const status = statusByRun.get(stored.run_id);
    if (!status) return [];
    const reason = status.status_reason;
    const failedKind = KINDS.find((kind) => reason === operationFailure(kind));
    if (failedKind) return { run: stored, kind: failedKind, cause: 'system', reason };
    if (included.has(stored.run_id)) return [];
    const cause = causeOf(stored, status);
    // a retry makes up for a failure of the toolkit, but must not hide one of the system
    if (status.repeated && cause !== 'system') return [];
    const isCutSummary = stored.source === 'imported' && cause === 'system' && status.client_version;
    const run = isCutSummary ? withLoadOfPeers(stored, configurations) : withRelativeLimit(stored);
    const kinds = cause === 'unconfirmed' ? measuredKinds(run) : plannedKindsOf(run);
    return kinds.map((kind) => ({ run, kind, cause, reason }));
  });
});

function causeOf(run: Trial, { status, failure }: Status): ExclusionCause {
  if (status === 'complete') return 'unconfirmed';
  return status === 'failed' && isSystemFailure({ ...run, failure }) ? 'system' : 'toolkit';
}

/** A failed run of a study has no slices. Only its name has its relative limit and its operation type: `memory-leader-50pct-writes-w09-t1`. */
function withRelativeLimit(run: Trial): Trial {
  const [, percent] = /-([\d.]+)pct-(?:\w+-)?w\d/.exec(run.run_id) ?? [];
  if (run.workload !== SLICED_WORKLOAD || !percent) return run;
  return { ...run, severity_share: run.severity_share ?? Number(percent) / 100 };
}

function namedKind({ run_id, workload }: Trial): Kind | undefined {
  return workload === SLICED_WORKLOAD ? KINDS.find((kind) => run_id.includes(`-${kind}s-w`)) : undefined;
}

/** The summary of a load tool that died may lack its options. It joins the other runs of its scenario, if these have only one load. */
function withLoadOfPeers(run: Trial, configurations: readonly MeasuredConfiguration[]): Trial {
  const candidates = configurations.flatMap((configuration) => {
    const candidate = {
      ...run,
      workers: run.workers ?? configuration.workers,
      arrivals: run.arrivals ?? configuration.arrivals,
      client_settings: run.client_settings ?? configuration.client_settings,
    };
    return configurationKey(candidate) === configurationKey(configuration) ? candidate : [];
  });
  const [only, second] = candidates;
  return only && !second ? only : run;
}

/** The operation types that a failed run would have measured: those of the most similar runs that have any. */
function plannedKinds(
  run: Trial,
  attempted: readonly Trial[],
  measuredKinds: (peer: Trial) => Kind[],
): Kind[] {
  const named = namedKind(run);
  if (named) return [named];
  const ofSession = attempted.filter((peer) => peer.session_id === run.session_id && !namedKind(peer));
  const ofWorkload = ofSession.filter((peer) => peer.workload === run.workload);
  const ofLoad = ofWorkload.filter((peer) => isComparable(peer, run));
  const key = configurationKey(run);
  const ofConfiguration = ofLoad.filter((peer) => peer.fault === run.fault && configurationKey(peer) === key);
  for (const peers of [ofConfiguration, ofLoad, ofWorkload]) {
    const kinds = new Set(peers.flatMap(measuredKinds));
    if (kinds.size > 0) return [...kinds];
  }
  if (isOwnLoad(run)) return [ANY_REQUEST];
  return run.workload === FILLING_WORKLOAD || run.workload === SLICED_WORKLOAD ? ['read'] : ['read', 'write'];
}

export function countExcluded(
  { excluded }: { excluded: readonly ExcludedRun[] },
  cause: ExclusionCause,
): number {
  return excluded.filter((run) => run.cause === cause).length;
}
