// Lays out latency distributions. Each role, operation type, system and baseline has a column, with the CDF above its tail.

import { groupBy } from '../../../common/group.js';
import { faultLabels } from '../../../format/labels.js';
import { capitalize, joinWithCommas, onRole, onTargets, uncapitalize } from '../../../format/phrases.js';
import { bySystem } from '../../../results/derived/systems.js';
import type { Distribution } from '../../../results/performance/latency-distributions.js';
import { ROLES, roleOf } from '../../../results/performance/order.js';
import { type Choices, type Names, relabel } from '../choices.js';
import {
  beside,
  boldLinesOf,
  chunks,
  GAP_PX,
  LINE_PX,
  linesOf,
  type Strip,
  textLines,
  textPanel,
} from '../layout/layout.js';
import { legend } from '../layout/legend.js';
import { margin } from '../layout/panel.js';
import { type Axis, scaleFor } from '../layout/ticks.js';
import { systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import { CDF_PANEL_PX, type CdfFrame, type CdfLine, cdfPanel, tailPanel } from './cdf-panel.js';
import type { DistributionPlot } from './choice.js';
import { legendEntries, lineMaker } from './lines.js';

interface Column {
  role: string;
  /** Neighbours share it. */
  heading: string;
  title: string;
  x: Axis;
  lines: CdfLine[];
}

const AXIS_TITLES = { latency: 'Latency (ms)', cdf: 'CDF', tail: '1 − CDF' };
const MARGIN_PX = 50;
const MIN_COLUMN_PX = 74;
const SPACING_PX = 4;
const X_AXIS_PX = 2 * LINE_PX + 6;

const roomIn = (width: number) => width - MARGIN_PX + GAP_PX;

export function rowsOf(plot: DistributionPlot, width: number): Column[][] {
  return inRows(columnsOf(plot), roomIn(width) / (MIN_COLUMN_PX + GAP_PX));
}

export function distributionStrips(plot: DistributionPlot, width: number): Strip[] {
  const rows = rowsOf(plot, width);
  const columnPx = Math.floor(roomIn(width) / Math.max(...rows.map(({ length }) => length))) - GAP_PX;
  const decades = tailDecades(rows.flat().flatMap(({ lines }) => lines));
  return rows.map((row) => {
    const panels = (draw: (lines: CdfLine[], frame: CdfFrame) => object, yTitle: string, height: number) =>
      beside(margin(MARGIN_PX), {
        panels: row.map(({ lines, x }, i) =>
          draw(lines, {
            x,
            width: columnPx,
            decades,
            yTitle: i === 0 ? relabel(plot.choices, yTitle) : undefined,
          }),
        ),
        height,
      });
    return keptTogether([
      headings(row, columnPx),
      panels(cdfPanel, AXIS_TITLES.cdf, CDF_PANEL_PX + LINE_PX),
      panels(tailPanel, AXIS_TITLES.tail, CDF_PANEL_PX + LINE_PX / 2 + X_AXIS_PX),
      legend(
        legendEntries(
          row.flatMap(({ lines }) => lines),
          plot.choices,
        ),
        width,
      ),
    ]);
  });
}

const roleHeading = (faults: readonly Distribution[]) => `Fault ${onTargets(faults)}`;
const kindHeading = (kind: string) => `${capitalize(kind)}s`;

/** The headings and axis titles, which the option `labels` can replace. */
export function fixedTexts({ means }: DistributionPlot): Names[] {
  const texts = [
    ...means.map((fault) => `Fault ${onRole(roleOf(fault))}`),
    ...[...groupBy(means, roleOf).values()].map(roleHeading),
    ...kindsIn(means).map(kindHeading),
    ...Object.values(AXIS_TITLES),
  ];
  return texts.map((text) => [text]);
}

function columnsOf(plot: DistributionPlot): Column[] {
  const { means, choices } = plot;
  const lineOf = lineMaker(plot);
  const hasSystems = bySystem(means).length > 1;
  const groups = ROLES.flatMap((role) =>
    kindsIn(means).flatMap((kind) =>
      bySystem(means.filter((fault) => roleOf(fault) === role && fault.kind === kind)),
    ),
  );
  return groups.flatMap((faults) => {
    const [first] = faults;
    const role = relabel(
      choices,
      roleHeading(means.filter((fault) => roleOf(fault) === roleOf(first))),
      `Fault ${onRole(roleOf(first))}`,
    );
    const kind = relabel(choices, kindHeading(first.kind));
    const baselines = new Map(
      faults.flatMap(({ baseline }) => (baseline ? [[baseline.setting, baseline] as const] : [])),
    );
    const loadOf = faultLabels([...baselines.values()], () => '');
    return [...baselines].map(([setting, baseline]) => ({
      role,
      heading: hasSystems ? `${role}: ${uncapitalize(kind)}` : role,
      title: joinWithCommas(hasSystems ? systemLabel(first, means, choices) : kind, loadOf(baseline)),
      x: latencyAxis(
        means.filter((fault) => fault.kind === first.kind),
        choices,
      ),
      lines: [baseline, ...faults.filter((fault) => fault.baseline?.setting === setting)].map(lineOf),
    }));
  });
}

function latencyAxis(faults: readonly Distribution[], choices: Choices): Axis {
  const points = faults.flatMap(({ cdf, baseline }) => [...cdf, ...(baseline?.cdf ?? [])]);
  const latencies = points.map(({ ms }) => ({ value: ms.value, low: null, high: null }));
  return { ...scaleFor(latencies, true), title: relabel(choices, AXIS_TITLES.latency) };
}

function tailDecades(lines: readonly CdfLine[]): number {
  const highest = Math.max(0.99, ...lines.map(({ distribution }) => distribution.tail.at(-1)?.share ?? 0));
  return Math.ceil(-Math.log10(1 - highest) - 1e-6);
}

/** Breaks between roles first, then between headings, and then anywhere. */
function inRows(columns: readonly Column[], maxLength: number): Column[][] {
  const splitByHeading = (row: readonly Column[]) =>
    row.length <= maxLength ? [row] : [...groupBy(row, ({ heading }) => heading).values()];
  const rows: Column[][] = [];
  for (const ofRole of groupBy(columns, ({ role }) => role).values()) {
    const last = rows.at(-1);
    if (last && last.length + ofRole.length <= maxLength) last.push(...ofRole);
    else rows.push([...ofRole]);
  }
  return rows.flatMap(splitByHeading).flatMap((row) => chunks(row, maxLength));
}

function headings(row: readonly Column[], columnPx: number): Strip {
  const leftOf = (index: number) => MARGIN_PX + index * (columnPx + GAP_PX);
  const shared = [...groupBy(row, ({ heading }) => heading)].map(([heading, { length }]) => ({
    dx: leftOf(row.findIndex((column) => column.heading === heading)),
    lines: boldLinesOf(heading, length * (columnPx + GAP_PX) - GAP_PX),
  }));
  const titles = row.map(({ title }, i) => ({ dx: leftOf(i), lines: linesOf(title, columnPx) }));
  const heightOf = (blocks: typeof titles) => LINE_PX * Math.max(...blocks.map(({ lines }) => lines.length));
  const height = heightOf(shared) + heightOf(titles);
  const texts = [
    ...shared.flatMap(({ dx, lines }) => textLines(lines, 0, { dx, bold: true })),
    ...titles.flatMap(({ dx, lines }) => textLines(lines, height - LINE_PX * lines.length, { dx })),
  ];
  return { panels: [textPanel(texts, columnPx)], height };
}

/** Stacks strips, so that no page ends between them. */
function keptTogether(strips: readonly Strip[]): Strip {
  const vconcat = strips.map(({ panels }) => ({ bounds: 'flush', spacing: GAP_PX, hconcat: panels }));
  return {
    panels: [{ spacing: SPACING_PX, vconcat }],
    height: strips.reduce((sum, { height }) => sum + height + SPACING_PX, 0),
  };
}
