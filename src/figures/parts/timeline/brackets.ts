// The bars above a timeline's throughput, which show how long the drawn trial was without service.

import { formatDrop } from '../../../format/drops.js';
import { round } from '../../../format/phrases.js';
import { runReading, valueText } from '../../../format/readings.js';
import { gapText } from '../../../format/series.js';
import { isUnrecovered } from '../../../results/derived/impacts.js';
import { areAdjacent, type Bin, usualWidthS } from '../../../results/runs/bins.js';
import { asOneGap, hasSeveralGaps } from '../../../results/runs/series-summary.js';
import { MIN_SILENCE_S } from '../../../results/runs/silences.js';
import type { TimelineRow } from '../../../results/runs/timeline.js';
import { FONT_PX, LINE_PX, type TextLine } from '../layout/layout.js';
import { type Marks, marks } from '../layout/panel.js';
import { type Axis, clamp, placeOn, valueAt } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';

export interface Bracket {
  spans: { fromS: number; toS: number; isDashed?: boolean }[];
  text: string;
  colour: string;
}

/** An outage that ends later than its length would suggest began late, or was interrupted. */
const MAX_DELAY_S = 0.3;
const MIN_BRACKET_PX = 1.5;
const TEXT_GAP_PX = 4;

/** From top to bottom. */
export function bracketsOf(row: TimelineRow): Bracket[] {
  const brackets = row.series ? [zeroBracket(row)] : [outageBracket(row), silenceBracket(row)];
  return [...dropBrackets(row), ...brackets.filter((bracket) => bracket !== undefined)];
}

function dropBrackets({ drop }: TimelineRow): Bracket[] {
  if (!drop) return [];
  return (drop.deepest ? [drop, drop.deepest] : [drop]).map((dip) => ({
    spans: (dip === drop ? [drop, ...drop.others] : [dip])
      .map(({ fromS, toS }) => ({ fromS: fromS - drop.zeroS, toS: toS - drop.zeroS }))
      .sort((a, b) => a.fromS - b.fromS),
    text: formatDrop(drop, dip),
    colour: '$measured',
  }));
}

function zeroBracket({ series, runId, outagePeriods }: TimelineRow): Bracket | undefined {
  const trial = series?.trials.find(({ run_id }) => run_id === runId);
  if (!trial?.gaps) return undefined;
  return {
    spans: outagePeriods.map(([fromS, toS]) => ({ fromS, toS })),
    text: `at zero ${gapText(asOneGap(trial))}${hasSeveralGaps(trial) ? ' in all' : ''}`,
    colour: '$fail',
  };
}

/** A span is dashed if the outage only lies somewhere within it, or has no known end. */
function outageBracket({
  outages,
  outagePeriods,
  faultPeriods,
  impact,
  bins,
}: TimelineRow): Bracket | undefined {
  if (outagePeriods.length > 0) {
    const isOpen = (index: number): boolean => !impact?.back_s && index === outagePeriods.length - 1;
    const spans = outagePeriods.map(([fromS, toS], index) => ({ fromS, toS, isDashed: isOpen(index) }));
    return { spans, text: 'outage', colour: '$leader' };
  }
  const endS = bins.at(-1)?.toS ?? 0;
  const parts = outages.flatMap((outage) => {
    const length = runReading(outage, 'disruption_s');
    if (!length?.value) return [];
    const toS = outage.back_s ? outage.faultS + outage.back_s : endS;
    const delayS = outage.back_s ? outage.back_s - length.value : 0;
    // requests that were sent just before the fault count from their start
    const fromS = outage.faultS + (delayS < -MAX_DELAY_S ? delayS : 0);
    const isDashed = !outage.back_s || delayS > MAX_DELAY_S;
    const isLonger = toS - fromS - length.value > MAX_DELAY_S;
    return { fromS, toS, isDashed, isLonger, length: valueText(length) };
  });
  if (parts.length === 0) return undefined;
  // the heading has the length of a single outage
  const lengths = outages.length > 1 ? ` ${parts.map(({ length }) => length).join(', ')}` : '';
  const isInterrupted = parts.some(({ isLonger }) => isLonger);
  // a span from the first of several faults would blame that one
  if (isInterrupted && faultPeriods.length > outages.length) return undefined;
  return {
    spans: parts,
    text: `outage${lengths}${isInterrupted ? ' within this time' : ''}`,
    colour: '$leader',
  };
}

function silenceBracket(row: TimelineRow): Bracket | undefined {
  const { impact } = row;
  const gap = runReading(impact, 'longest_gap_s');
  if (!gap || gap.value < MIN_SILENCE_S) return undefined;
  // two lower bounds of the same time would only differ in their rounding
  if (impact && isUnrecovered(impact) && gap.value >= (impact.disruption_s || Infinity)) return undefined;
  const span = row.silence ? { fromS: row.silence[0], toS: row.silence[1] } : emptyBinsOfGap(row, gap.value);
  return span && { spans: [span], text: `no response ${valueText(gap)}`, colour: '$fail' };
}

/** Without exact times, a bin at either end has both silence and responses. The span leaves these out. */
function emptyBinsOfGap({ bins, outages }: TimelineRow, lengthS: number): Bin | undefined {
  const silence = longestSilence(bins.filter(({ toS }) => toS > (outages[0]?.faultS ?? -Infinity)));
  if (!silence) return undefined;
  const isCutByRange = silence.fromS === bins[0]?.fromS || silence.toS === bins.at(-1)?.toS;
  const isLongEnough = silence.toS - silence.fromS + 2 * usualWidthS(bins) >= lengthS;
  return isCutByRange || isLongEnough ? silence : undefined;
}

function longestSilence(bins: readonly Bin[]): Bin | undefined {
  const silences: Bin[] = [];
  for (const bin of bins.filter(({ ok }) => ok === 0)) {
    const last = silences.at(-1);
    if (last && areAdjacent(last, bin)) last.toS = bin.toS;
    else silences.push({ ...bin });
  }
  return silences.sort((a, b) => b.toS - b.fromS - (a.toS - a.fromS))[0];
}

interface Frame extends Record<'width' | 'height', number> {
  time: Axis;
  y: Axis;
}

/** Joins the spans that would touch, because a sparse series has thousands and each is a layer. */
function joinedSpans(spans: Bracket['spans'], time: Axis, width: number): Bracket['spans'] {
  const joined: Bracket['spans'] = [];
  for (const span of spans) {
    const last = joined.at(-1);
    const gapPx = last ? width * (placeOn(time, span.fromS) - placeOn(time, last.toS)) : Infinity;
    if (last && gapPx < MIN_BRACKET_PX && last.isDashed === span.isDashed) last.toS = span.toS;
    else joined.push({ ...span });
  }
  return joined;
}

/** Stacks the brackets above the panel, and above `takenPx` of other text. A text follows its bracket, or stands above it if there is no room. */
export function drawBrackets(brackets: readonly Bracket[], { time, y, width, height }: Frame, takenPx = 0) {
  const layers: Marks[] = [];
  const texts: TextLine[] = [];
  // leaves room for the marker of a peak
  let abovePx = takenPx + (brackets.length > 0 ? 4 : 0);
  for (const { spans, text, colour } of brackets.toReversed()) {
    const visible = spans.filter(({ fromS, toS }) => clamp(time, fromS) < clamp(time, toS));
    if (visible.length === 0) continue;
    const middlePx = abovePx + LINE_PX / 2 + 1;
    const level = valueAt(y, 1 + middlePx / height);
    for (const { fromS, toS, isDashed } of joinedSpans(visible, time, width)) {
      const end = Math.max(clamp(time, toS), valueAt(time, placeOn(time, fromS) + MIN_BRACKET_PX / width));
      const style = { color: colour, strokeWidth: 2.2, strokeDash: isDashed ? [2, 1.5] : [] };
      const ends = [clamp(time, fromS), end].map((timeS) => ({ x: round(timeS), y: level }));
      layers.push(marks('line', ends, style));
    }
    const endPx = width * placeOn(time, visible.at(-1)?.toS ?? 0);
    const fitsRight = endPx + TEXT_GAP_PX + textPx(text, FONT_PX) <= width;
    if (fitsRight) texts.push({ text, dx: endPx + TEXT_GAP_PX, dy: -middlePx });
    else
      texts.push({
        text,
        dx: Math.max(endPx, textPx(text, FONT_PX)),
        dy: -middlePx - LINE_PX + 3,
        align: 'right',
      });
    abovePx += fitsRight ? LINE_PX : 2 * LINE_PX - 3;
  }
  return { layers, texts, abovePx };
}
