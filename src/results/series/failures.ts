// Judges the failed requests of a time series by the rules for a log.

import { groupBy } from '../../common/group.js';
import { LATE_AFTER_S } from '../../vocabulary/recovery.js';
import { sumOf } from '../core/interval.js';
import type { ServedStep } from '../outage/drops.js';
import type { Cell } from '../outage/load.js';
import { outageOf } from '../outage/outage.js';
import { type Course, dropTimesOf } from './courses.js';

export interface RaisedFailures {
  /** The steps in which more requests failed than before the fault. */
  readonly steps: readonly ServedStep[];
  /** Whether the end of the series is as good as the time before the fault. */
  readonly isOver: boolean;
}

/** Steps without a success are left to `gaps.ts`. Each of the others counts as one second of a log, or with the rest of its second. */
export function raisedFailures(course: Course): RaisedFailures {
  const serving = course.steps.filter(({ count }) => count > 0);
  if (!serving.some(({ failed }) => failed)) return { steps: [], isOver: true };
  const seconds = [...groupBy(serving, ({ fromS }) => Math.floor(fromS)).values()];
  const { faultS } = dropTimesOf(course);
  const { intervals = [], recovered } = outageOf({
    cells: seconds.map(cellOf),
    durationS: seconds.length,
    faultS: seconds.filter((steps) => steps.every(({ toS }) => toS <= faultS)).length,
    liftS: null,
    lateAfterS: LATE_AFTER_S,
    isOpen: true,
    isOwn: false,
    workers: null,
    requests: [],
    longestGapS: () => 0,
  });
  const raised = intervals.flatMap(({ from_s, to_s }) => seconds.slice(Math.floor(from_s), Math.ceil(to_s)));
  return { steps: raised.flat(), isOver: recovered === true };
}

/** A step that does not state its failures has none. */
function cellOf(steps: readonly ServedStep[], second: number): Cell {
  const late = sumOf(steps.map(({ failed }) => failed ?? 0));
  const offered = late + sumOf(steps.map(({ count }) => count));
  return { second, kind: 'request', offered, late, refused: 0, slow: 0 };
}
