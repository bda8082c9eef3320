// Lays out a plot of faults: curves for those measured at several loads, and bars for the rest.

import { capitalize } from '../../../common/capitalize.js';
import { formatMeanTrials } from '../../../format/impact.js';
import { joinWithCommas } from '../../../format/phrases.js';
import type { Kind } from '../../../results/derived/find-service-levels.js';
import { isUnrecovered } from '../../../results/derived/impacts.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import { barTable, labelWidth } from '../bar-table.js';
import type { BarColumn, BarRow } from '../bars/types.js';
import { curvePanel } from '../curve-panel.js';
import { GAP_PX, paragraphs, type Strip } from '../layout/layout.js';
import { legend } from '../layout/legend.js';
import type { LoadSeries } from '../load/panels.js';
import { systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import { ownLoadWords } from './caption.js';
import { barAxis, barRow } from './cells.js';
import { everyFault, type FaultItem, type FaultPlot } from './choice.js';
import { barColour, groupedRows, systemLegend, withRoomForText } from './grouped.js';
import { rowLabels } from './labels.js';
import { faultCurves, loadCurvePanels } from './peak-curves.js';
import { faultRows, type Labeller } from './rows.js';

export function faultStrips(plot: FaultPlot, width: number): Strip[] {
  const curves = faultCurves(plot);
  const bars = barsOutside(curves, plot);
  const barStrips = drawSections(sectionsOf(bars), bars, width);
  const curveStrips = loadCurvePanels(plot).map((panel) => curvePanel(panel, width));
  return [...curveStrips, ...barStrips, ...paragraphs(outageLines(bars), width)];
}

/** The part of a plot that is drawn as bars. */
interface BarPlot extends FaultPlot {
  /** One item of each system that gets a column. */
  systems: FaultItem[];
  /** Also those that have only curves. */
  allSystems: FaultItem[];
  /** The operation types that get a section. */
  kinds: Kind[];
  isRelative: boolean;
  labelOf: Labeller;
}

interface Section {
  kind: Kind;
  rows: BarRow[];
}

function barsOutside(curves: readonly LoadSeries[], plot: FaultPlot): BarPlot {
  const onCurves = new Set(curves.flatMap(({ points }) => points));
  const summaries = plot.means.filter((summary) => !onCurves.has(summary));
  const hasBars = summaries.length > 0;
  const systems = bySystem<FaultItem>(hasBars ? summaries : plot.outages).map(([first]) => first);
  const prefersRatios = plot.choices.shares || (systems.length > 1 && plot.choices.layout !== 'grouped');
  return {
    ...plot,
    means: summaries,
    systems,
    allSystems: hasBars ? bySystem(plot.means).map(([first]) => first) : systems,
    // Even without bars, the outages need a section.
    kinds: kindsIn(hasBars ? summaries : plot.means.slice(0, 1)),
    isRelative: prefersRatios && summaries.some(({ ratios }) => ratios[plot.statistic]),
    // The labels consider the curves too: a load without a value has no point, so its row must name the load.
    labelOf: rowLabels(plot),
  };
}

/** Returns a section for each operation type, with reads above writes. The last one also has the outages of several systems. */
function sectionsOf(plot: BarPlot): Section[] {
  const sections = plot.kinds.map((kind) => {
    const summaries = plot.means.filter((summary) => summary.kind === kind);
    const rows = rowsUnderHeading(`${capitalize(kind)}s`, { ...plot, means: summaries, outages: [] }, kind);
    return { kind, rows };
  });

  const last = sections.at(-1);
  if (last) last.rows.push(...outageRows(plot, last.kind));
  return sections.filter(({ rows }) => rows.length > 0);
}

function outageRows(plot: BarPlot, kind: Kind): BarRow[] {
  const outages = plot.outages.filter((outage) => hasColumn(outage, plot));
  return rowsUnderHeading('All requests', { ...plot, means: [], outages }, kind);
}

/** An outage has no place on the axis of the bars, so it stands below. */
function outageLines(plot: BarPlot): string[] {
  const all = everyFault(plot);
  return plot.outages
    .filter((outage) => !hasColumn(outage, plot))
    .map((outage) => {
      const system = bySystem(all).length > 1 && systemLabel(outage, all, plot.choices);
      const name = joinWithCommas(plot.labelOf(outage), system) + ownLoadWords([outage], plot.means);
      // such a text ends with its own count: `not recovered in 2 of 5`
      const countsTrials = outage.runs.length > 1 && outage.runs.some(isUnrecovered);
      return `${name}: ${outage.text}${countsTrials ? '' : formatMeanTrials([outage])}.`;
    });
}

/** Several systems compare their outages in a row. One that has no bar would waste a column. */
function hasColumn(item: FaultItem, { systems }: BarPlot): boolean {
  return systems.length > 1 && systems.some((system) => systemKey(system) === systemKey(item));
}

/** The heading is left out if the data does not distinguish reads from writes. */
function rowsUnderHeading(heading: string, plot: BarPlot, kind: Kind): BarRow[] {
  const { systems, kinds, statistic, isRelative } = plot;
  const columns = systems.map((system) => ({ system: systemKey(system), kind, statistic, isRelative }));
  const rows = faultRows(plot, plot.labelOf).map((row) => barRow(row, columns));
  const hasOperationTypes = kind !== 'request' || kinds.length > 1;
  return hasOperationTypes && rows.length > 0 ? [{ label: heading }, ...rows] : rows;
}

/** Ratios all fit on one axis, so their sections form one table. Otherwise each section has its own axis. */
function drawSections(sections: readonly Section[], plot: BarPlot, width: number): Strip[] {
  const [first] = sections;
  if (!first) return [];
  const allRows = sections.flatMap(({ rows }) => rows);
  const tables = plot.isRelative ? [{ kind: first.kind, rows: allRows }] : sections;
  const labelPx = labelWidth(allRows, width);
  if (plot.choices.layout === 'grouped' && plot.allSystems.length > 1)
    return groupedTables(tables, plot, width, labelPx);
  return tables.flatMap((table) => barTable(systemColumns(table, plot), table.rows, width, labelPx));
}

function groupedTables(tables: readonly Section[], plot: BarPlot, width: number, labelPx: number): Strip[] {
  const systems = plot.systems.map((system, index) => {
    const own = plot.means.find((mean) => systemKey(mean) === systemKey(system));
    return {
      name: systemLabel(system, plot.allSystems, plot.choices),
      colour: barColour(own?.systemNumber ?? index),
    };
  });
  const strips = tables.flatMap((table) => {
    const [column] = systemColumns(table, plot);
    if (!column) return [];
    const axis = plot.choices.xRange
      ? column.axis
      : withRoomForText(column.axis, table.rows, width - labelPx - GAP_PX);
    return barTable([{ title: '', axis }], groupedRows(table.rows, systems, labelPx), width, labelPx);
  });
  return [legend(systemLegend(systems), width), ...strips];
}

function systemColumns({ kind, rows }: Section, plot: BarPlot): BarColumn[] {
  const { systems, allSystems, statistic, isRelative, choices } = plot;
  const cells = rows.flatMap((row) => row.cells ?? []);
  const axis = barAxis(cells, { kind, statistic, isRelative }, choices);
  return systems.map((system) => ({
    title: allSystems.length > 1 ? systemLabel(system, allSystems, choices) : '',
    axis,
  }));
}
