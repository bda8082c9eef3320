import { meanDisruptionWords } from '../answers/disruption-words.js';
import { meanOutcomeWords, meanTrialsWords, trialsWordsOf } from '../answers/impact-words.js';
import { faultLabels } from '../answers/labels.js';
import { faultOnRole, faultVariantWords, isUnclear, percent, round } from '../answers/words.js';
import { capitalize } from '../common/capitalize.js';
import { groupBy } from '../common/group.js';
import type { Estimate } from '../results/core/interval.js';
import { keepOneDatabase, mainSetting, SETTING_COLUMNS } from '../results/core/setting.js';
import { isControl } from '../results/derived/baseline.js';
import { type Configuration, configurationKey } from '../results/derived/configurations.js';
import { faultEffects } from '../results/derived/effects.js';
import { absoluteEstimates, type Estimates, estimatesCsv } from '../results/derived/estimates.js';
import { KINDS, type Kind } from '../results/derived/find-service-levels.js';
import { type Impact, leaderOutages, worstFirst } from '../results/derived/impacts.js';
import { causesLeaderLoss } from '../results/derived/leader-losses.js';
import { comparableDurationS } from '../results/derived/trials.js';
import { severityRank } from '../vocabulary/faults.js';
import { minRowHeight, noteBelow, plotHeading, rowAxis } from './parts/axis.js';
import { figure, MissingData, orEmpty, type Plot, type Queryable, type Spec } from './parts/figure.js';
import { withoutRareWrites } from './parts/kinds.js';
import { dumbbells, layersWithRows } from './parts/layers.js';
import { scaleEstimate } from './parts/scale-estimate.js';
import { wrapLabel } from './parts/wrap.js';

const MAX_ROWS = 8;
/** To show intervals, the axis extends to at most this many times the largest value. Longer intervals end in an arrow. */
const MAX_AXIS_STRETCH = 1.5;
/** The marks differ in size, because marks with equal values cover each other. */
const MARKS = {
  leader: { name: 'fault on the leader', shape: 'circle', fill: '$published', size: 90 },
  follower: { name: 'on a follower', shape: 'diamond', fill: '$measured', size: 42 },
};
const ZERO = { value: 0, low: null, high: null, trials: 0 };
/** A fault on the leader is paired with a fault on a follower that lasts as long, and has the same values in these columns. */
const PAIR_COLUMNS = [...SETTING_COLUMNS, 'workers', 'fault', 'severity'] as const;
const pairKey = (one: FaultEffect) =>
  [comparableDurationS(one), ...PAIR_COLUMNS.map((name) => one[name])].join('\n');

/** How well the reads, or the writes, were served during a fault on the leader or on a follower. */
interface FaultEffect extends Configuration, Pick<Estimates, 'kind' | 'rows'> {
  /** In an open loop, the share of requests that succeeded within 1 s. In a closed loop, the throughput relative to the baseline. */
  share: Estimate;
  /** What the fault cost, if it took the leader away. */
  loss?: Impact;
  /** In how many trials the node did not reach its limit. */
  belowLimit?: number;
}

export default figure<FaultEffect[]>({
  name: 'leader-or-follower',
  order: 15,
  title: 'The same fault on the leader and on a follower',
  question: 'Does it matter whether a fault is on the leader or on a follower?',
  query,
  spec,
  tables: (all) => estimatesCsv(all, 'served', 'in_time', 'disruption_s', 'downtime_s', 'longest_gap_s'),
  caption: (all) => {
    const worst = all.filter(({ target_role }) => target_role === 'leader').sort(costliestFirst)[0]!;
    const onFollower = all.find(
      (one) => one.target_role === 'follower' && pairKey(one) === pairKey(worst) && one.kind === worst.kind,
    )!;
    const cost = worst.loss
      ? `: ${meanOutcomeWords(worst.loss)}${meanTrialsWords([worst.loss])}`
      : ` leaves clients ${servedWords(worst)} of their ${worst.kind}s`;
    const isNoise = onFollower.arrivals !== 'open' && isUnclear(onFollower.share);
    const followerCost = isNoise
      ? 'has no clear effect'
      : `leaves clients ${servedWords(onFollower)} of their ${worst.kind}s`;
    return `${faultOnRole(worst)}${cost}. The same fault on a follower ${followerCost}.`;
  },
});

/** In a closed loop, the share is a ratio to the baseline, and can exceed 100 %. */
function servedWords({ share: { value } }: FaultEffect): string {
  return value > 1 ? `${(100 * value).toFixed(0)} %` : percent(value);
}

/** A leader loss ranks as worse than any other fault. */
function costliestFirst(a: FaultEffect, b: FaultEffect): number {
  if (a.loss && b.loss) return worstFirst(a.loss, b.loss);
  return Number(!a.loss) - Number(!b.loss) || a.share.value - b.share.value;
}

/** Returns the costliest faults, each at the hardest severity that was measured both on the leader and on a follower. */
async function query(data: Queryable): Promise<FaultEffect[]> {
  const absolute = await absoluteEstimates(data);
  const effects = withoutRareWrites(await faultEffects(data)).filter(
    (one) => !isControl(one) && one.target_role in MARKS,
  );
  // a closed loop's share depends on its baseline, so only the load of the five plots is drawn, whose baseline they show
  const { workload } = await mainSetting(data);
  const isShown = (one: Configuration) => one.arrivals === 'open' || one.workload === workload;
  const withShare = effects.filter(isShown).flatMap((one): FaultEffect[] => {
    if (one.arrivals !== 'open') {
      const [mean, unharmed] = [one.measured.served, one.unharmed.served];
      return mean && unharmed
        ? [{ ...one, share: { ...mean, ...scaleEstimate(mean, 1 / unharmed.value) } }]
        : [];
    }
    const match = absolute.find(
      (other) => configurationKey(other) === configurationKey(one) && other.kind === one.kind,
    );
    return match?.estimates.in_time ? [{ ...match, share: match.estimates.in_time }] : [];
  });
  const outages = (await orEmpty(leaderOutages(data))).filter((one) => causesLeaderLoss(one) && isShown(one));
  const withOutage = outages.flatMap((one) =>
    KINDS.map((kind, i): FaultEffect => {
      const match = absolute.find((other) => other.trials === one.trials && other.kind === kind);
      const rows = [...(match?.rows ?? []), ...(i === 0 ? one.rows : [])].filter(
        ({ measure }) => measure !== 'served',
      );
      // the throughput of a closed loop would only tell how long the fault lasted, so its mark shows the time of the outage
      return { ...one, kind, rows, share: match?.estimates.in_time ?? ZERO, loss: one };
    }),
  );
  const pairs = [...groupBy(keepOneDatabase([...withOutage, ...withShare]), pairKey).values()]
    // reads, or writes, are kept only if they were measured for both roles
    .map((all) => all.filter((a) => all.some((b) => b.kind === a.kind && b.target_role !== a.target_role)))
    .filter((pair) => pair.length > 0);
  if (pairs.length === 0)
    throw new MissingData(
      'no fault that was injected on the leader and on a follower, or no run without a fault to compare with',
    );
  const rankOf = ([one]: readonly FaultEffect[]) => severityRank(one!.fault, one!.severity);
  const hardest = [...groupBy(pairs, ([one]) => faultVariantWords(one!)).values()].map((group) =>
    group.reduce((a, b) => (rankOf(b) > rankOf(a) ? b : a)),
  );
  const costliest = (group: readonly FaultEffect[]) => group.toSorted(costliestFirst)[0]!;
  return hardest
    .sort((a, b) => costliestFirst(costliest(a), costliest(b)))
    .slice(0, MAX_ROWS)
    .flat();
}

function spec(all: readonly FaultEffect[]): Spec {
  const faultLabel = faultLabels(all);
  const labelOf = (one: FaultEffect) =>
    wrapLabel(faultLabel(one), 25) +
    (all.some((other) => other.belowLimit && pairKey(other) === pairKey(one)) ? '*' : '');
  const labels = [...new Set(all.map(labelOf))];
  const dots = all.map((one) => ({
    label: labelOf(one),
    kind: one.kind,
    mark: MARKS[one.target_role as keyof typeof MARKS].name,
    ...scaleEstimate(one.share, 100),
    text: (one.loss && meanDisruptionWords(one.loss)) ?? '',
  }));
  const isOpen = all.every(({ arrivals }) => arrivals === 'open');
  const kinds = KINDS.filter((kind) => dots.some((dot) => dot.kind === kind));
  const largest = Math.max(100, ...dots.map(({ value }) => value));
  const intervalEnd = Math.max(largest, ...dots.map(({ high }) => high ?? 0));
  const axisEnd = Math.min(MAX_AXIS_STRETCH * largest, intervalEnd);
  const step = axisEnd > 300 ? 100 : kinds.length > 1 || axisEnd > 130 ? 50 : 25;
  const ticks = Array.from({ length: Math.floor(axisEnd / step) + 1 }, (_, i) => i * step);
  const rowHeight = Math.max(dots.some(({ text }) => text) ? 24 : 15, minRowHeight(labels) + 2);
  const plot = (kind: Kind, i: number): Plot => {
    const ownDots = dots.filter((dot) => dot.kind === kind);
    const outageDots = ownDots.filter(({ text }) => text);
    const y = rowAxis(labels, i === 0);
    const x = {
      type: 'quantitative',
      title: null,
      scale: { domainMin: round(-0.04 * axisEnd), domainMax: round(1.04 * axisEnd), nice: false },
      axis: { values: ticks, labelOverlap: true, labelExpr: "datum.value + ' %'" },
    } as const;
    return {
      height: { step: rowHeight },
      title: plotHeading(isOpen ? `${capitalize(kind)}s within 1 s` : `${capitalize(kind)} throughput`),
      layer: layersWithRows([
        ...dumbbells(ownDots, Object.values(MARKS), x, y),
        // the text stands above the row, where it covers neither the follower's mark nor its interval
        {
          data: { values: outageDots },
          mark: { type: 'text', align: 'left', fontSize: 8, dy: -9.5 },
          encoding: { x: { value: 0 }, y, text: { field: 'text' } },
        },
      ]),
    };
  };
  const losses = all.flatMap(({ loss }) => loss ?? []);
  const notes = [
    ...(isOpen ? [] : ['100 %: as much as without the fault']),
    ...(all.some(({ belowLimit }) => belowLimit)
      ? ['* In some or all runs, a node stayed below this limit']
      : []),
    ...(losses.length > 0 ? [`Times: with the fault on the leader, ${trialsWordsOf(losses)}`] : []),
  ];
  return {
    ...(notes.length > 0 && { title: noteBelow(notes) }),
    spacing: 16,
    hconcat: kinds.map(plot),
    resolve: { legend: { shape: 'shared', fill: 'shared' } },
  } as Spec;
}
