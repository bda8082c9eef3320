// An outage over time, as a panel beside bars.

import { joinWithCommas } from '../../format/phrases.js';
import type { Queryable } from '../../results/core/query.js';
import { worstFirst } from '../../results/derived/impacts.js';
import { bySystem } from '../../results/derived/systems.js';
import { rangeAroundOutage, type Timeline, timelineOf } from '../../results/runs/timeline.js';
import type { Choices } from './choices.js';
import { ownLoadWords } from './faults/caption.js';
import { type ChosenFaults, everyFault } from './faults/choice.js';
import { beside, boldLinesOf, type Strip } from './layout/layout.js';
import { type CaptionParts, sentences } from './text/captions.js';
import { systemLabel } from './text/names.js';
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
