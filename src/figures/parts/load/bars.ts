// The bars of the figure `baseline`, for systems that were measured at a single load.

import { capitalize } from '../../../common/capitalize.js';
import { formatRowWarnings } from '../../../format/failed-runs.js';
import { joinWithCommas } from '../../../format/phrases.js';
import type { Kind } from '../../../results/derived/find-service-levels.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { barTable } from '../bar-table.js';
import type { BarCell, BarColumn, BarRow } from '../bars/types.js';
import { barAxis } from '../faults/cells.js';
import type { Strip } from '../layout/layout.js';
import { drawnEstimate } from '../layout/scale-estimate.js';
import { absenceText, amountText, type DrawnStatistic, formatMetric } from '../statistic.js';
import { kindsIn } from '../text/operation-types.js';
import { loadText } from './panels.js';
import { type LoadPlot, seriesOf, statisticsOf } from './plot.js';

/** Draws a table for each operation type, with a row for each summary and a column for each statistic. */
export function singleLoadBars(
  plot: LoadPlot,
  summaries: readonly ConfigurationSummary[],
  width: number,
): Strip[] {
  return kindsIn(summaries).flatMap((kind) => {
    const rows = rowsOf(plot, summaries, kind);
    return barTable(columnsOf(plot, rows, kind), rows, width);
  });
}

function rowsOf(plot: LoadPlot, summaries: readonly ConfigurationSummary[], kind: Kind): BarRow[] {
  const statistics = statisticsOf(plot);
  const loadsDiffer = new Set(summaries.map(loadOf)).size > 1;
  const rows: BarRow[] = [];
  for (const series of seriesOf(plot)) {
    for (const summary of series.points) {
      if (summary.kind !== kind || !summaries.includes(summary)) continue;
      const showsLoad = loadsDiffer && loadOf(summary) > 0;
      rows.push({
        label: joinWithCommas(series.label, showsLoad && loadText(summary)),
        cells: statistics.map((statistic) => cellOf(summary, statistic)),
      });
    }
  }
  return rows;
}

function cellOf(summary: ConfigurationSummary, statistic: DrawnStatistic): BarCell {
  const mean = drawnEstimate(summary, statistic);
  if (!mean) return { text: absenceText(summary, statistic) };
  return { bar: mean, text: joinWithCommas(amountText(statistic, mean.value), formatRowWarnings(summary)) };
}

function columnsOf(plot: LoadPlot, rows: readonly BarRow[], kind: Kind): BarColumn[] {
  return statisticsOf(plot).map((statistic, columnIndex) => {
    const cells = rows.flatMap((row) => row.cells?.[columnIndex] ?? []);
    return {
      title: capitalize(formatMetric(statistic, kind)),
      axis: barAxis(cells, { statistic, kind, isRelative: false }, plot.choices),
    };
  });
}
