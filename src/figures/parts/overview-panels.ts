// The panels below the bars of `overview`: the baseline by load, and an outage over time.

import { joinWithCommas } from '../../format/phrases.js';
import type { Queryable } from '../../results/core/query.js';
import { worstFirst } from '../../results/derived/impacts.js';
import { bySystem } from '../../results/derived/systems.js';
import { rangeAroundOutage, type Timeline, timelineOf } from '../../results/runs/timeline.js';
import { type Choices, relabel } from './choices.js';
import { type Curve, curvePanel } from './curve-panel.js';
import { ownLoadWords } from './faults/caption.js';
import { type ChosenFaults, everyFault } from './faults/choice.js';
import { beside, boldLinesOf, GAP_PX, type Strip } from './layout/layout.js';
import { margin } from './layout/panel.js';
import { MAX_MARKED_POINTS } from './load/panels.js';
import { baselinePanels, type LoadPlot } from './load/plot.js';
import { type CaptionParts, sentences } from './text/captions.js';
import { NO_FAULT_NAMES, systemLabel } from './text/names.js';
import { frameOf, THROUGHPUT_PANEL, timelinePanel } from './timeline/panels.js';
import { faultHeading, outageDefinition, timelineNotes, trialOutcome } from './timeline/text.js';

export interface Outage {
  timeline: Timeline;
  /** Each begins a line. */
  headings: string[];
}

/** Returns the worst outage among these faults, if it can be drawn over time. */
export async function worstOutage(data: Queryable, faults: ChosenFaults): Promise<Outage | undefined> {
  const [worst] = faults.outages.toSorted(worstFirst);
  const timeline = worst && (await timelineOf(data, [worst], rangeAroundOutage(worst)));
  const [row] = timeline?.rows ?? [];
  if (!worst || !timeline || !row) return undefined;
  const all = everyFault(faults);
  const system = bySystem(all).length > 1 && systemLabel(worst, all, faults.choices);
  const outcome = joinWithCommas(trialOutcome(row), worst.failures);
  const name =
    joinWithCommas(faultHeading(worst, faults.choices), system) + ownLoadWords([worst], faults.means);
  return { timeline, headings: [`${name}:`, outcome] };
}

/** In a narrower picture, the baseline stands above the outage. */
const MIN_ROW_PX = 560;
const LOAD_FRACTION = 0.4;
const ROW_HEIGHT_PX = 84;
const STACKED_HEIGHT_PX = 52;

export function overviewPanels(
  load: LoadPlot | undefined,
  outage: Outage | undefined,
  choices: Choices,
  width: number,
): Strip[] {
  const isRow = width >= MIN_ROW_PX;
  const height = isRow ? ROW_HEIGHT_PX : STACKED_HEIGHT_PX;
  const loadPx = isRow ? Math.round((outage ? LOAD_FRACTION : 0.6) * width) : width;
  const curves = load ? loadStrips(load, choices, loadPx, height) : [];
  if (!outage) return curves.length > 0 ? [margin(0), ...curves] : [];
  const neighbour = isRow ? curves.pop() : undefined;
  const leftPx = neighbour ? loadPx + GAP_PX : 0;
  const panel = outagePanel(outage, choices, width - leftPx, height);
  return [margin(0), ...curves, neighbour ? beside(neighbour, panel) : panel];
}

/** Only the first operation type has room. */
function loadStrips(load: LoadPlot, choices: Choices, width: number, height: number): Strip[] {
  const panels = baselinePanels(load);
  const heading = `${relabel(choices, ...NO_FAULT_NAMES)}, by load`;
  return panels
    .filter((panel) => panel.heading === panels[0]?.heading)
    .map((panel) => curvePanel({ ...panel, curves: simplify(panel.curves), heading, height }, width));
}

/** A long curve keeps its first, second, fourth … and last point. Only a single curve has room for labels. */
function simplify(curves: readonly Curve[]): Curve[] {
  return curves.map((curve) => {
    const { length } = curve.points;
    const kept = curve.points.filter(
      (_, i) => length <= MAX_MARKED_POINTS || i === length - 1 || Number.isInteger(Math.log2(i + 1)),
    );
    const points = curves.length > 1 ? kept.map((point) => ({ ...point, text: '' })) : kept;
    return { ...curve, points };
  });
}

export function outagePanel(
  { timeline, headings }: Outage,
  choices: Choices,
  width: number,
  height: number,
): Strip {
  const frame = frameOf(timeline, choices, width, height);
  const heading = headings.flatMap((text) => boldLinesOf(text, frame.width));
  const texts = { heading, hasTitle: true, hasTimeLabels: true };
  return beside(...timeline.rows.map((row) => timelinePanel(row, THROUGHPUT_PANEL, frame, texts)));
}

/** Adds the definition of an outage to the line below the picture, where that has room. */
export function withOutageTexts(parts: CaptionParts, { timeline }: Outage): CaptionParts {
  const { method, definitions = [], details = [] } = parts;
  const definition = outageDefinition(timeline);
  return {
    ...parts,
    method: {
      ...method,
      brief: sentences(method.brief, definition),
      shorter: [method.brief, ...(method.shorter ?? [])],
    },
    definitions: [...definitions, definition],
    details: [...details, ...timelineNotes(timeline)],
  };
}
