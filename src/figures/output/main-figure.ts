// Which figure a reader sees first.

import type { Queryable } from '../../results/core/query.js';
import { runsAsTrials } from '../../results/derived/trials.js';
import { effectsOf } from '../../results/findings/effects.js';
import { findingsOf } from '../../results/findings/findings.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import { ROLES } from '../../results/performance/order.js';
import { sweepFigureName } from '../faults.js';
import { hasSeveralLoads } from '../parts/load/plot.js';

const ROLE_FIGURES = ['throughput', 'latency'].flatMap((quantity) =>
  ROLES.map((role) => `${role}-${quantity}`),
);

/** The figures that show the first finding, and then the usual ones. The main figure is the first that can be drawn. */
export async function mainFigureNames(data: Queryable): Promise<string[]> {
  const [first] = await findingsOf(data);
  const names = [...(first?.figures ?? []), ...(await usualFigures(data))];
  // the levels of an experiment's only fault are a curve
  const sweep = await sweepFigureName(data);
  if (sweep) names.splice(names.indexOf('overview'), 0, sweep);
  return [...new Set(names)];
}

async function usualFigures(data: Queryable): Promise<string[]> {
  const hasRatios = (await effectsOf(data)).length > 0;
  const hasTimedFault = (await runsAsTrials(data)).some(({ inject_at_s }) => inject_at_s);
  const hasCurve = hasSeveralLoads({ curves: await loadCurves(data) });
  return [
    ...(hasTimedFault && !hasRatios ? ['timeline'] : []),
    ...['overview', ...ROLE_FIGURES],
    ...(hasCurve ? ['baseline'] : []),
    ...['stated-outages', 'timeline', 'baseline', 'every-request'],
  ];
}
