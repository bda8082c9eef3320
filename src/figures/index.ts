// The list of figures. The build adds a user's own files in this folder through parts/added.ts.

import { statedOutageByRun } from '../results/derived/impacts.js';
import { CAMPAIGN_2022, STUDY } from '../vocabulary/shipped-data.js';
import baseline from './baseline.js';
import atAGlance from './diagnostics/at-a-glance.js';
import closedLoop from './diagnostics/closed-loop.js';
import dangerZone from './diagnostics/danger-zone.js';
import databases from './diagnostics/databases.js';
import errors from './diagnostics/errors.js';
import everyRequest from './diagnostics/every-request.js';
import evidence from './diagnostics/evidence.js';
import leaderOrFollower from './diagnostics/leader-or-follower.js';
import loadCurve from './diagnostics/load-curve.js';
import outageAnatomy from './diagnostics/outage-anatomy.js';
import witness from './diagnostics/witness.js';
import faults, { datasetSpecificFigures, sweepFigureName } from './faults.js';
import latencyDistribution from './latency-distribution.js';
import overview from './overview.js';
import { added } from './parts/added.js';
import { type FigureAlias, withAliases } from './parts/aliases.js';
import type { Figure, Queryable } from './parts/figure.js';
import published from './published.js';
import statedOutages from './stated-outages.js';
import timeline from './timeline.js';

const BUILT_IN: (Figure | Figure[])[] = [
  atAGlance,
  baseline,
  closedLoop,
  dangerZone,
  databases,
  errors,
  everyRequest,
  evidence,
  faults,
  latencyDistribution,
  leaderOrFollower,
  loadCurve,
  outageAnatomy,
  overview,
  published,
  timeline,
  witness,
];

/** The figures that exist for every dataset, in the order of the index page, followed by their aliases. */
export const figures: readonly Figure[] = withAliases([...BUILT_IN, ...added].flat().sort(byPageOrder));

/** Returns `figures` plus those that depend on the dataset, such as `packet-loss-follower-levels`. */
export async function figuresOf(data: Queryable): Promise<Figure[]> {
  const takenNames = new Set(figures.map(({ name }) => name));
  const candidates = await datasetSpecificFigures(data);
  if ((await statedOutageByRun(data)).size > 0) candidates.push(statedOutages);
  const additional = candidates.filter(({ name }) => !takenNames.has(name));
  const main = await sweepFigureName(data);
  const all = [...figures, ...additional].map((figure) =>
    figure.name === main ? { ...figure, isMain: true, order: overview.order - 0.5 } : figure,
  );
  return all.sort((a, b) => aliasesLast(a, b) || byPageOrder(a, b));
}

function byPageOrder(a: Figure, b: Figure): number {
  return a.order - b.order;
}

function aliasesLast(a: Figure, b: Figure): number {
  return (a.drawnAs ? 1 : 0) - (b.drawnAs ? 1 : 0);
}

export const FIVE_PLOTS: readonly string[] = [
  'baseline',
  'leader-throughput',
  'leader-latency',
  'follower-throughput',
  'follower-latency',
];

export const MAIN_FIGURES: readonly string[] = [
  'overview',
  ...FIVE_PLOTS,
  'latency-distribution',
  'timeline',
];

/** The built-in figures that the shipped study has no runs for. A test compares this list with the data. */
const NOT_IN_STUDY: readonly string[] = ['at-a-glance', 'closed-loop', 'danger-zone', 'databases', 'witness'];

/**
 * Returns the shipped dataset that a figure is drawn from if the user chooses none.
 * Undefined stands for the reference dataset, which is also where the option `run` looks for its runs.
 */
export function shippedDataOf(name: string, run?: string): string | undefined {
  const figure = figures.find((candidate) => candidate.name === name);
  const isAddedByUser = figure && added.flat().includes(figure);
  const showsChosenRun = run && figure?.ofRun;
  if (isAddedByUser || showsChosenRun) return undefined;
  if (name === 'published') return CAMPAIGN_2022; // only it has that year's workload

  const isInStudy = figure ? !NOT_IN_STUDY.includes(figure.drawnAs ?? name) : name.endsWith('-levels');
  return isInStudy ? STUDY : undefined;
}

/** The names of the built-in figures. */
export type FigureName =
  | FigureAlias
  | 'at-a-glance'
  | 'baseline'
  | 'closed-loop'
  | 'cpu-levels'
  | 'danger-zone'
  | 'databases'
  | 'errors'
  | 'every-request'
  | 'evidence'
  | 'follower-latency'
  | 'follower-throughput'
  | 'latency-distribution'
  | 'leader-latency'
  | 'leader-or-follower'
  | 'leader-throughput'
  | 'load-curve'
  | 'memory-levels'
  | 'outage-anatomy'
  | 'overview'
  | 'published'
  | 'timeline'
  | 'witness';
