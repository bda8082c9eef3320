import { groupBy } from '../../common/group.js';
import { BACK_FOR_S } from '../../vocabulary/recovery.js';
import { NumberedRows, spanOf } from '../core/digest.js';
import { isInTime, type Load, slowResponseS, type Wait } from './load.js';
import { HEALTHY, MAX_LATE_SHARE, normalPauseS, type Pause, pausesBetween } from './rules.js';

interface Worker {
  readonly kinds: Set<string>;
  /** The seconds in which one of its requests was due that was in time, and those in which one was late. */
  readonly served: Set<number>;
  readonly late: Set<number>;
  /** The seconds through which it waited for a slow response that was still in time. */
  readonly awaiting: Set<number>;
}

/**
 * A tool writes no rows for a worker that hangs for good, or backs off. So a worker that was served regularly before the fault is
 * missing from the fault, or from a late request, until it is served again, unless a new worker takes its place.
 */
export function idleWorkers(load: Load): Wait[] {
  if (!load.isOwn || load.faultS === null) return [];
  const faultSecond = Math.floor(load.faultS);
  const workers = workersOf(load);
  const normalS = normalPauseS(
    workers.flatMap(({ served }) => pausesBetween(served)),
    load.faultS,
  );
  const endSecond = Math.floor(load.durationS);
  const longPausesOf = (worker: Worker) =>
    pausesBetween([-Infinity, ...worker.served, endSecond]).filter(
      (pause) => idleLengthS(worker, pause) > normalS,
    );
  const isRecent = ({ fromS, toS }: Pause) =>
    fromS + normalS < faultSecond - 1 && toS > faultSecond - 1 - HEALTHY.seconds;
  const steady = workers.filter((worker) => !longPausesOf(worker).some(isRecent));
  const added = workers.filter(({ served }) => [...served].every((second) => second >= faultSecond));
  const idle = steady.flatMap((worker) =>
    longPausesOf(worker).flatMap((pause) => idleSeconds(worker, pause, faultSecond)),
  );
  return [...groupBy(idle, ({ second }) => second)].flatMap(([second, all]) => {
    const missing = all.length - added.filter(({ served }) => served.has(second)).length;
    const kinds = new Set(all.flatMap(({ kinds }) => [...kinds]));
    const [kind] = kinds.size === 1 ? kinds : [];
    const share = missing / steady.length;
    return share > MAX_LATE_SHARE ? { second, kind, share } : [];
  });
}

function workersOf({ requests, lateAfterS }: Load): Worker[] {
  const workers = new NumberedRows(
    (): Worker => ({ kinds: new Set(), served: new Set(), late: new Set(), awaiting: new Set() }),
  );
  for (const arrays of requests)
    for (let i = 0; i < arrays.length; i++) {
      const client = arrays.client[i]!;
      if (client < 0) continue;
      const { kinds, served, late, awaiting } = workers.get(client);
      kinds.add(arrays.kind);
      const dueSecond = spanOf(arrays.due[i]!, 1e9);
      if (!isInTime(arrays, i, lateAfterS)) {
        late.add(dueSecond);
        continue;
      }
      served.add(dueSecond);
      const awaitedS = slowResponseS(arrays, i) ?? -Infinity;
      for (let second = dueSecond + 1; second <= awaitedS; second++) awaiting.add(second);
    }
  return workers.all();
}

function idleLengthS({ awaiting }: Worker, { fromS, toS }: Pause): number {
  let firstIdle = fromS;
  while (awaiting.has(firstIdle)) firstIdle++;
  return toS - firstIdle;
}

/** A worker that stops long after the fault, and without a late request, has only finished. */
function idleSeconds({ kinds, late }: Worker, { fromS, toS }: Pause, faultSecond: number) {
  const seconds: { second: number; kinds: ReadonlySet<string> }[] = [];
  let isHit = false;
  for (let second = Math.max(fromS, faultSecond); second < toS; second++) {
    isHit ||= second <= faultSecond + BACK_FOR_S || late.has(second - 1) || late.has(second);
    if (isHit) seconds.push({ second, kinds });
  }
  return seconds;
}
