// The panels of `baseline` that show a measure of each node against the load.

import { groupBy } from '../../../common/group.js';
import { capitalize, joinWithCommas } from '../../../format/phrases.js';
import type { Queryable } from '../../../results/core/query.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import { nodeMeans } from '../../../results/performance/node-means.js';
import { NODE_MEASURES, type NodeMeasure } from '../../../vocabulary/node-measures.js';
import type { CurvePanel, CurvePoint } from '../curve-panel.js';
import { exactly } from '../layout/scale-estimate.js';
import { scaleFor } from '../layout/ticks.js';
import { loadTitle } from './panels.js';
import { type LoadPlot, seriesOf } from './plot.js';

type NodePoint = CurvePoint & { name: string };

/** A panel for each curve and operation type that has the measure. All have the same y axis. */
export async function nodePanels(
  data: Queryable,
  plot: LoadPlot,
  measure: NodeMeasure,
): Promise<CurvePanel[]> {
  const groups: { heading: string; xTitle: string; points: NodePoint[] }[] = [];
  for (const series of seriesOf(plot))
    for (const [kind, summaries] of groupBy(series.points, (summary) => summary.kind)) {
      const points: NodePoint[] = [];
      for (const summary of summaries)
        for (const [name, mean] of await nodeMeans(data, summary, measure))
          points.push({ name, x: exactly(loadOf(summary)), y: mean });
      const heading = joinWithCommas(`${capitalize(kind)}s`, series.label);
      if (points.length > 0) groups.push({ heading, xTitle: loadTitle(summaries[0]), points });
    }

  const { name, unit } = NODE_MEASURES[measure];
  const title = `${measure === 'memory' ? 'Peak' : 'Mean'} ${name} of each node (${unit})`;
  const y = { ...scaleFor(groups.flatMap(({ points }) => points.map((point) => point.y))), title };
  return groups.map(({ heading, xTitle, points }) => ({
    heading,
    height: 80,
    x: { ...scaleFor(points.map((point) => point.x)), title: xTitle },
    y,
    curves: [...groupBy(points, (point) => point.name)].map(([label, own], style) => ({
      label,
      style,
      points: own,
    })),
  }));
}
