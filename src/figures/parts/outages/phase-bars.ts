// The phases of each trial after the loss of a leader. A row's texts stand above its bars, so that the bars get the whole width.

import { round } from '../../../format/phrases.js';
import type { LeaderOutage } from '../../../results/derived/impacts.js';
import { causesLeaderLoss, type TrialRecovery } from '../../../results/derived/leader-losses.js';
import {
  boldLinesOf,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  linesOf,
  type Strip,
  type TextLine,
  textLines,
} from '../layout/layout.js';
import { legend } from '../layout/legend.js';
import { marks, type Position, panel, pixelAxis } from '../layout/panel.js';
import { exactly } from '../layout/scale-estimate.js';
import { horizontalTicks, scaleFor } from '../layout/ticks.js';
import { textPx } from '../layout/wrap.js';

export interface PhaseRow {
  label: string;
  result: string;
  outage: LeaderOutage;
}

const PHASES = [
  { name: 'old leader', color: '$leader' },
  { name: 'no leader', color: '$heathigh' },
  { name: 'clients still wait', color: '$fail' },
  { name: 'some responses', color: '$none' },
];
const MAX_TRIAL_PX = 12;
const MIN_ROW_PX = 22;
/** Few rows share this height. */
const ALL_ROWS_PX = 80;
const ROW_GAP_PX = 5;

export function phaseStrips(rows: readonly PhaseRow[], axisTitle: string, width: number): Strip[] {
  let height = 0;
  const placed = rows.map((row) => {
    const trials = row.outage.recovered.map((trial) => phaseEnds(row.outage, trial));
    trials.sort((a, b) => Math.max(...a) - Math.max(...b));
    const texts = rowTexts(row, height, width);
    const top = Math.max(...texts.map(({ dy = 0 }) => dy)) + LINE_PX / 2 + 1;
    const bottom =
      top +
      Math.round(Math.min(MAX_TRIAL_PX * trials.length, Math.max(MIN_ROW_PX, ALL_ROWS_PX / rows.length)));
    height = bottom + ROW_GAP_PX;
    return { trials, texts, top, bottom };
  });
  const x = { ...scaleFor(placed.flatMap(({ trials }) => trials.flat()).map(exactly)), title: axisTitle };
  const grid = horizontalTicks(x, width).flatMap(([at]) =>
    placed.map(({ top, bottom }) => ({ x: at, y: top, y2: bottom })),
  );
  const phases = PHASES.map((phase, i) => ({
    ...phase,
    bars: placed.flatMap(({ trials, top, bottom }) => barsOf(trials, i, top, bottom)),
  })).filter(({ bars }) => bars.length > 0);
  const layers = [
    marks('rule', grid, { color: '$grid' }),
    ...phases.map(({ name, color, bars }) => marks('rect', bars, { color, description: name })),
  ];
  const entries = phases.map(({ name, color }) => ({
    label: name,
    style: { shape: 'square', size: 60, color },
  }));
  return [
    panel({ x, y: pixelAxis(height, 0), width, height, layers, texts: placed.flatMap(({ texts }) => texts) }),
    legend(entries, width),
  ];
}

/** The result stands right of the label, or else below it. */
function rowTexts({ label, result }: PhaseRow, top: number, width: number): TextLine[] {
  const labelLines = boldLinesOf(label, width);
  const isBeside = textPx(`${labelLines.at(-1)}${result}`, FONT_PX) + 2 * GAP_PX <= width;
  const resultTop = top + LINE_PX * (labelLines.length - Number(isBeside));
  return [
    ...textLines(labelLines, top, { bold: true }),
    ...textLines(linesOf(result, width), resultTop, { dx: width, align: 'right' }),
  ];
}

function barsOf(trials: readonly number[][], phase: number, top: number, bottom: number): Position[] {
  const yOf = (place: number) => round(top + (place * (bottom - top)) / trials.length, 5);
  return trials.flatMap((ends, place) => {
    const [from, to] = [ends[phase - 1] ?? 0, ends[phase] ?? 0];
    return to > from ? { x: from, x2: to, y: yOf(place + 0.12), y2: yOf(place + 0.88) } : [];
  });
}

/** Returns when each of the `PHASES` of a trial ended. The oldest datasets have no time of recovery, so there it ends with the first write. */
function phaseEnds(outage: LeaderOutage, trial: TrialRecovery): number[] {
  const { leader_survived_s: lostS, newLeader, firstWrite, back } = trial;
  // a fault that only slows the leader may take it away in some trials, and not in others
  const wasLost = causesLeaderLoss(outage) || lostS > 0;
  const electedS = wasLost && newLeader ? Math.min(newLeader.time, firstWrite.time) : 0;
  // these waits are cut short at the lift, but the outage may have gone on
  const gapS = outage.runs.find(({ run_id }) => run_id === trial.run)?.longest_gap_s;
  const answeredS = Math.max(firstWrite.time, (firstWrite.censored && gapS) || 0);
  const ends = [lostS, electedS, answeredS, back?.time ?? 0];
  return ends.map((_, i) => round(Math.max(...ends.slice(0, i + 1))));
}
