import { meanDisruptionWords } from '../../answers/disruption-words.js';
import { someLostWords } from '../../answers/impact-words.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import { capitalize, commaList, faultWords, onRole, round, shareWords } from '../../answers/words.js';
import { counted } from '../../common/counted.js';
import { KINDS, type Kind } from '../../results/derived/find-service-levels.js';
import { bySystem, systemKey } from '../../results/derived/systems.js';
import type { Mean } from '../../results/performance/means.js';
import { formerFaultWords } from '../../vocabulary/fault-labels.js';
import { barPanels, type Cell, type Panel } from './bar-panels.js';
import { CHOICE_NAMES, isAmong, labelFor, type Names, type Offer, relabel } from './choices.js';
import type { FaultPlot } from './fault-choice.js';
import { barsOf, namesShare, type Row, rowsOf, settingsIn, shownLabel } from './fault-rows.js';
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
import { allNames, NO_FAULT_NAMES, systemNames } from './names.js';
import { scaleEstimate } from './scale-estimate.js';
import { axisTitle, failedWords, isUnbounded, THROUGHPUT } from './statistic.js';
import { labelLinesWithin, textPx } from './wrap.js';

/** Labels are wrapped so that they take at most this share of the width. */
const MAX_LABEL_SHARE = 0.32;
/** The panels of systems that would get less room go on in another line. */
const MIN_PANEL_PX = 85;
/** In a narrower picture, as a column is for letters of 10 pt, panels stand below each other. */
const MIN_TWO_PANELS_PX = 250;

/** Returns the lines of each row's label. */
function labelsOf(plot: FaultPlot, widthPx: number): string[][] {
  return rowsOf(plot).map(({ label }) =>
    labelLinesWithin(shownLabel(label, plot), FONT_PX, MAX_LABEL_SHARE * widthPx),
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

/** Two such plots have no room beside each other. */
export function hasKindsSideBySide(plot: FaultPlot): boolean {
  return kindsOf(plot).length > 1 && plot.published.length === 0 && bySystem(plot.means).length === 1;
}

/**
 * Draws a bar for the baseline and for each fault. Reads and writes stand side by side. If systems or 2022 do, each kind has a line of panels.
 * @param labelPx the room for labels, which plots below each other share
 */
export function faultPart(plot: FaultPlot, widthPx: number, labelPx?: number): Part {
  const { statistic, means, published, leftOut, choices } = plot;
  const rows = rowsOf(plot);
  const kinds = kindsOf(plot);
  const byKind = kinds.map((kind) => panelsOf(plot, rows, kind, kinds.length > 1));
  if (published.length > 0)
    byKind[0]?.unshift({
      title: relabel(choices, PANEL_2022),
      axisTitle: axisOf(plot, 'read'),
      colour: '$ended',
      scale: choices.shares ? 'read' : PANEL_2022,
      cells: rows.map((row) => cell2022(row, plot)),
    });
  const roomPx = widthPx - PADDING_PX - (labelPx ?? labelWidthPx(plot, widthPx));
  const sideBySide =
    bySystem(means).length > 1 || published.length > 0
      ? byKind.flatMap((panels) => inLines(panels, roomPx / MIN_PANEL_PX))
      : [byKind.flat()];
  const lines = widthPx < MIN_TWO_PANELS_PX ? byKind.flat().map((panel) => [panel]) : sideBySide;
  const layout = {
    labels: labelsOf(plot, widthPx),
    groupStarts: rows.flatMap(({ startsGroup }, i) => (startsGroup ? i : [])),
    labelPx,
    panelPx: roomPx / Math.max(...lines.map(({ length }) => length)) - PANEL_GAP_PX + 4,
    scale: choices.scale ?? (statistic === THROUGHPUT ? 'linear' : undefined),
  };
  return {
    heading: headingOf(plot),
    choices,
    lines: lines.map((panels) => barPanels(panels, layout, lines.flat())),
    marks: barsOf(plot).filter((one) => one.means[statistic]),
    outageTrials: plot.outages.map(({ runs }) => runs.length),
    has2022: published.length > 0,
    leftOut: leftOut.flatMap(({ faults }) => faults),
  };
}

const kindsOf = ({ means }: FaultPlot) => KINDS.filter((kind) => means.some((one) => one.kind === kind));

function headingOf(plot: FaultPlot): string {
  const { statistic, role, levelsOf, choices } = plot;
  const kinds = kindsOf(plot);
  const measure =
    statistic === THROUGHPUT ? 'throughput' : `latency${kinds.length === 1 ? ` of ${kinds[0]}s` : ''}`;
  const subject = levelsOf ? capitalize(faultWords(levelsOf)) : 'Faults';
  const ownSubject = levelsOf && labelFor(choices, [subject, levelsOf, formerFaultWords(levelsOf)]);
  const rest = `${onRole(role)}: ${measure}`;
  return labelFor(choices, [`${subject} ${rest}`]) ?? `${ownSubject ?? subject} ${rest}`;
}

function axisOf({ statistic, choices }: FaultPlot, kind: Kind): string {
  const title = axisTitle(statistic, kind);
  return relabel(choices, choices.shares ? `${title.replace(' (ms)', '')} (%)` : title);
}

export function faultOffer(chosen: FaultPlot): Offer {
  const plot = { ...chosen, choices: { ...chosen.choices, labels: {} } };
  const { means, published, statistic, available, choices } = plot;
  const rows = rowsOf(plot).map(
    (row): Names => [shownLabel(row.label, plot), row.label, ...settingsIn(row).flatMap(allNames)],
  );
  const texts = [
    ...(published.length > 0 ? [PANEL_2022] : []),
    headingOf(plot),
    ...kindsOf(plot).map((kind) => axisOf(plot, kind)),
  ];
  // “No fault” is always the first row, so a list of faults may begin with it
  const namesBaseline = isAmong(choices.faults?.[0] ?? '', NO_FAULT_NAMES);
  return {
    options: CHOICE_NAMES.filter((name) => name !== 'statistic' || statistic !== THROUGHPUT),
    faults: namesBaseline ? [NO_FAULT_NAMES, ...available] : available,
    labels: [...rows, ...means.map(systemNames(means)), ...texts.map((text): Names => [text])],
  };
}

/** A panel for each system. Its title has the number of workers if the systems differ in it. */
function panelsOf(plot: FaultPlot, rows: readonly Row[], kind: Kind, namesKind: boolean): Panel[] {
  const { means, published, choices } = plot;
  const titleOf = systemTitles(means, published.length > 0, choices);
  const hasOneLoad = (all: readonly Mean[]) => new Set(all.map(({ workers }) => workers)).size === 1;
  return bySystem(means.filter((one) => one.kind === kind)).map((system) => {
    const [first] = system;
    const load =
      hasOneLoad(system) && !hasOneLoad(means) && first.workers && counted(first.workers, 'worker');
    const name = commaList(titleOf(first), load);
    return {
      title: namesKind ? kindTitle(name, `${kind}s`) : name,
      axisTitle: axisOf(plot, kind),
      colour: '$measured',
      scale: kind,
      cells: rows.map((row) => cellOf(row, systemKey(first), kind, plot)),
    };
  });
}

function cell2022(row: Row, { choices }: FaultPlot): Cell {
  const { published, isBaseline, level2022 } = row;
  // 2022 ran further levels, of which it published no latency
  const absence = choices.faults ? 'not published' : NOT_MEASURED;
  if (!published) return { text: isBaseline ? '' : absence };
  const value = round(choices.shares ? 100 * published.ratio : published.value);
  const text = commaList(shareWords(published.ratio), namesShare(row) && level2022);
  return { text, value, low: null, high: null };
}

function cellOf(
  { means, outages, isBaseline }: Row,
  system: string,
  kind: Kind,
  { statistic, choices }: FaultPlot,
): Cell {
  const outage = outages?.find((one) => systemKey(one) === system);
  if (outage)
    return {
      text: commaList(someLostWords(outage.runs, false), meanDisruptionWords(outage, { isShort: true })),
    };
  const bar = means.find((one) => systemKey(one) === system && one.kind === kind);
  if (bar && isUnbounded(bar, statistic)) return { text: `${failedWords(statistic)} failed` };
  const mean = bar?.means[statistic];
  if (!mean) return { text: NOT_MEASURED };
  const share = isBaseline ? { value: 1, low: null, high: null } : bar.ratios[statistic];
  const text = `${share ? shareWords(share.value) : 'no baseline'}${signsOf([bar])}`;
  if (!choices.shares) return { text, ...scaleEstimate(mean) };
  return share ? { text, ...scaleEstimate(share, 100) } : { text };
}
