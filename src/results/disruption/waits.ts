import { groupBy } from '../../common/group.js';
import { MIN_MISSING } from '../core/late-seconds.js';
import type { Cell, Load } from './load.js';
import { MAX_LATE_SHARE, tallyOf } from './rules.js';

/** A second in which requests are missing, because the load waited or had stopped. */
export interface Wait {
  readonly second: number;
  /** Undefined if all kinds are missing. */
  readonly kind: string | undefined;
  /** The share of the load that is missing. */
  readonly share: number;
  /** When the answer came. Undefined if only the silence of the whole second is known. */
  readonly untilS?: number;
}

/** @param since the cells from `fromSecond` on */
export function waitsOf(load: Load, since: readonly Cell[], fromSecond: number): Wait[] {
  return [
    ...(load.isOpen ? [] : [...waitingWorkers(load, fromSecond), ...stalledKinds(load, since)]),
    ...(load.isOpen && !load.isOwn ? [] : silences(load, fromSecond)),
  ];
}

function secondsIn(from: number, to: number): number[] {
  return Array.from({ length: Math.max(0, Math.ceil(to) - from) }, (_, i) => from + i);
}

/** A worker of a closed loop sends nothing while it waits for a late answer, so it counts for its share of the workers. */
function waitingWorkers({ requests, workers, durationS, lateAfterS }: Load, fromSecond: number): Wait[] {
  if (!workers) return [];
  return requests.flatMap(({ kind, length, due, done }) => {
    const waiting = new Map<number, { count: number; untilS: number }>();
    for (let i = 0; i < length; i++) {
      if (!(done[i]! - due[i]! > lateAfterS * 1e9) || due[i]! < fromSecond * 1e9) continue;
      const doneS = done[i]! / 1e9;
      for (const second of secondsIn(Math.floor(due[i]! / 1e9), Math.min(doneS, durationS))) {
        const { count, untilS } = waiting.get(second) ?? { count: 0, untilS: 0 };
        waiting.set(second, { count: count + 1, untilS: Math.max(untilS, doneS) });
      }
    }
    return [...waiting]
      .map(([second, { count, untilS }]) => ({ second, kind, share: Math.min(1, count / workers), untilS }))
      .filter(({ share }) => share > MAX_LATE_SHARE);
  });
}

/** A closed loop has sent nothing of a kind since a late request. At its end, a refused request does not count: the load may be done with that kind. */
function stalledKinds({ durationS }: Load, since: readonly Cell[]): Wait[] {
  return [...groupBy(since, ({ kind }) => kind)].flatMap(([kind, cells]) =>
    cells.flatMap(({ second, offered, late, refused, firstS }, i) => {
      const next = cells[i + 1];
      const isStalled = next ? late > 0 && (firstS === undefined || late === offered) : late > refused;
      const silent = isStalled ? secondsIn(second + 1, next?.second ?? durationS) : [];
      return silent.map((one) => ({ second: one, kind, share: 1 }));
    }),
  );
}

/** No request was due for so long that the load must have stopped, as pgbench does when it loses its connection. */
function silences({ cells, durationS, faultS }: Load, fromSecond: number): Wait[] {
  const busy = [...new Set(cells.filter(({ offered }) => offered > 0).map(({ second }) => second))];
  const perS = tallyOf(cells).offered / ((busy.at(-1) ?? 0) + 1);
  // a load that is still connecting when the fault comes has no row before its silence
  const marks = faultS === null ? busy : [-1, ...busy];
  return marks.flatMap((second, i) => {
    const next = marks[i + 1] ?? Math.floor(durationS);
    if (next - second - 1 < Math.max(1, MIN_MISSING / perS)) return [];
    return secondsIn(Math.max(second + 1, fromSecond), next).map((one) => ({
      second: one,
      kind: undefined,
      share: 1,
    }));
  });
}
