import { OK, REQUEST_OUTCOMES, type RequestArrays } from '../../dataset/request-arrays.js';
import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { FILLING_WORKLOAD, OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { NumberedRows, type RunRequests, spanOf } from '../core/digest.js';
import { gapsOf } from '../core/gaps.js';
import { withDroppedInKinds } from './dropped-requests.js';

/** The reads, or the writes, that were due in one second. Times are in s from the start of the load. */
export interface Cell {
  readonly second: number;
  readonly kind: string;
  offered: number;
  late: number;
  /** Among the late requests, those that were refused. */
  refused: number;
  /** Among the late requests, those that succeeded. */
  slow: number;
  /** The sum of the latencies of the requests in time. Missing if the requests are not stored. */
  waitNs?: number;
  /** Only for a tool's log whose requests are stored: when its first and its last request were due. */
  firstDueS?: number;
  lastDueS?: number;
  /** When its last response in time came. Other loads only note one that was in time because the threshold was raised. */
  awaitedS?: number;
  /** When the last of the late requests ended. */
  endedS?: number;
  /** When the first and the last late request were due. Missing if the requests are not stored. */
  firstS?: number;
  lastS?: number;
  /** When the first of the late requests failed, or ran out of time. */
  troubleS?: number;
  /** A request that was only just late waited in a queue. Those behind it were in time, and yet waited until this time. */
  queuedUntilS?: number;
}

/** A second in which requests are missing, because the load waited or had stopped. */
export interface Wait {
  readonly second: number;
  /** Undefined if all kinds are missing. */
  readonly kind: string | undefined;
  /** The share of the load that is missing. */
  readonly share: number;
  /** When a silence began, if that is known exactly. */
  readonly fromS?: number;
  /** When the answer came. Undefined if only the silence of the whole second is known. */
  readonly untilS?: number;
}

/** What the disruption of a run is told from. */
export interface Load {
  readonly durationS: number;
  readonly faultS: number | null;
  readonly liftS: number | null;
  /** A request is late if it has not succeeded this long after it was due. */
  readonly lateAfterS: number;
  readonly isOpen: boolean;
  /** Whether a tool made it, whose file has no rows for a time in which the tool had stopped. */
  readonly isOwn: boolean;
  /** Whether it only writes to fill the store. A later silence then hits no write. */
  readonly fillsStore?: boolean;
  readonly workers: number | null;
  /** By second. A second in which requests were only answered has a cell too. */
  readonly cells: readonly Cell[];
  /** Empty if they are not stored. */
  readonly requests: readonly RequestArrays[];
  /** The seconds of stalls that also recur before the fault. `cells` leaves out their late requests. */
  readonly routineSeconds?: ReadonlySet<number>;
  longestGapS(): number;
}

export function loadOf(run: RunRequests, workers: number | null): Load {
  const toS = (ns: number | null) => (ns === null ? null : ns / 1e9);
  const [durationS, lateAfterS] = [run.endNs / 1e9, run.lateAfterNs / 1e9];
  const kinds = withDroppedInKinds(run.kinds);
  return {
    durationS,
    faultS: toS(run.faultNs),
    liftS: toS(run.liftNs),
    lateAfterS,
    isOpen: run.arrivals === 'open',
    isOwn: run.workload === OWN_WORKLOAD,
    fillsStore: run.workload === FILLING_WORKLOAD,
    workers,
    cells: cellsOf({ ...run, kinds }, durationS, lateAfterS),
    requests: kinds,
    longestGapS: () => gapsOf(run).longestNs / 1e9,
  };
}

export function isInTime({ outcome, due, done }: RequestArrays, i: number, lateAfterS: number): boolean {
  return outcome[i] === OK && !(done[i]! - due[i]! > lateAfterS * 1e9);
}

/** Returns when a request ended, if it took longer than the default threshold. */
export function slowResponseS({ due, done }: RequestArrays, i: number): number | undefined {
  const doneNs = done[i] ?? Number.NaN;
  return doneNs - (due[i] ?? 0) > LATE_AFTER_S * 1e9 ? doneNs / 1e9 : undefined;
}

/** A tool that cancels its last requests records them as errors, which end with the load. */
const CANCELLED_WITHIN_S = 0.01;

function cellsOf({ kinds, workload }: RunRequests, durationS: number, lateAfterS: number): Cell[] {
  const isOwn = workload === OWN_WORKLOAD;
  const rowsByKind = new Map<string, NumberedRows<Cell>>();
  for (const arrays of kinds) {
    const { kind, length, outcome, due, done, cause, causes } = arrays;
    const rows =
      rowsByKind.get(kind) ??
      new NumberedRows((second): Cell => ({ second, kind, offered: 0, late: 0, refused: 0, slow: 0 }));
    rowsByKind.set(kind, rows);
    for (let i = 0; i < length; i++) {
      const cell = rows.get(spanOf(due[i]!, 1e9));
      const [dueS, doneS] = [due[i]! / 1e9, done[i]! / 1e9];
      if (isOwn) {
        cell.firstDueS = Math.min(cell.firstDueS ?? dueS, dueS);
        cell.lastDueS = Math.max(cell.lastDueS ?? dueS, dueS);
      }
      if (isInTime(arrays, i, lateAfterS)) {
        cell.offered++;
        cell.waitNs = (cell.waitNs ?? 0) + (done[i]! - due[i]!);
        const isAwaited = isOwn || slowResponseS(arrays, i) !== undefined;
        if (isAwaited && doneS > (cell.awaitedS ?? 0)) cell.awaitedS = doneS;
        continue;
      }
      const { reason, error_class } = causes[cause[i]!]!;
      // The writers of the 2022 benchmark meet each other's locks, and try again at once. Only its requests have an error class
      if (reason === 'busy' && error_class !== null) continue;
      const wasCancelled = isOwn && Math.abs(doneS - durationS) < CANCELLED_WITHIN_S;
      // the end of the load came before this request could be late
      if ((reason === 'run_ended' || wasCancelled) && dueS > durationS - lateAfterS) continue;
      cell.offered++;
      cell.late++;
      cell.firstS = Math.min(cell.firstS ?? dueS, dueS);
      cell.lastS = Math.max(cell.lastS ?? dueS, dueS);
      if (doneS > (cell.endedS ?? 0)) cell.endedS = doneS;
      const troubleS = doneS < dueS + lateAfterS ? doneS : dueS + lateAfterS;
      cell.troubleS = Math.min(cell.troubleS ?? troubleS, troubleS);
      if (REQUEST_OUTCOMES[outcome[i]!] === 'fail') cell.refused++;
      if (outcome[i] !== OK) continue;
      cell.slow++;
      if (doneS - dueS < 2 * lateAfterS)
        cell.queuedUntilS = Math.max(cell.queuedUntilS ?? 0, dueS + lateAfterS);
      rows.get(Math.floor(doneS));
    }
  }
  const cells = [...rowsByKind.values()].flatMap((rows) => rows.all());
  return cells.filter(({ second }) => second >= 0 && second < durationS).sort((a, b) => a.second - b.second);
}
