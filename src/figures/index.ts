import { STUDY } from '../vocabulary/shipped-data.js';
import atAGlance from './at-a-glance.js';
import baseline from './baseline.js';
import closedLoop from './closed-loop.js';
import dangerZone from './danger-zone.js';
import databases from './databases.js';
import errors from './errors.js';
import everyRequest from './every-request.js';
import evidence from './evidence.js';
import faults, { furtherFigures } from './faults.js';
import latencyDistribution from './latency-distribution.js';
import leaderOrFollower from './leader-or-follower.js';
import loadCurve from './load-curve.js';
import outageAnatomy from './outage-anatomy.js';
import overview from './overview.js';
import { added } from './parts/added.js';
import { type FigureAlias, withAliases } from './parts/aliases.js';
import type { Figure, Queryable } from './parts/figure.js';
import published from './published.js';
import timeline from './timeline.js';
import witness from './witness.js';

const builtIn: (Figure | Figure[])[] = [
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

/** Every figure, in the order of the index page. */
export const figures: readonly Figure[] = withAliases(
  [...builtIn, ...added].flat().sort((a, b) => a.order - b.order),
);

/** `figures`, and those that are named after what a dataset has, such as `packet-loss-follower-levels`. */
export async function figuresOf(data: Queryable): Promise<Figure[]> {
  const further = (await furtherFigures(data)).filter(
    ({ name }) => !figures.some((one) => one.name === name),
  );
  return [...figures, ...further].sort(
    (a, b) => Number(!!a.drawnAs) - Number(!!b.drawnAs) || a.order - b.order,
  );
}

export const FIVE_PLOTS: readonly string[] = [
  'baseline',
  'leader-throughput',
  'leader-latency',
  'follower-throughput',
  'follower-latency',
];

export const MAIN_FIGURES: readonly string[] = ['overview', ...FIVE_PLOTS, 'published'];

/** The figures that the shipped study has runs for. A test compares this list with the data. */
const OF_STUDY: readonly string[] = [
  ...MAIN_FIGURES,
  'load-curve',
  'leader-or-follower',
  'latency-distribution',
  'timeline',
  'every-request',
  'outage-anatomy',
  'errors',
  'evidence',
];

/** Returns the shipped dataset that a figure comes from if none is chosen. Undefined for the reference, whose runs the option `run` names. */
export function shippedDataOf(name: string, run?: string): string | undefined {
  const figure = figures.find((candidate) => candidate.name === name);
  if (figure && (added.flat().includes(figure) || (run && figure.ofRun))) return undefined;
  return name.endsWith('-levels') || OF_STUDY.includes(figure?.drawnAs ?? name) ? STUDY : undefined;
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
