// Judges the failed requests of a time series by the rules for a log.

import { groupBy } from '../../common/group.js';
import { BACK_FOR_S, LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { sumOf } from '../core/interval.js';
import type { ServedStep } from '../outage/drops.js';
import { outageOf } from '../outage/outage.js';
import type { Tally } from '../outage/rules.js';
import { secondsOf } from '../outage/usual-service.js';
import { type Course, dropTimesOf } from './courses.js';

export interface RaisedFailures {
  /** The steps in which more requests failed than before the fault. */
  readonly steps: readonly ServedStep[];
  /** Whether the end of the series is as good as the time before the fault. */
  readonly isOver: boolean;
}

/** Steps without a success are left to `gaps.ts`. */
export function raisedFailures(course: Course): RaisedFailures {
  const serving = course.steps.filter(({ count }) => count > 0);
  if (!serving.some(({ failed }) => failed)) return { steps: [], isOver: true };
  const seconds = [...groupBy(serving, ({ fromS }) => Math.floor(fromS)).values()].flatMap(spreadOverSeconds);
  const { faultS } = dropTimesOf(course);
  const { intervals = [], recovered } = outageOf({
    cells: seconds.map(({ offered, late }, second) => ({
      second,
      kind: 'request',
      offered,
      late,
      refused: 0,
      slow: 0,
    })),
    durationS: seconds.length,
    faultS: seconds.filter(({ steps }) => steps.every(({ toS }) => toS <= faultS)).length,
    liftS: null,
    lateAfterS: LATE_AFTER_S,
    isOpen: true,
    isOwn: false,
    workers: null,
    requests: [],
    longestGapS: () => 0,
  });
  const raised = intervals.flatMap(({ from_s, to_s }) => seconds.slice(Math.floor(from_s), Math.ceil(to_s)));
  return { steps: [...new Set(raised.flatMap(({ steps }) => steps))], isOver: recovered === true };
}

/**
 * Failures count as lasting from `BACK_FOR_S` on, so a wider step needs only that many seconds.
 * A step that does not state its failures has none.
 */
function spreadOverSeconds(steps: readonly ServedStep[]): (Tally & { steps: readonly ServedStep[] })[] {
  const length = Math.min(Math.max(1, Math.round(secondsOf(steps))), BACK_FOR_S);
  const late = sumOf(steps.map(({ failed }) => failed ?? 0)) / length;
  const offered = late + sumOf(steps.map(({ count }) => count)) / length;
  return Array.from({ length }, () => ({ steps, offered, late }));
}
