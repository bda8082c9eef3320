import { meanDisruptionWords } from '../../answers/disruption-words.js';
import { someLostWords } from '../../answers/impact-words.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import { capitalize, commaList, faultWords, onRole, round, shareWords } from '../../answers/words.js';
import { counted } from '../../common/counted.js';
import { KINDS, type Kind } from '../../results/derived/find-service-levels.js';
import { bySystem, systemKey } from '../../results/derived/systems.js';
import type { Mean } from '../../results/performance/means.js';
import { barPanels, type Cell, type Panel } from './bar-panels.js';
import type { FaultPlot } from './fault-choice.js';
import { barsOf, type Row, rowsOf } from './fault-rows.js';
import {
  FONT_PX,
  inLines,
  kindTitle,
  PADDING_PX,
  PANEL_2022,
  PANEL_GAP_PX,
  type Part,
  systemTitles,
} from './five-plots.js';
import { signsOf } from './marks.js';
import { scaleEstimate } from './scale-estimate.js';
import {
  axisTitle,
  drawnMean,
  drawnShare,
  failedWords,
  isUnbounded,
  type Statistic,
  THROUGHPUT,
} from './statistic.js';
import { labelLinesWithin, textPx } from './wrap.js';

/** Labels are wrapped so that they take at most this share of the width. */
const MAX_LABEL_SHARE = 0.32;
/** The panels of systems that would get less room go on in another line. */
const MIN_PANEL_PX = 85;

/** Returns the lines of each row's label. Where the rows are severities of one fault, the heading names it. */
function labelsOf(plot: FaultPlot, widthPx: number): string[][] {
  const prefix = plot.levelsOf ? `${faultWords(plot.levelsOf)}, ` : '';
  return rowsOf(plot).map(({ label }) =>
    labelLinesWithin(label.replace(prefix, ''), FONT_PX, MAX_LABEL_SHARE * widthPx),
  );
}

export function labelWidthPx(plot: FaultPlot, widthPx: number): number {
  const lines = labelsOf(plot, widthPx).flat();
  return Math.ceil(Math.max(...lines.map((line) => textPx(line, FONT_PX))));
}

/** Whether more systems stand side by side than a column has room for. */
export function isWidePlot({ means, published }: FaultPlot): boolean {
  return bySystem(means).length + Number(published.length > 0) > 2;
}

/**
 * Draws a bar for the baseline and for each fault. Reads and writes stand side by side. If systems do, each kind has a line of panels.
 * @param labelPx the room for labels, which plots below each other share
 */
export function faultPart(plot: FaultPlot, widthPx: number, labelPx?: number): Part {
  const { statistic, role, levelsOf, means, published, leftOut } = plot;
  const rows = rowsOf(plot);
  const kinds = KINDS.filter((kind) => means.some((one) => one.kind === kind));
  const byKind = kinds.map((kind) => panelsOf(plot, rows, kind, kinds.length > 1));
  if (published.length > 0)
    byKind[0]?.unshift({
      title: PANEL_2022,
      axisTitle: axisTitle(statistic, 'read'),
      colour: '$ended',
      scale: PANEL_2022,
      cells: rows.map(cell2022),
    });
  const roomPx = widthPx - PADDING_PX - (labelPx ?? labelWidthPx(plot, widthPx));
  const lines =
    bySystem(means).length > 1
      ? byKind.flatMap((panels) => inLines(panels, roomPx / MIN_PANEL_PX))
      : [byKind.flat()];
  const layout = {
    labels: labelsOf(plot, widthPx),
    groupStarts: rows.flatMap(({ startsGroup }, i) => (startsGroup ? i : [])),
    labelPx,
    panelPx: roomPx / Math.max(...lines.map(({ length }) => length)) - PANEL_GAP_PX + 4,
    mayBeLog: statistic !== THROUGHPUT,
  };
  const measure =
    statistic === THROUGHPUT ? 'throughput' : `latency${kinds.length === 1 ? ` of ${kinds[0]}s` : ''}`;
  return {
    heading: `${levelsOf ? capitalize(faultWords(levelsOf)) : 'Faults'} ${onRole(role)}: ${measure}`,
    lines: lines.map((panels) => barPanels(panels, layout, lines.flat())),
    marks: barsOf(plot).filter((one) => drawnMean(one, statistic)),
    has2022: published.length > 0,
    leftOut: leftOut.flatMap(({ faults }) => faults),
  };
}

/** A panel for each system. Its title has the number of workers if the systems differ in it. */
function panelsOf(
  { means, statistic, published }: FaultPlot,
  rows: readonly Row[],
  kind: Kind,
  namesKind: boolean,
): Panel[] {
  const titleOf = systemTitles(means, published.length > 0);
  const hasOneLoad = (all: readonly Mean[]) => new Set(all.map(({ workers }) => workers)).size === 1;
  return bySystem(means.filter((one) => one.kind === kind)).map((system) => {
    const [first] = system;
    const load =
      hasOneLoad(system) && !hasOneLoad(means) && first.workers && counted(first.workers, 'worker');
    const name = commaList(titleOf(first), load);
    return {
      title: namesKind ? kindTitle(name, `${kind}s`) : name,
      axisTitle: axisTitle(statistic, kind),
      colour: '$measured',
      scale: kind,
      cells: rows.map((row) => cellOf(row, systemKey(first), kind, statistic)),
    };
  });
}

function cell2022({ published, isBaseline }: Row): Cell {
  if (!published) return { text: isBaseline ? '' : NOT_MEASURED };
  return { text: shareWords(published.ratio), value: round(published.value), low: null, high: null };
}

function cellOf({ means, outages, isBaseline }: Row, system: string, kind: Kind, statistic: Statistic): Cell {
  const outage = outages?.find((one) => systemKey(one) === system);
  if (outage)
    return {
      text: commaList(someLostWords(outage.runs, false), meanDisruptionWords(outage, { isShort: true })),
    };
  const bar = means.find((one) => systemKey(one) === system && one.kind === kind);
  if (bar && isUnbounded(bar, statistic)) return { text: `${failedWords(statistic)} failed` };
  const mean = bar?.means[statistic];
  if (!mean) return { text: NOT_MEASURED };
  const share = isBaseline ? 1 : drawnShare(bar, statistic)?.value;
  const text = share === undefined ? 'no baseline' : shareWords(share);
  return { text: `${text}${signsOf([bar])}`, ...scaleEstimate(mean) };
}
