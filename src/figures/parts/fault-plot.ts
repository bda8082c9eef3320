import { meanDisruptionWords, NOT_BACK } from '../../answers/disruption-words.js';
import { someLostWords, trialsWordsOf } from '../../answers/impact-words.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import {
  faultWords,
  LATENCY_LABELS,
  onRole,
  round,
  shareWords,
  UNPAIRED_MARK,
  unpairedMark,
} from '../../answers/words.js';
import { capitalize } from '../../common/capitalize.js';
import { KINDS, type Kind } from '../../results/derived/find-service-levels.js';
import { isNotBack } from '../../results/derived/impacts.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { BACK_FOR_S } from '../../vocabulary/back.js';
import { barPanels, type Cell } from './bar-panels.js';
import { measureWords } from './fault-caption.js';
import { type Bar, type FaultPlot, type Row, rowsOf } from './fault-rows.js';
import { COLUMN_PX, type Spec } from './figure.js';
import {
  FONT_PX,
  OWN_SCALES_NOTE,
  PADDING_PX,
  PANEL_2022,
  PANEL_GAP_PX,
  PANEL_TODAY,
  type Part,
  partSpec,
  runsNote,
  setSpec,
} from './five-plots.js';
import { labelLinesWithin, textPx } from './wrap.js';

/** Labels are wrapped so that they take at most this share of the width. */
const MAX_LABEL_SHARE = 0.32;
const BELOW_LIMIT_MARK = '*';
const DRIFT_MARK = '‡';

export function faultSpec(plot: FaultPlot, widthPx = COLUMN_PX): Spec {
  const part = faultPart(plot, widthPx);
  const note = runsNote(trialCounts(plot), has2022(rowsOf(plot)));
  return setSpec([partSpec(part, widthPx)], [note, ...part.notes], widthPx);
}

/** The numbers of runs behind the bars. */
export function trialCounts(plot: FaultPlot): number[] {
  return rowsOf(plot).flatMap(({ bars }) => bars.flatMap(({ mean }) => mean?.trials ?? []));
}

export const has2022 = (rows: readonly Row[]): boolean => rows.some(({ published }) => published);

/** Returns the lines of each row's label. Where the rows are severities of one fault, the heading names it. */
function labelsOf(plot: FaultPlot, widthPx: number): string[][] {
  const prefix = plot.levelsOf ? `${faultWords(plot.levelsOf)}, ` : '';
  return rowsOf(plot).map(({ label }) =>
    labelLinesWithin(label.replace(prefix, ''), FONT_PX, MAX_LABEL_SHARE * widthPx),
  );
}

export function labelWidthPx(plot: FaultPlot, widthPx: number): number {
  return Math.ceil(
    Math.max(
      ...labelsOf(plot, widthPx)
        .flat()
        .map((line) => textPx(line, FONT_PX)),
    ),
  );
}

/**
 * Draws a bar for the baseline and for each fault. 2022 and today, or else reads and writes, stand side by side.
 * @param labelPx the room for labels, which plots below each other share
 */
export function faultPart(plot: FaultPlot, widthPx: number, labelPx?: number): Part {
  const { statistic, role, levelsOf } = plot;
  const rows = rowsOf(plot);
  const kinds = KINDS.filter((kind) =>
    rows.some(({ bars }) => bars.some(({ effect }) => effect.kind === kind)),
  );
  const axisTitle = (kind: Kind) => {
    if (statistic !== 'served') return `${capitalize(LATENCY_LABELS[statistic])} (ms)`;
    return `${capitalize(kind)}s/s${rows[0]!.configuration!.arrivals === 'open' ? ' within 1 s' : ''}`;
  };
  const today = kinds.map((kind) => ({
    title: kinds.length > 1 ? `${capitalize(kind)}s` : has2022(rows) ? PANEL_TODAY : '',
    axisTitle: axisTitle(kind),
    colour: '$measured',
    cells: rows.map((row) => cellOf(row, kind)),
  }));
  const of2022 = {
    title: PANEL_2022,
    axisTitle: axisTitle('read'),
    colour: '$ended',
    cells: rows.map(cell2022),
  };
  const panels = has2022(rows) ? [of2022, ...today] : today;
  const roomPx = widthPx - PADDING_PX - (labelPx ?? labelWidthPx(plot, widthPx));
  const layout = {
    labels: labelsOf(plot, widthPx),
    groupStarts: rows.flatMap(({ isBaseline }, i) => (isBaseline && i > 0 ? i : [])),
    labelPx,
    panelPx: roomPx / panels.length - PANEL_GAP_PX + 4,
    mayBeLog: statistic !== 'served',
  };
  const ofKind = kinds.length === 1 && statistic !== 'served' ? ` of ${kinds[0]}s` : '';
  return {
    heading: `${levelsOf ? faultWords(levelsOf) : 'Faults'} ${onRole(role)}: ${measureWords(plot)}${ofKind}`,
    panels: barPanels(panels, layout),
    notes: [...(has2022(rows) ? [OWN_SCALES_NOTE] : []), ...notesOf(rows, kinds)],
  };
}

function cell2022({ published, isBaseline }: Row): Cell {
  if (!published) return { text: isBaseline ? '' : NOT_MEASURED };
  return { text: shareWords(published.ratio), value: round(published.value), low: null, high: null };
}

function cellOf({ bars, loss, isBaseline }: Row, kind: Kind): Cell {
  if (loss)
    return {
      text: [someLostWords(loss.runs, false), meanDisruptionWords(loss, { isShort: true })]
        .filter(Boolean)
        .join(', '),
    };
  const bar = bars.find(({ effect }) => effect.kind === kind);
  if (!bar?.mean) return { text: bar?.mean === null ? 'over 1 % failed' : NOT_MEASURED };
  const { value, low, high } = bar.mean;
  const marks = isBaseline ? [] : [bar.effect.belowLimit > 0 && BELOW_LIMIT_MARK, driftMark(bar)];
  const text = bar.share === undefined ? '' : [shareWords(bar.share), ...marks].filter(Boolean).join('');
  return { text, value: round(value), low: round(low), high: round(high) };
}

function driftMark({ effect, inBlocks }: Bar): string {
  if (inBlocks !== undefined) return DRIFT_MARK;
  // the files of a user have no blocks, and nobody expects any
  return effect.source === 'measured' ? unpairedMark(effect.estimates.served ?? null) : '';
}

function notesOf(rows: readonly Row[], kinds: readonly Kind[]): string[] {
  const faults = rows.filter(({ isBaseline }) => !isBaseline);
  const bars = faults.flatMap(({ label, bars }) => bars.map((bar) => ({ ...bar, label })));
  const losses = rows.flatMap(({ loss }) => loss ?? []);
  const together = kinds.includes(ANY_REQUEST)
    ? 'all requests, '
    : kinds.length > 1
      ? 'reads and writes together, '
      : '';
  const limited = bars.filter(({ effect, mean }) => mean && effect.belowLimit > 0);
  const reached = limited.filter(({ effect }) => effect.belowLimit < effect.trials.length);
  const exceptions = reached.map(
    ({ label, effect: { trials, belowLimit } }) =>
      `${label}: reached in ${trials.length - belowLimit} of ${trials.length} runs`,
  );
  return [
    ...(losses.length > 0 ? [`Loss of the leader: ${together}${trialsWordsOf(losses)}`] : []),
    ...(losses.some(({ runs }) => runs.some(isNotBack))
      ? [`${NOT_BACK}: the run ended before service had been back for ${BACK_FOR_S} s`]
      : []),
    ...(limited.length > reached.length ? [`${BELOW_LIMIT_MARK} The node never reached this limit`] : []),
    ...exceptions.map((text) => `${BELOW_LIMIT_MARK} ${text}`),
    ...bars.flatMap(({ label, effect, inBlocks }) =>
      inBlocks === undefined
        ? []
        : `${DRIFT_MARK} The machine’s speed drifted. ${label}${kinds.length > 1 ? `, ${effect.kind}s` : ''}: ${shareWords(inBlocks)} of the runs without a fault at the same time`,
    ),
    ...(bars.some((bar) => bar.share !== undefined && driftMark(bar) === UNPAIRED_MARK)
      ? [`${UNPAIRED_MARK} Too few runs without a fault at the same time to rule out drift`]
      : []),
  ];
}
