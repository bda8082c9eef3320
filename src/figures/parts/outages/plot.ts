// The picture of `databases` and `at-a-glance`: systems by faults.

import { FLAGGED } from '../../../format/cells.js';
import { type OutageSummary, UNTIL_LIFTED } from '../../../format/outage-summary.js';
import { joinWithCommas } from '../../../format/phrases.js';
import { sumOf } from '../../../results/core/interval.js';
import type { Flag } from '../../../vocabulary/flags.js';
import { PAGE_HEIGHT_PX } from '../../render/fixed-layout.js';
import type { Spec } from '../figure.js';
import { contentWidth, stackSpec } from '../layout/layout.js';
import { type LegendEntry, legend } from '../layout/legend.js';
import type { CaptionParts } from '../text/captions.js';
import type { Relabel } from '../text/remaining-labels.js';
import { outageBar, outageLegend } from './bars.js';
import { remarkCell, seriesIn, type TrialCell, withRoomForTrials } from './trial-cell.js';
import { type TrialRow, type TrialTable, trialTable } from './trial-table.js';

export interface OutageCell extends OutageSummary {
  /** A cell with a flag gets a dagger. */
  flags: readonly Flag[];
}

export interface OutageRow {
  system: string;
  client: string;
  /** The variants of a system stand together. */
  family: string;
  warnings: readonly string[];
  /** Set in a further row of a system, for a fault that has no column. */
  specialFault?: string;
  /** One for each fault. A text says why there is no outage to draw. */
  cells: readonly (OutageCell | string)[];
}

export interface OutagePlot {
  heading: string;
  faults: readonly string[];
  rows: readonly OutageRow[];
}

const DAGGER = { shape: 'M0,-1V1M-0.5,-0.4H0.5', size: 64, stroke: '$ink', strokeWidth: 0.8 };
/** A page also needs room for the heading, the legend and the note. */
const MAX_TABLE_PX = PAGE_HEIGHT_PX - 110;
/** With less width for each fault, a small table has its faults below each other. */
const MIN_PX_PER_FAULT = 120;
const MAX_STACKED_ROWS = 12;

export function outageSpec(
  given: OutagePlot,
  caption: CaptionParts,
  widthPx: number,
  relabel: Relabel,
): Spec {
  // a name cannot be replaced once it is wrapped
  const rows = given.rows.map((row) => ({
    ...row,
    system: relabel(row.system),
    client: relabel(row.client),
  }));
  const plot = { ...given, rows, faults: given.faults.map(relabel) };
  const width = contentWidth(widthPx);
  const table = tableOf(plot, width);
  let strips = trialTable(table, width);
  // the caption names the clients too
  if (sumOf(strips.map(({ height }) => height)) > MAX_TABLE_PX)
    strips = trialTable(
      tableOf({ ...plot, rows: rows.map((row) => ({ ...row, client: '' })) }, width),
      width,
    );
  const cells = table.rows.flatMap((row) => row.cells);
  const entries = [...outageLegend(outagesIn(plot)), ...seriesIn(cells, []), ...flagEntries(plot)];
  return stackSpec([legend(entries, width), ...strips], plot.heading, caption, widthPx);
}

export function outagesIn({ rows }: Pick<OutagePlot, 'rows'>): OutageCell[] {
  return rows.flatMap(({ cells }) => cells.filter((cell) => typeof cell !== 'string'));
}

/** A single system gets a row for each fault, which leaves more room for its bars. */
function tableOf(plot: OutagePlot, width: number): TrialTable {
  const areAllGaps = outagesIn(plot).every(({ isLongestGap }) => isLongestGap);
  const axisTitle = areAllGaps ? 'Longest time without a response (s)' : 'Outage (s)';
  const cellsOf = (row: OutageRow) => row.cells.map((cell) => trialCellOf(cell, areAllGaps));
  const [first, second] = plot.rows;
  if (first && !second) {
    const faultRows = cellsOf(first).map((cell, i) => ({
      label: plot.faults[i] ?? '',
      details: [],
      group: '',
      cells: [withRoomForTrials(cell)],
    }));
    const details = joinWithCommas(first.client, ...first.warnings);
    return {
      headings: [details ? `${first.system} (${details})` : first.system],
      rows: faultRows,
      axisTitle,
    };
  }
  const rows = plot.rows.map((row, i) => ({
    ...labelOf(row, plot.rows[i - 1]),
    group: row.family,
    cells: cellsOf(row),
  }));
  const isCramped = width < MIN_PX_PER_FAULT * plot.faults.length;
  const canStack =
    rows.length * plot.faults.length <= MAX_STACKED_ROWS && !plot.rows.some((row) => row.specialFault);
  const table = { headings: plot.faults, rows, axisTitle };
  return isCramped && canStack ? stacked(table) : table;
}

/** Turns each column into a section of rows. */
function stacked({ headings, rows, axisTitle }: TrialTable): TrialTable {
  const sections = headings.map((heading, i) =>
    rows.map((row) => ({ ...row, group: heading, cells: row.cells.slice(i, i + 1).map(withRoomForTrials) })),
  );
  return { headings: [''], rows: sections.flat(), axisTitle, namesGroups: true };
}

function labelOf(row: OutageRow, above: OutageRow | undefined): Pick<TrialRow, 'label' | 'details'> {
  if (row.specialFault) return { label: row.specialFault, details: [] };
  const detailOf = ({ client, warnings }: OutageRow) => joinWithCommas(shortClient(client), ...warnings);
  const isRepeated = above?.family === row.family && detailOf(above) === detailOf(row);
  return { label: row.system, details: isRepeated ? [] : [detailOf(row)] };
}

/** Of a list of packages with their versions, only the first is named. */
function shortClient(client: string): string {
  return client.replace(/^(\S+ \d[^\s,]*), \S+ \d+\..*/, '$1 …');
}

function trialCellOf(cell: OutageCell | string, areAllGaps: boolean): TrialCell {
  if (typeof cell === 'string') return remarkCell(cell);
  const warnings = cell.isLongestGap && !areAllGaps ? [...cell.warnings, 'longest gap'] : cell.warnings;
  return {
    text: cell.text && cell.flags.length > 0 ? `${cell.text}${FLAGGED}` : cell.text,
    segments: [{ length: cell.seconds ?? 0, series: outageBar(cell) }],
    trials: cell.recoveredS,
    lowerBounds: cell.unrecoveredS,
    remarks: [
      ...(cell.lostText ? [{ text: cell.lostText, isAlarming: true }] : []),
      ...warnings.filter((text) => text !== UNTIL_LIFTED).map((text) => ({ text })),
    ],
  };
}

function flagEntries(plot: OutagePlot): LegendEntry[] {
  const flags = outagesIn(plot).flatMap((cell) => cell.flags);
  if (flags.length === 0) return [];
  const label = flags.every((flag) => flag === 'load_behind') ? 'Load generator lagged' : 'Flagged runs';
  return [{ label, style: DAGGER }];
}
