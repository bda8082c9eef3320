import atAGlance from './at-a-glance.js';
import baseline from './baseline.js';
import closedLoop from './closed-loop.js';
import dangerZone from './danger-zone.js';
import databases from './databases.js';
import errors from './errors.js';
import everyRequest from './every-request.js';
import evidence from './evidence.js';
import faults from './faults.js';
import latencyDistribution from './latency-distribution.js';
import leaderOrFollower from './leader-or-follower.js';
import loadCurve from './load-curve.js';
import outageAnatomy from './outage-anatomy.js';
import overview from './overview.js';
import { added } from './parts/added.js';
import type { Figure } from './parts/figure.js';
import { type FormerName, withFormerNames } from './parts/former-figures.js';
import published from './published.js';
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
  witness,
];

/** Every figure, in the order of the index page. */
export const figures: readonly Figure[] = withFormerNames(
  [...builtIn, ...added].flat().sort((a, b) => a.order - b.order),
);

/** Without a choice of dataset, these figures, and their former names, come from the campaign that repeats 2022. */
const OF_2022: readonly FigureName[] = [
  'overview',
  'baseline',
  'leader-throughput',
  'leader-latency',
  'follower-throughput',
  'follower-latency',
  'cpu-levels',
  'memory-levels',
  'published',
  'load-curve',
  'leader-or-follower',
];

export function isOfCampaign2022(name: string): boolean {
  const drawnName = figures.find((one) => one.name === name)?.drawnAs ?? name;
  return OF_2022.some((one) => one === drawnName);
}

/** The names of the built-in figures. */
export type FigureName =
  | FormerName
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
  | 'witness';
