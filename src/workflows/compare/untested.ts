// Finds what A could test, but B does not allow to. None of it passes the gate.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { configurationLabel } from '../../format/labels.js';
import { LATENCY_MEASURES } from '../../results/performance/latency-measures.js';
import type { ConfigurationSummary } from '../../results/performance/summaries.js';
import {
  type ComparedMetric,
  isCensored,
  MEASURES,
  measuresLeftToOutage,
  needsOutside,
  OUTSIDE_MEASURES,
  type Point,
  runsOf,
} from './measures.js';
import type { CommonCondition, Side } from './sides.js';

export interface Untested {
  configuration: ConfigurationSummary;
  /** What is wrong, and what to do. */
  reason: string;
}

type Run = Omit<Point, 'side' | 'condition'>;

const MIN_TRIALS = 2;
/** B must have each of these that A has. Of the latencies, any one will do. */
const REQUIRED = ['served', 'disruption_s', 'longest_gap_s', 'failover_s'] as const;

const MISSING =
  'B has no runs of its own. Measure them with the same settings, spelled alike, or leave them out of A with "npm run dataset -- subset"';
const TOO_FEW = `B completed fewer than ${MIN_TRIALS} trials. Run more`;
const UNREADABLE =
  'B may have lost writes, because no trial could read them all back. Find out why, and run it again';
const UNKNOWN_OUTSIDE =
  'The latency outside the outage is not known in two trials of each side. Import the requests, or a time series with latencies';

export function findUntested(a: Side, conditions: readonly CommonCondition[]): Untested[] {
  return [...groupBy(a.runs, ({ configuration }) => configuration)].flatMap(([configuration, runs]) => {
    if (![...REQUIRED, ...LATENCY_MEASURES].some((measure) => isTestable(runs, measure))) return [];
    const matches = conditions.filter(({ points }) =>
      runsOf(points, 'A').some((run) => run.configuration === configuration),
    );
    const reasons = matches.flatMap(({ points }) => reasonsIn(points, configuration.kind));
    return [...new Set(matches.length > 0 ? reasons : [MISSING])].map((reason) => ({
      configuration,
      reason,
    }));
  });
}

function reasonsIn(ofCondition: readonly Point[], kind: Point['kind']): string[] {
  const points = ofCondition.filter((point) => point.kind === kind);
  const [ofA, ofB] = [runsOf(points, 'A'), runsOf(points, 'B').filter(({ failure }) => !failure)];
  if (!points.some(({ side, isBaseline }) => side === 'B' && !isBaseline)) return [MISSING];
  if (ofB.length < MIN_TRIALS) return [TOO_FEW];

  const unused = [
    ...measuresLeftToOutage(points, ofCondition),
    ...(needsOutside(ofCondition) ? [] : OUTSIDE_MEASURES),
  ];
  const isDue = (measure: ComparedMetric) => !unused.includes(measure) && isTestable(ofA, measure);
  const lacking = REQUIRED.filter((measure) => isDue(measure) && !canAnswer(ofB, ofA, measure));
  const reasons = lacking.map((measure) => lacks(MEASURES[measure].column));
  const isVerified = (run: Run) => run.lost_writes != null;
  const isUnreadable = ofB.some((run) => run.hasUnreadableWrites) && !ofB.some(isVerified);
  if (isUnreadable && ofA.every((run) => run.failure || isVerified(run))) reasons.push(UNREADABLE);

  const latencies = LATENCY_MEASURES.filter(isDue);
  if (latencies.some((measure) => canAnswer(ofB, ofA, measure))) return reasons;
  const hasLatency = latencies.length > 0 || ofA.filter((run) => run.hasLatency).length >= MIN_TRIALS;
  if (hasLatency && ofA.some((run) => run.losesLeader)) return [...reasons, UNKNOWN_OUTSIDE];
  return latencies.length > 0 ? [...reasons, lacks('latency')] : reasons;
}

const lacks = (name: string): string =>
  `B has A's metric "${name}" in fewer than ${MIN_TRIALS} trials, or only as a lower bound. Measure it in B as in A`;

function isTestable(ofA: readonly Run[], measure: ComparedMetric): boolean {
  return ofA.filter((run) => run[measure] != null && !isCensored(run, measure)).length >= MIN_TRIALS;
}

/** Lower bounds are tested with their least value. But if B has nothing else, and A has none, that cannot clear B. */
function canAnswer(ofB: readonly Run[], ofA: readonly Run[], measure: ComparedMetric): boolean {
  const isBound = (run: Run) => isCensored(run, measure);
  const measured = ofB.filter((run) => run[measure] != null || isBound(run));
  return measured.length >= MIN_TRIALS && (!measured.every(isBound) || ofA.some(isBound));
}

export function formatUntested(untested: readonly Untested[]): string {
  const sections = [...groupBy(untested, ({ reason }) => reason)].map(([reason, alike]) => {
    const configurations = alike.map(({ configuration }) => configuration);
    const lines = [...groupBy(configurations, configurationLabel)].map(
      ([label, kinds]) => `  ${label} (${kinds.map(({ kind }) => `${kind}s`).join(', ')})`,
    );
    return [`${reason}:`, ...lines].join('\n');
  });
  const count = new Set(untested.map(({ configuration }) => configuration)).size;
  return [`${counted(count, 'configuration')} of A could not be tested.`, ...sections].join('\n');
}
