import { groupBy } from '../../common/group.js';
import { MIN_MISSING } from '../core/late-seconds.js';
import type { Before } from './before.js';
import { idleWorkers } from './idle-workers.js';
import type { Cell, Load, Wait } from './load.js';
import { MAX_LATE_SHARE, normalPauseS, tallyOf } from './rules.js';
import { silences } from './silences.js';

/** A closed loop also sends less by chance. Only so large a share of its requests counts as missing. */
const MIN_MISSING_SHARE = 1 / 3;

/** @param since the cells from the fault on */
export function waitsOf(load: Load, since: readonly Cell[], before: Before): Wait[] {
  const { fromSecond } = before;
  const slowRequests = load.cells.map(({ firstS = 0, endedS = 0, slow }) => ({
    fromS: firstS,
    toS: slow > 0 ? endedS : 0,
  }));
  const normalS = normalPauseS(slowRequests, load.faultS);
  const waiting = () =>
    load.workers ? waitingWorkers(load, fromSecond, normalS) : thinnedKinds(load, since, before, normalS);
  return [
    ...(load.isOpen ? [] : [...waiting(), ...stalledKinds(load, since, normalS), ...idleWorkers(load)]),
    ...(load.isOpen && !load.isOwn ? [] : silences(load, fromSecond)),
  ].filter(({ second }) => !load.routineSeconds?.has(second));
}

function secondsIn(from: number, to: number): number[] {
  return Array.from({ length: Math.max(0, Math.ceil(to) - from) }, (_, i) => from + i);
}

/** A worker of a closed loop sends nothing while it waits for a late answer, so it counts for its share of the workers. */
function waitingWorkers(
  { requests, workers, durationS, lateAfterS }: Load,
  fromSecond: number,
  normalS: number,
): Wait[] {
  if (!workers) return [];
  return requests.flatMap(({ kind, length, due, done }) => {
    const waiting = new Map<number, { count: number; untilS: number }>();
    for (let i = 0; i < length; i++) {
      if (!(done[i]! - due[i]! > Math.max(lateAfterS, normalS) * 1e9) || due[i]! < fromSecond * 1e9) continue;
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

/** If the workers are not known, those that wait show in the requests that are missing while a late one is under way. */
function thinnedKinds({ durationS }: Load, since: readonly Cell[], before: Before, normalS: number): Wait[] {
  const seconds = new Set(before.cells.map(({ second }) => second)).size;
  return [...groupBy(since, ({ kind }) => kind)].flatMap(([kind, cells]) => {
    const usual = tallyOf(before.cells.filter((cell) => cell.kind === kind)).offered / Math.max(1, seconds);
    let untilS = 0;
    return cells.flatMap(({ second, offered, endedS = 0 }): Wait[] => {
      const share = 1 - offered / usual;
      const isWaiting = second + 1 <= Math.min(untilS, durationS) && usual - offered >= MIN_MISSING;
      const wait = { second, kind, share, untilS };
      if (endedS - second > normalS) untilS = Math.max(untilS, endedS);
      return isWaiting && share >= MIN_MISSING_SHARE ? [wait] : [];
    });
  });
}

/** A closed loop has sent nothing of a kind since a late request. At its end, a refused request does not count: the load may be done with that kind. */
function stalledKinds({ durationS }: Load, since: readonly Cell[], normalS: number): Wait[] {
  return [...groupBy(since, ({ kind }) => kind)].flatMap(([kind, cells]) =>
    cells.flatMap(({ second, offered, late, refused, firstS, endedS = 0 }, i) => {
      const next = cells[i + 1];
      const isStalled = next ? late > 0 && (firstS === undefined || late === offered) : late > refused;
      // even if other requests of its second were in time, the kind is stalled for as long as the late one waits
      const toS = Math.min(next?.second ?? Math.floor(durationS), isStalled ? Infinity : Math.floor(endedS));
      if (toS - second <= normalS) return [];
      return secondsIn(second + 1, toS).map((one) => ({ second: one, kind, share: 1 }));
    }),
  );
}
