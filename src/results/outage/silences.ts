import { groupBy } from '../../common/group.js';
import type { Cell, Load, Wait } from './load.js';
import { type Pause, tallyOf } from './rules.js';
import { rateOf, type Step, usualPauseS, usualSteps } from './usual-service.js';

/** A shorter pause may be the load generator's own. `check` calls it inconclusive. */
const MIN_SILENCE_S = 1;
/** Where only its second is known, a request may have come this late in it. */
const END_OF_SECOND = 0.999;

/** The load sent nothing for longer than it ever does, as when a probe blocks, or pgbench loses its connection. */
export function silences(load: Load, fromSecond: number): Wait[] {
  const seconds = [...groupBy(load.cells, ({ second }) => second).values()]
    .filter((cells) => tallyOf(cells).offered > 0)
    .map(activityOf);
  const steps = seconds.map(
    ({ toS, count }, i): Step => ({ fromS: seconds[i - 1]?.toS ?? Math.min(0, toS - 1), toS, count }),
  );
  const isExact = load.cells.some(({ firstDueS }) => firstDueS !== undefined);
  const spacingS = isExact ? 1 / rateOf(usualSteps(steps.slice(1), load.faultS)) : 0;
  const pauses = pausesOf(seconds, load).filter(({ fromS, toS }) => toS - fromS > MIN_SILENCE_S / 2);
  const recurring = pauses.filter(({ fromS }) => fromS > 0);
  const limitS = Math.max(spacingS + MIN_SILENCE_S, usualPauseS(steps, recurring, load.faultS));
  return pauses
    .filter(({ fromS, toS }) => toS - fromS > limitS)
    .flatMap(({ lastDueS: fromS, toS }) => {
      const first = Math.max(isExact ? Math.floor(fromS) : Math.ceil(fromS), fromSecond);
      const times = isExact ? { fromS: Math.max(fromS, first), untilS: toS } : {};
      const length = Math.max(0, Math.ceil(toS) - first);
      return Array.from({ length }, (_, i) => ({ second: first + i, kind: undefined, share: 1, ...times }));
    });
}

/** From the first request of a second to its last. */
interface Activity extends Step {
  /** When the last of its responses in time came. */
  readonly awaitedS: number;
}

function activityOf(cells: readonly Cell[]): Activity {
  return {
    fromS: Math.min(...cells.map(({ second, firstDueS = second }) => firstDueS)),
    toS: Math.max(...cells.map(({ second, lastDueS = second + END_OF_SECOND }) => lastDueS)),
    awaitedS: Math.max(...cells.map(({ awaitedS = 0 }) => awaitedS)),
    count: tallyOf(cells).offered,
  };
}

interface Silence extends Pause {
  /** An outage counts from here, so that a slow last response does not shorten it. */
  readonly lastDueS: number;
}

/** A load that waits for a response in time has not stopped. An open loop waits only at its end. */
function pausesOf(seconds: readonly Activity[], { durationS, faultS, isOpen, isOwn }: Load): Silence[] {
  let awaitedS = 0;
  const pauses = seconds.map((second, i) => {
    const next = seconds[i + 1];
    awaitedS = Math.max(awaitedS, second.awaitedS);
    const fromS = isOpen && next ? second.toS : Math.max(second.toS, awaitedS);
    return { lastDueS: second.toS, fromS, toS: next?.fromS ?? Math.floor(durationS) };
  });
  // a load that is still connecting when the fault comes has no row before its silence
  const firstS = seconds[0]?.fromS ?? 0;
  if (faultS === null || firstS <= faultS) return pauses;
  return [{ lastDueS: isOwn ? faultS : 0, fromS: 0, toS: firstS }, ...pauses];
}
