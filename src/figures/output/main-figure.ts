// Which figure a reader sees first.

import { orEmpty, type Queryable } from '../../results/core/query.js';
import { type Impact, impacts } from '../../results/derived/impacts.js';
import { runsAsTrials } from '../../results/derived/trials.js';
import { effectsOf } from '../../results/findings/effects.js';
import { findingsOf } from '../../results/findings/findings.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import { ROLES } from '../../results/performance/order.js';
import { plannedFaults } from '../../results/runs/milestones.js';
import { hasPhases } from '../../results/runs/phase-rates.js';
import { typicalConfigurations } from '../../results/runs/timeline-choice.js';
import { isFault } from '../../vocabulary/faults.js';
import { sweepFigureName } from '../faults.js';
import { hasSeveralLoads } from '../parts/load/plot.js';

const ROLE_FIGURES = ['throughput', 'latency'].flatMap((quantity) =>
  ROLES.map((role) => `${role}-${quantity}`),
);

/** The figures that show the first finding that is not of the baseline alone, and then the usual ones. The main figure is the first that can be drawn. */
export async function mainFigureNames(data: Queryable): Promise<string[]> {
  const findings = await findingsOf(data);
  const first = findings.find(({ figures }) => figures[0] !== 'baseline') ?? findings[0];
  const names = [...(first?.figures ?? []), ...(await usualFigures(data))];
  const isOfMeans = !first || first.type === 'slowdown' || first.type === 'failed-requests';
  if (isOfMeans && (await isToldOverTime(data))) names.unshift('timeline');
  // the levels of an experiment's only fault are a curve
  const sweep = await sweepFigureName(data);
  if (sweep) names.splice(names.indexOf('overview'), 0, sweep);
  return [...new Set(names)];
}

/** A bar would average over faults that come and go. The timeline must have room for all of them. */
async function isToldOverTime(data: Queryable): Promise<boolean> {
  const faulty = (await orEmpty(impacts(data))).filter(({ fault }) => isFault(fault));
  const changes = (configuration: Impact): boolean => {
    const startsS = new Set(plannedFaults(configuration).map(({ inject_at_s }) => inject_at_s));
    return hasPhases(configuration) && (configuration.lifted || startsS.size > 1);
  };
  return faulty.length > 0 && faulty.every(changes) && typicalConfigurations(faulty).length === faulty.length;
}

async function usualFigures(data: Queryable): Promise<string[]> {
  const hasRatios = (await effectsOf(data)).length > 0;
  const runs = await runsAsTrials(data);
  const hasTimedFault = runs.some(({ inject_at_s }) => inject_at_s);
  const hasCurve = hasSeveralLoads({ curves: await loadCurves(data) });
  return [
    ...(hasCurve && !runs.some(({ fault }) => isFault(fault)) ? ['baseline'] : []),
    ...(hasTimedFault && !hasRatios ? ['timeline'] : []),
    ...['overview', ...ROLE_FIGURES],
    ...(hasCurve ? ['baseline'] : []),
    ...['stated-outages', 'timeline', 'baseline', 'every-request'],
  ];
}
