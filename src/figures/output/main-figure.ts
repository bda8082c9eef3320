import type { Queryable } from '../../results/core/query.js';
import { findingsOf } from '../../results/findings/findings.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import { ROLES } from '../../results/performance/order.js';
import { sweepFigureName } from '../faults.js';
import { hasSeveralLoads } from '../parts/load/plot.js';

const ROLE_FIGURES = ['throughput', 'latency'].flatMap((quantity) =>
  ROLES.map((role) => `${role}-${quantity}`),
);

/** The figures that show the first finding, followed by those for a dataset without one. The main figure is the first that can be drawn. */
export async function mainFigureNames(data: Queryable): Promise<string[]> {
  const [first] = await findingsOf(data);
  const curve = hasSeveralLoads({ curves: await loadCurves(data) }) ? ['baseline'] : [];
  const usual = [
    'fault-curves',
    'overview',
    ...ROLE_FIGURES,
    ...curve,
    'stated-outages',
    'timeline',
    'baseline',
  ];
  const names = [...(first?.figures ?? []), ...usual, 'every-request'];

  // the levels of an experiment's only fault are a curve
  const sweep = await sweepFigureName(data);
  if (sweep) names.splice(names.indexOf('overview'), 0, sweep);
  return [...new Set(names)];
}
