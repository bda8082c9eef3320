import { groupBy } from '../../common/group.js';
import type { Cell, Load } from './load.js';
import { HEALTHY, NONE, shareOf, type Tally, tallyOf } from './rules.js';
import { steadyEnd, withoutBurst } from './steady.js';

/** So many requests are needed to call a second good, or lost. */
const MIN_REQUESTS = 5;
/** A fault that was planned for a whole second may come this much before it. */
const EARLY_S = 0.1;

/** What a run shows of the time before its fault. */
export interface Before {
  /** The first second that counts with the fault. */
  readonly fromSecond: number;
  /** Null if there is no second before the fault. */
  readonly isHealthy: boolean | null;
  /** Whether most requests of every kind failed. */
  readonly wasDown: boolean;
  /** The baseline: the last time before the fault in which the share of late requests was steady. */
  readonly cells: readonly Cell[];
  /** The requests of a kind that show how many are late without the fault. */
  usual(kind: string): Tally;
  /** Requests that mostly failed even before the fault, such as the writes of the 2022 benchmark, tell nothing of it. */
  tells(kind: string): boolean;
}

export function beforeFault({ cells, faultS, lateAfterS }: Load): Before {
  // A request that was due just before the fault can be hit by it, and a stated fault may have come a little earlier. So the second before
  // that of the fault counts with it, unless it is the only one. It also counts as one before the fault if it is good
  const faultSecond = Math.floor(faultS ?? 0);
  const fromSecond = Math.max(faultSecond - Math.ceil(lateAfterS), Math.min(faultSecond, 1), 0);
  const earlier = cells.filter(({ second, offered }) => offered > 0 && second + 1 <= (faultS ?? 0) + EARLY_S);
  const seconds = [...groupBy(earlier, ({ second }) => second)]
    .filter(([second, all]) => second < fromSecond || shareOf(tallyOf(all)) <= HEALTHY.maxLateShare)
    .map(([, all]) => all);
  const byKind = (some: readonly (readonly Cell[])[]) => groupBy(some.flat(), ({ kind }) => kind);
  const isOrdinary = (second: Cell[]) => !isLost(tallyOf(second)) && !isCaught(second, faultS ?? 0);
  const baseline = steadyEnd(withoutBurst(seconds.filter(isOrdinary).flat()), HEALTHY.seconds);
  const [all, ordinary] = [byKind(seconds), byKind([baseline])];
  const usual = new Map([...all].map(([kind, ofKind]) => [kind, tallyOf(ordinary.get(kind) ?? ofKind)]));
  const tells = (kind: string) => shareOf(usual.get(kind) ?? NONE) <= 0.5;
  const recent = seconds.slice(-HEALTHY.seconds);
  // slow first requests are no sickness if a good second follows them
  const endsWell = (kind: string) =>
    recent.at(-1)!.some((cell) => cell.kind === kind && cell.late === 0 && cell.offered >= MIN_REQUESTS);
  const isSick = [...byKind(recent)].some(
    ([kind, ofKind]) => isUnhealthy(tallyOf(ofKind)) && !endsWell(kind),
  );
  return {
    fromSecond,
    isHealthy: seconds.length === 0 ? null : !isSick && shareOf(tallyOf(recent.flat())) < 1,
    wasDown: usual.size > 0 && ![...usual.keys()].some(tells),
    cells: baseline,
    usual: (kind) => usual.get(kind) ?? NONE,
    tells,
  };
}

/** Whether a tool's log has no fault, and no period in which its successes were in time. Nothing then shows what recovery would be. */
export function isSlowThroughout({ cells, faultS, isOwn }: Load): boolean {
  if (!isOwn || faultS !== null) return false;
  const successes = cells
    .map(({ second, offered, late, slow }) => ({ second, offered: offered - late + slow, late: slow }))
    .filter(({ offered }) => offered > 0);
  const seconds = [...groupBy(successes, ({ second }) => second).values()].map(tallyOf);
  const periods = seconds.map((_, i) => tallyOf(seconds.slice(i, i + HEALTHY.seconds)));
  const whole = periods.slice(0, Math.max(1, periods.length - HEALTHY.seconds + 1));
  return whole.length > 0 && whole.every((period) => shareOf(period) > HEALTHY.maxLateShare);
}

/** Errors that go on as before the fault show the usual share better than the short time before it can. */
export function withUsualErrors(before: Before, after: readonly Cell[]): Before {
  const byKind = groupBy(after, ({ kind }) => kind);
  const usual = new Map([...byKind].map(([kind, cells]) => [kind, tallyOf([before.usual(kind), ...cells])]));
  return { ...before, usual: (kind) => usual.get(kind) ?? before.usual(kind) };
}

function isLost(second: Tally): boolean {
  return second.late >= MIN_REQUESTS && shareOf(second) > 0.5;
}

/** Whether all late requests of a second were still under way when the fault came. As usual errors, they would excuse later ones. */
function isCaught(second: readonly Cell[], faultS: number): boolean {
  const late = second.filter((cell) => cell.late > 0);
  return late.length > 0 && late.every(({ troubleS = -Infinity }) => troubleS >= faultS - EARLY_S);
}

/** Whether more requests are late than chance explains at the highest healthy share. */
function isUnhealthy({ offered, late }: Tally): boolean {
  const share = HEALTHY.maxLateShare;
  return late > offered * share + 2.5 * Math.sqrt(offered * share * (1 - share));
}
