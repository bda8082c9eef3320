// What happened to the cluster in a timeline: each injection, lift and change of leader.

import { groupBy } from '../../../common/group.js';
import { areLevels, faultNames, stepLabels } from '../../../format/phase-rates.js';
import { number, round } from '../../../format/phrases.js';
import { EPSILON_S } from '../../../results/runs/bins.js';
import type { Timeline, TimelineRow } from '../../../results/runs/timeline.js';
import { FONT_PX, LINE_PX, type TextLine } from '../layout/layout.js';
import type { LegendEntry } from '../layout/legend.js';
import { type Marks, marks } from '../layout/panel.js';
import { type Axis, clamp, placeOn } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';
import type { Bracket } from './brackets.js';

const FAULT_SHADE = { color: '$window', opacity: 0.7 };
const FAULT_RULE = { color: '$muted', strokeWidth: 0.5 };
const MIN_RULE_GAP_PX = 3;
const LEADER_RULE = { color: '$ink', strokeWidth: 0.9, strokeDash: [2, 1.5] };

/** A single fault that stays begins at 0 on an axis that says so. */
function needsShade({ faultPeriods, configuration }: TimelineRow, { startsAtFault }: Timeline): boolean {
  return (
    faultPeriods.length > 1 || configuration.lifted || (!startsAtFault && (faultPeriods[0]?.[0] ?? 0) > 0)
  );
}

export function faultShade(
  row: TimelineRow,
  timeline: Timeline,
  time: Axis,
  { domain: [y, y2] }: Axis,
): Marks {
  const positions = (needsShade(row, timeline) ? row.faultPeriods : [])
    .map(([fromS, toS]) => ({ x: round(clamp(time, fromS)), x2: round(clamp(time, toS)), y, y2 }))
    .filter(({ x, x2 }) => x < x2);
  return marks('rect', positions, FAULT_SHADE);
}

export function faultLegend(timeline: Timeline): LegendEntry[] {
  const shade = { label: 'Fault', style: { ...FAULT_SHADE, shape: 'square', size: 60 } };
  return timeline.rows.some((row) => needsShade(row, timeline)) ? [shade] : [];
}

/** A vertical line at each injection, lift and change of leader within the run. */
export function eventRules(row: TimelineRow, time: Axis, { domain: [y, y2] }: Axis, width: number): Marks[] {
  const fromS = Math.max(time.domain[0], row.bins[0]?.fromS ?? 0) + EPSILON_S;
  const toS = Math.min(time.domain[1], row.bins.at(-1)?.toS ?? 0) - EPSILON_S;
  const rules = (timesS: readonly number[], style: object): Marks => {
    const visible = timesS.filter((timeS) => timeS > fromS && timeS < toS);
    const positions = visible.map((timeS) => ({ x: round(timeS), y, y2 }));
    return marks('rule', positions, style);
  };
  const leaderTimesS = row.newLeaders.map(({ timeS }) => timeS);
  const faultTimesS = withoutCrowded(row.faultPeriods.flat(), time, width);
  return [rules(faultTimesS, FAULT_RULE), rules(leaderTimesS, LEADER_RULE)];
}

/** Many short faults would hide the curve behind their lines. Only the outer two of such a series stay, and its shading shows the rest. */
function withoutCrowded(timesS: readonly number[], time: Axis, width: number): number[] {
  const sorted = [...new Set(timesS)].sort((a, b) => a - b);
  const isNear = (timeS: number, otherS: number | undefined): boolean =>
    otherS !== undefined && width * Math.abs(placeOn(time, timeS) - placeOn(time, otherS)) < MIN_RULE_GAP_PX;
  return sorted.filter(
    (timeS, index) => !(isNear(timeS, sorted[index - 1]) && isNear(timeS, sorted[index + 1])),
  );
}

/** Names the new leader above its line. */
export function leaderBracket({ newLeaders }: TimelineRow): Bracket | undefined {
  const [first, second] = newLeaders;
  if (!first) return undefined;
  const when = `at ${first.timeS.toFixed(1).replace('-', '−')} s`;
  return {
    spans: newLeaders.map(({ timeS }) => ({ fromS: timeS, toS: timeS + EPSILON_S })),
    text: second ? `${newLeaders.length} new leaders, first ${when}` : `new leader ${first.node} ${when}`,
    colour: '$ink',
  };
}

/** A bar for each of several faults. The levels of one fault are written in the panel instead. */
export function faultBrackets({ steps }: TimelineRow): Bracket[] {
  if (areLevels(steps)) return [];
  const nameOf = faultNames(steps);
  const spans = steps.flatMap(({ faults, period: [fromS, toS] }) =>
    faults.map((fault) => ({ name: nameOf(fault), fromS, toS })),
  );
  return [...groupBy(spans, ({ name }) => name)].map(([text, own]) => ({
    spans: own,
    text,
    colour: '$muted',
  }));
}

/** Above each step stands its level, or its rate if bars name the faults, where there is room. */
export function stepTexts({ steps, phaseRates, runId }: TimelineRow, time: Axis, width: number): TextLine[] {
  if (steps.length === 0) return [];
  const rates = (phaseRates.get(runId)?.steps ?? []).map(({ perS }) =>
    perS === undefined ? '' : `${number(perS)}/s`,
  );
  const hasLevels = areLevels(steps) && steps.some(({ faults }) => faults[0]?.severity != null);
  return (hasLevels ? stepLabels(steps) : rates).flatMap((text, index) => {
    const [fromPx = 0, toPx = 0] = steps[index]?.period.map((timeS) => width * placeOn(time, timeS)) ?? [];
    const sparePx = toPx - fromPx - textPx(text, FONT_PX);
    return text && sparePx > 0
      ? { text, dx: fromPx + sparePx / 2, dy: -LINE_PX / 2 - 2, colour: '$muted' }
      : [];
  });
}
