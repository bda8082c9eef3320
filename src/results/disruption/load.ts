import { OK, REQUEST_OUTCOMES, type RequestArrays } from '../../dataset/request-arrays.js';
import { NumberedRows, spanOf } from '../core/digest.js';

/** The reads, or the writes, that were due in one second. Times are in s from the start of the load. */
export interface Cell {
  readonly second: number;
  readonly kind: string;
  offered: number;
  late: number;
  /** Among the late requests, those that were refused. */
  refused: number;
  /** When the first and the last late request were due. Missing if the requests are not stored. */
  firstS?: number;
  lastS?: number;
  /** When the first of the late requests failed, or ran out of time. */
  troubleS?: number;
  /** A request that was only just late waited in a queue. Those behind it were in time, and yet waited until this time. */
  queuedUntilS?: number;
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
  longestGapS(): number;
}

export function isInTime({ outcome, due, done }: RequestArrays, i: number, lateAfterS: number): boolean {
  return outcome[i] === OK && !(done[i]! - due[i]! > lateAfterS * 1e9);
}

export function cellsOf(requests: readonly RequestArrays[], durationS: number, lateAfterS: number): Cell[] {
  const cells = requests.flatMap((arrays) => {
    const { kind, length, outcome, due, done, cause, causes } = arrays;
    const rows = new NumberedRows((second): Cell => ({ second, kind, offered: 0, late: 0, refused: 0 }));
    for (let i = 0; i < length; i++) {
      const cell = rows.get(spanOf(due[i]!, 1e9));
      if (isInTime(arrays, i, lateAfterS)) {
        cell.offered++;
        continue;
      }
      const [dueS, doneS] = [due[i]! / 1e9, done[i]! / 1e9];
      const { reason, error_class } = causes[cause[i]!]!;
      // The writers of the 2022 benchmark meet each other's locks, and try again at once. Only its requests have an error class
      if (reason === 'busy' && error_class !== null) continue;
      // the end of the load came before this request could be late
      if (reason === 'run_ended' && dueS > durationS - lateAfterS) continue;
      cell.offered++;
      cell.late++;
      cell.firstS = Math.min(cell.firstS ?? dueS, dueS);
      cell.lastS = Math.max(cell.lastS ?? dueS, dueS);
      const troubleS = doneS < dueS + lateAfterS ? doneS : dueS + lateAfterS;
      cell.troubleS = Math.min(cell.troubleS ?? troubleS, troubleS);
      if (REQUEST_OUTCOMES[outcome[i]!] === 'fail') cell.refused++;
      if (outcome[i] !== OK) continue;
      if (doneS - dueS < 2 * lateAfterS)
        cell.queuedUntilS = Math.max(cell.queuedUntilS ?? 0, dueS + lateAfterS);
      rows.get(Math.floor(doneS));
    }
    return rows.all();
  });
  return cells.filter(({ second }) => second >= 0 && second < durationS).sort((a, b) => a.second - b.second);
}
