import { capitalize, onRole } from '../answers/words.js';
import { groupBy } from '../common/group.js';
import { campaignAdvice, keepOneDatabase, mainSetting, repeats2022 } from '../results/core/setting.js';
import { type Configuration, configurationKey } from '../results/derived/configurations.js';
import { type Effect, faultEffects } from '../results/derived/effects.js';
import { effectsCsv, type FaultRow, hardestEffects } from '../results/derived/hardest-effects.js';
import { leaderOutages } from '../results/derived/impacts.js';
import { matchesPublished, type PublishedValue, published } from '../results/derived/published.js';
import { type FaultKind, severityRank } from '../vocabulary/faults.js';
import { faultCaption } from './parts/fault-caption.js';
import { faultSpec } from './parts/fault-plot.js';
import { type FaultPlot, hasBars, latencyStatistic } from './parts/fault-rows.js';
import { type FigureOptions, figure, MissingData, orEmpty, type Queryable } from './parts/figure.js';

/** These figures show all faults on one role. */
export const ROLE_FIGURES = [
  { name: 'leader-throughput', order: 3, role: 'leader', measure: 'throughput' },
  { name: 'leader-latency', order: 4, role: 'leader', measure: 'latency' },
  { name: 'follower-throughput', order: 5, role: 'follower', measure: 'throughput' },
  { name: 'follower-latency', order: 6, role: 'follower', measure: 'latency' },
] as const;

/** These figures show all severities of one fault on the leader. */
const SEVERITY_FIGURES = [
  {
    name: 'cpu-levels',
    order: 7,
    fault: 'cpu-contention',
    title: 'Throughput while processes compete for the leader’s CPU',
    question: 'How much throughput is left when one or more processes compete for the leader’s CPU?',
  },
  {
    name: 'memory-levels',
    order: 8,
    fault: 'memory-limit',
    title: 'Throughput by memory limit of the leader',
    question: 'How much throughput is left at each memory limit of the leader?',
  },
] as const;

const MEASURES = {
  throughput: { question: 'How many requests are served', estimates: ['served'] },
  latency: { question: 'How long do reads and writes take', estimates: ['mean_ms', 'p99_ms'] },
} as const;

const FIGURES = [
  ...ROLE_FIGURES.map((one) => ({
    ...one,
    fault: undefined,
    title: `${capitalize(one.measure)} with a fault ${onRole(one.role)}`,
    question: `${MEASURES[one.measure].question} with a fault ${onRole(one.role)}?`,
  })),
  ...SEVERITY_FIGURES.map((one) => ({ ...one, role: 'leader', measure: 'throughput' }) as const),
];

export default FIGURES.map(({ role, measure, fault, ...metadata }) =>
  figure<FaultPlot>({
    ...metadata,
    file: 'faults',
    query: (data, options) => queryFaults(data, { name: metadata.name, role, measure, fault }, options),
    spec: faultSpec,
    caption: faultCaption,
    tables: ({ rows }) => effectsCsv(rows, ...MEASURES[measure].estimates),
  }),
);

interface Question extends Pick<FaultPlot, 'role'> {
  name: string;
  measure: keyof typeof MEASURES;
  /** Set for a figure of severities. */
  fault?: FaultKind | undefined;
}

export async function queryFaults(
  data: Queryable,
  { name, role, measure, fault }: Question,
  { without2022 }: FigureOptions,
): Promise<FaultPlot> {
  const effects = await faultEffects(data);
  const of2022 = published().filter((one) => one.figure === name);
  const plot: FaultPlot = {
    role,
    statistic: measure === 'throughput' ? 'served' : latencyStatistic(effects),
    rows: fault ? rowsBySeverity(effects, fault, of2022) : await rowsByFault(data, role, of2022),
    published: without2022 ? [] : of2022,
    ...(fault && { levelsOf: fault }),
  };
  if (hasBars(plot)) return plot;
  throw new MissingData(
    `no fault ${onRole(role)} with a ratio to runs without a fault (outage-anatomy shows the loss of the leader)`,
  );
}

async function rowsByFault(data: Queryable, role: FaultPlot['role'], of2022: PublishedValue[]) {
  // if several releases were measured, prefer the one that the other figures show
  const { debian_release } = await mainSetting(data);
  const preference = (one: Configuration) => Number(one.debian_release === debian_release);
  const effects = (await faultEffects(data)).toSorted((a, b) => preference(b) - preference(a));
  const losses = (await orEmpty(leaderOutages(data))).sort((a, b) => preference(b) - preference(a));
  const rows = hardestEffects(effects, losses, role, of2022);
  if (rows.length > 0) return rows;
  const advice = await campaignAdvice(
    data,
    'the campaign needs such a fault, and the scenario “baseline”',
    'a mapping tells the fault and the target_role of each file',
  );
  throw new MissingData(
    `no usable run with a fault ${onRole(role)}, or no equally long run without a fault${advice}`,
  );
}

/**
 * Returns a row for each severity of a fault on the leader, the mildest first. If a severity has several configurations, the one that
 * was measured together with the most others is used. A configuration has two effects, one for reads and one for writes, which share the array `trials`.
 */
function rowsBySeverity(all: readonly Effect[], fault: FaultKind, of2022: PublishedValue[]): FaultRow[] {
  const onLeader = keepOneDatabase(all.filter((one) => one.fault === fault && one.target_role === 'leader'));
  const groups = [...groupBy(onLeader, ({ severity }) => severity)].sort(
    ([a], [b]) => severityRank(fault, a) - severityRank(fault, b),
  );
  if (groups.length < 2)
    throw new MissingData(
      `fewer than two severities of ${fault} on the leader, or no run without a fault to compare with`,
    );
  const sessionKey = (one: Effect) => `${configurationKey(one.baseline)}\n${one.trials[0]!.sitting}`;
  const peers = groupBy(onLeader, sessionKey);
  const rank = (one: Effect) => peers.get(sessionKey(one))!.length + one.trials.length / 1e6;
  return groups.map(([, group]) => {
    const configuration = group.reduce((a, b) => (rank(b) > rank(a) ? b : a));
    const values2022 = repeats2022(configuration) ? of2022.filter((one) => one.fault === fault) : [];
    const match = values2022.find((value) => matchesPublished(configuration, value));
    const effects = group.filter(({ trials }) => trials === configuration.trials);
    return { configuration, effects, loss: null, published: match ?? null };
  });
}
