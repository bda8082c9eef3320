// Lays out the plots of faults: bars, and curves for the faults that were measured at several loads.

import { capitalize, uncapitalize } from '../../../common/capitalize.js';
import { groupBy } from '../../../common/group.js';
import { faultLabel, joinWithCommas } from '../../../format/phrases.js';
import { loadCurveKey } from '../../../results/derived/baseline.js';
import { levelKey } from '../../../results/derived/configurations.js';
import { bySystem, systemKey } from '../../../results/derived/systems.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { formatFaultVariant } from '../../../vocabulary/fault-labels.js';
import { type BarRow, barTable, labelWidth } from '../bar-table.js';
import { relabel } from '../choices.js';
import { curvePanel } from '../curve-panel.js';
import type { Strip } from '../layout/layout.js';
import { type LoadSeries, loadPanels, variantOf } from '../load/panels.js';
import { axisNames, type DrawnStatistic, formatMetric, THROUGHPUT } from '../statistic.js';
import { systemLabel } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import {
  type ChosenFaults,
  everyFault,
  type Faults,
  filterFaults,
  type Remark,
  withBaselines,
} from './choice.js';
import { finalLabel, rowLabels } from './labels.js';
import { barAxis, barRow, cellsIn, faultRows, headingRow } from './rows.js';

export interface FaultPlot extends ChosenFaults {
  statistic: DrawnStatistic;
}

/** Reads stand above writes, and each system has a column. */
export function faultStrips(plot: FaultPlot, width: number): Strip[] {
  const { statistic, choices } = plot;
  const curves = faultCurves(plot);
  const onCurve = new Set(curves.flatMap(({ points }) => points));
  const bars = { ...plot, means: plot.means.filter((mean) => !onCurve.has(mean)) };
  // a load without a value has no point on its curve, so its row must name it
  const labelOf = rowLabels(plot);
  const systems = bySystem<ConfigurationSummary | Remark>(
    bars.means.length > 0 ? bars.means : everyFault(bars),
  ).map(([first]) => first);
  const hasColumn = (fault: ConfigurationSummary | Remark) =>
    systems.some((system) => systemKey(system) === systemKey(fault));
  // a system without any bar would waste a column
  const otherSystems = bars.outages
    .filter((fault) => !hasColumn(fault))
    .map((fault) => ({
      label: joinWithCommas(labelOf(fault), systemLabel(fault, everyFault(bars), choices)),
      cells: [],
      remark: fault.text,
    }));
  const isRelative =
    (choices.shares || systems.length > 1) && bars.means.some(({ ratios }) => ratios[statistic]);
  const kinds = kindsIn(bars.means);
  const sections = kindsIn(kinds.length > 0 ? bars.means : plot.means.slice(0, 1)).map(
    (kind, i, { length }) => {
      const section = (heading: string | false, faults: Partial<Faults>) => {
        const rows = faultRows({ ...bars, ...filterFaults({ ...bars, ...faults }, hasColumn) }, labelOf);
        return heading && rows.length > 0 ? [headingRow(heading), ...rows] : rows;
      };
      const hasHeading = kind !== 'request' || length > 1;
      const rows = section(hasHeading && `${capitalize(kind)}s`, {
        means: bars.means.filter((mean) => mean.kind === kind),
        outages: [],
      });
      if (i === length - 1) rows.push(...section(hasHeading && 'All requests', { means: [] }));
      const cuts = systems.map((system) => ({ system: systemKey(system), kind, statistic, isRelative }));
      return { kind, rows: rows.map((row) => barRow(row, cuts)) };
    },
  );
  if (otherSystems.length > 0) sections.at(-1)?.rows.push({ label: 'Other systems' }, ...otherSystems);
  const allRows = sections.flatMap(({ rows }) => rows);
  const tables = isRelative ? sections.slice(0, 1).map(({ kind }) => ({ kind, rows: allRows })) : sections;
  const barStrips = tables.flatMap(({ kind, rows }) => {
    const axis = barAxis(cellsIn(rows), { kind, statistic, isRelative }, choices);
    const columns = systems.map((system) => ({
      title: systems.length > 1 ? systemLabel(system, systems, choices) : '',
      axis,
    }));
    return barTable(columns, rows, width, labelWidth(allRows, width));
  });
  const hasRates = curves.every(({ points }) => points.every(({ means }) => means.throughput_per_s));
  const x = statistic !== THROUGHPUT && hasRates ? THROUGHPUT : 'load';
  return [
    ...loadPanels(curves, x, statistic, choices).map((panel) => curvePanel(panel, width)),
    ...barStrips,
  ];
}

/** A curve for each fault that has several loads, and for its baseline. */
export function faultCurves(plot: FaultPlot): LoadSeries[] {
  if (plot.choices.shares) return [];
  const curveKey = (mean: ConfigurationSummary) =>
    [
      systemKey(mean),
      mean.session,
      loadCurveKey(mean),
      formatFaultVariant(mean),
      levelKey(mean),
      mean.kind,
    ].join();
  const measured = plot.means.filter((mean) => mean.means[plot.statistic] && loadOf(mean) > 0);
  const isCurve = (points: readonly ConfigurationSummary[]) =>
    points.length > 1 && new Set(points.map(loadOf)).size === points.length;
  const onCurves = withBaselines([...groupBy(measured, curveKey).values()].filter(isCurve).flat());
  const curves = [...groupBy(onCurves, curveKey).values()];
  const hasSystems = bySystem(onCurves).length > 1;
  const hasVariants = new Set(onCurves.map(variantOf)).size > 1;
  return curves.flatMap((points) => {
    const [first] = points;
    if (!first) return [];
    const fault = finalLabel(first, faultLabel(first), plot);
    return {
      label: joinWithCommas(
        hasSystems && systemLabel(first, onCurves, plot.choices),
        fault,
        hasVariants && variantOf(first),
      ),
      points,
    };
  });
}

/** Both roles in one table, on relative axes. Each statistic and operation type has a column, and each system a section. */
export function roleTable(
  faults: ChosenFaults,
  statistics: readonly DrawnStatistic[],
  width: number,
): { strips: Strip[]; labelPx: number } {
  const { choices } = faults;
  const labelOf = rowLabels(faults);
  const isRelative = faults.means.some(({ baseline }) => baseline);
  const cuts = statistics.flatMap((statistic) =>
    kindsIn(faults.means).map((kind) => ({ statistic, kind, isRelative })),
  );
  const systems = bySystem(everyFault(faults)).map(([first]) => first);
  const rows = systems.flatMap((first, systemIndex) => {
    const system = systemKey(first);
    const own = { ...faults, ...filterFaults(faults, (fault) => systemKey(fault) === system) };
    const prefix = systems.length > 1 && systemLabel(first, systems, choices);
    return faultRows(own, labelOf, true).flatMap((row, i): BarRow | BarRow[] => {
      const label =
        prefix && (row.isBaseline || row.items.length === 0)
          ? `${prefix}: ${uncapitalize(row.label)}`
          : row.label;
      const [item] = row.items;
      if (item && 'text' in item) return { label, cells: [], remark: item.text };
      const bars = barRow(
        { ...row, label },
        cuts.map((cut) => ({ ...cut, system })),
      );
      // an empty heading ends the section above a further baseline
      return row.isBaseline && systemIndex + i > 0 ? [{ label: ' ' }, bars] : bars;
    });
  });
  const columns = cuts.map((cut) => {
    const cells = rows.flatMap(({ cells = [] }) =>
      cells.filter((_, i) => cuts[i]?.statistic === cut.statistic),
    );
    const axis = barAxis(cells, cut, choices);
    const title = capitalize(formatMetric(cut.statistic, cut.kind)).replace('P99', 'p99');
    const names = [...axisNames(cut.statistic, cut.kind, true), ...axisNames(cut.statistic, cut.kind)];
    return {
      title: relabel(choices, title, ...names),
      axis: isRelative ? { ...axis, title: axis.isLog ? 'log scale' : '' } : axis,
    };
  });
  return { strips: barTable(columns, rows, width), labelPx: labelWidth(rows, width) };
}
