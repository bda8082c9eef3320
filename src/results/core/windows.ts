import { hasLag, OK, REQUEST_OUTCOMES, type RequestArrays } from '../../dataset/request-arrays.js';
import { PERCENTILE_FACTS, PERCENTILES, stemOf } from '../../vocabulary/percentiles.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { NumberedRows, type RunRequests } from './digest.js';
import { ExactSum } from './exact-sum.js';
import { percentilesOf } from './percentiles.js';

export interface PlannedWindow {
  readonly from_s: number;
  readonly to_s: number;
  /** Null if the window is that of a fault whose time is not known. */
  readonly startNs: number | null;
  readonly lengthNs: number;
  /** Null unless the window is that of the run's own fault. */
  readonly faultEndNs: number | null;
}

interface Bounds {
  readonly fromNs: number;
  readonly toNs: number;
}

/** Shorter windows have too few requests to compute a rate. A window planned as 1 s is accepted even if clients start a little late. */
const MIN_WINDOW_NS = 900_000_000;

const FRACTIONS = Object.values(PERCENTILE_FACTS).map(({ fraction }) => fraction);

/** Stands for the latency of a request that did not succeed, so that such requests sort last. */
const NEVER = Number.MAX_SAFE_INTEGER;

/** Returns the rows of the result `service_levels` for a run. */
export function measureWindows(run: RunRequests, windows: readonly PlannedWindow[]): object[] {
  const earliestNs = run.arrivals === 'open' || run.workload === OWN_WORKLOAD ? 0 : whenAllRead(run);
  if (earliestNs === null) return [];
  return windows.flatMap(({ from_s, to_s, startNs, lengthNs, faultEndNs }) => {
    const fromNs = Math.max(startNs ?? 0, earliestNs);
    const plannedToNs = startNs === null ? run.endNs : Math.min(startNs + lengthNs, run.endNs);
    const toNs = Math.min(plannedToNs, faultEndNs ?? Infinity);
    if (plannedToNs - fromNs < MIN_WINDOW_NS || toNs <= fromNs) return [];
    // version 1 always took the planned length
    const definition = toNs < plannedToNs ? 2 : 1;
    const bounds = { fromNs, toNs };
    return run.kinds.map((requests) => {
      const sinceDue = latencyMs(run, requests, bounds, requests.due);
      const sinceSent =
        run.arrivals === null
          ? []
          : hasLag(requests)
            ? latencyMs(run, requests, bounds, requests.sent)
            : sinceDue;
      const window = { from_s, to_s, kind: requests.kind, seconds: (toNs - fromNs) / 1e9, definition };
      return {
        ...window,
        ...countRequests(requests, bounds),
        ...percentileColumns('due', sinceDue),
        ...percentileColumns('sent', sinceSent),
      };
    });
  });
}

function percentileColumns(start: 'due' | 'sent', values: readonly (number | null)[]): object {
  return Object.fromEntries(PERCENTILES.map((name, i) => [`${stemOf(name)}_${start}_ms`, values[i]]));
}

/** Returns when every worker had begun to read; 0 if none reads, and null if only some do. */
function whenAllRead({ kinds }: RunRequests): number | null {
  const workers = new NumberedRows(() => ({ firstReadNs: Infinity }));
  for (const { kind, length, client, due } of kinds) {
    for (let i = 0; i < length; i++) {
      const worker = workers.get(client[i]!);
      if (kind === 'read' && due[i]! < worker.firstReadNs) worker.firstReadNs = due[i]!;
    }
  }
  if (!kinds.some(({ kind }) => kind === 'read')) return 0;
  const lastNs = workers.all().reduce((latest, { firstReadNs }) => Math.max(latest, firstReadNs), 0);
  return lastNs === Infinity ? null : lastNs;
}

function countRequests({ length, outcome, due, done }: RequestArrays, { fromNs, toNs }: Bounds) {
  const counts = { offered: 0, ok: 0, fail: 0, unknown: 0, dropped: 0, within_100ms: 0, within_1s: 0 };
  const served = new ExactSum();
  for (let i = 0; i < length; i++) {
    if (due[i]! >= toNs) continue;
    const waitNs = done[i]! - due[i]!;
    if (outcome[i] === OK && done[i]! >= fromNs && done[i]! < toNs) served.add(waitNs);
    if (due[i]! < fromNs) continue;
    counts.offered++;
    if (outcome[i] !== OK) {
      counts[REQUEST_OUTCOMES[outcome[i]!]!]++;
      continue;
    }
    counts.ok++;
    if (waitNs <= 1e8) counts.within_100ms++;
    if (waitNs <= 1e9) counts.within_1s++;
  }
  const meanNs = served.mean();
  return { ...counts, served: served.count, mean_ms: meanNs === null ? null : meanNs / 1e6 };
}

/** Returns the percentiles of the time from `since`. Requests that did not succeed count as the slowest. */
function latencyMs(
  { arrivals, scratch }: RunRequests,
  { length, outcome, due, done }: RequestArrays,
  { fromNs, toNs }: Bounds,
  since: Float64Array,
): (number | null)[] {
  const isOpen = arrivals === 'open';
  let count = 0;
  for (let i = 0; i < length; i++) {
    const isInside = due[i]! < toNs && (due[i]! >= fromNs || (!isOpen && done[i]! >= fromNs));
    if (!isInside || Number.isNaN(since[i])) continue;
    const waitNs = outcome[i] === OK ? done[i]! - since[i]! : NEVER;
    if (!Number.isNaN(waitNs)) scratch[count++] = waitNs;
  }
  return percentilesOf(scratch.subarray(0, count), FRACTIONS).map((ns) =>
    ns === null || ns === NEVER ? null : ns / 1e6,
  );
}
