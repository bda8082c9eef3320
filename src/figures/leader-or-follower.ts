import { capitalize } from '../common/capitalize.js';
import { groupBy } from '../common/group.js';
import type { Estimate } from '../results/core/interval.js';
import { keepOneDatabase, SETTING_COLUMNS } from '../results/core/setting.js';
import { isControl } from '../results/derived/baseline.js';
import type { Configuration } from '../results/derived/configurations.js';
import {
  absoluteEstimates,
  type Estimates,
  estimatesCsv,
  ratioEstimates,
} from '../results/derived/estimates.js';
import { KINDS, type Kind } from '../results/derived/find-service-levels.js';
import { causesLeaderLoss, leaderLosses } from '../results/derived/leader-losses.js';
import { faultDurationS } from '../results/derived/trials.js';
import { severityRank } from '../vocabulary/faults.js';
import { minRowHeight, noteBelow, plotHeading, rowAxis } from './parts/axis.js';
import { figure, MissingData, orEmpty, type Plot, type Queryable, type Spec } from './parts/figure.js';
import { withoutRareWrites } from './parts/kinds.js';
import { faultLabels, wrapLabel } from './parts/labels.js';
import { dumbbells, layersWithRows } from './parts/layers.js';
import {
  faultOnRole,
  faultVariantWords,
  isUnclear,
  outageWords,
  percent,
  round,
  scaleEstimate,
} from './parts/words.js';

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
  [faultDurationS(one), ...PAIR_COLUMNS.map((name) => one[name])].join('\n');

/** How well the reads, or the writes, were served during a fault on the leader or on a follower. */
interface FaultEffect extends Configuration, Pick<Estimates, 'kind' | 'rows'> {
  /** In an open loop, the share of requests that succeeded within 1 s. In a closed loop, the throughput relative to the baseline. */
  share: Estimate;
  /** For a leader loss, how long the outage lasted, such as `5.4 s`. */
  outageText?: string;
}

export default figure<FaultEffect[]>({
  name: 'leader-or-follower',
  order: 15,
  title: 'The same fault on the leader and on a follower',
  question: 'Does it matter whether a fault is on the leader or on a follower?',
  query,
  spec,
  tables: (all) => estimatesCsv(all, 'served', 'in_time'),
  caption: (all) => {
    const worst = all
      .filter(({ target_role }) => target_role === 'leader')
      .reduce((a, b) => (servedShare(b) < servedShare(a) ? b : a));
    const onFollower = all.find(
      (one) => one.target_role === 'follower' && pairKey(one) === pairKey(worst) && one.kind === worst.kind,
    )!;
    const cost = worst.outageText
      ? `: no answer for ${worst.outageText}`
      : ` leaves clients ${shareWords(worst)} of their ${worst.kind}s`;
    const isNoise = onFollower.arrivals !== 'open' && isUnclear(onFollower.share);
    const followerCost = isNoise
      ? 'has no clear effect'
      : `leaves clients ${shareWords(onFollower)} of their ${worst.kind}s`;
    return `${faultOnRole(worst)}${cost}. The same fault on a follower ${followerCost}.`;
  },
});

/** In a closed loop, the share is a ratio to the baseline, and can exceed 100 %. */
function shareWords({ share: { value } }: FaultEffect): string {
  return value > 1 ? `${(100 * value).toFixed(0)} %` : percent(value);
}

/** Returns the share of requests that were served, or -1 for a leader loss, so that it ranks as the worst. */
function servedShare({ share, outageText }: FaultEffect): number {
  return outageText ? -1 : share.value;
}

/** Returns the costliest faults, each at the hardest severity that was measured both on the leader and on a follower. */
async function query(data: Queryable): Promise<FaultEffect[]> {
  const absolute = await absoluteEstimates(data);
  const withShare = withoutRareWrites(await ratioEstimates(data))
    .filter((one) => !isControl(one) && one.target_role in MARKS)
    .flatMap((one): FaultEffect[] => {
      const { served: throughputRatio } = one.estimates;
      if (one.arrivals !== 'open') return throughputRatio ? [{ ...one, share: throughputRatio }] : [];
      const match = absolute.find(({ trials, kind }) => trials === one.trials && kind === one.kind);
      return match?.estimates.in_time ? [{ ...match, share: match.estimates.in_time }] : [];
    });
  const outages = (await orEmpty(leaderLosses(data))).filter(causesLeaderLoss);
  const withOutage = outages.flatMap((one) =>
    KINDS.map(
      (kind): FaultEffect => ({ ...one, kind, rows: [], share: ZERO, outageText: outageWords(one, kind) }),
    ),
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
  const minShare = (group: readonly FaultEffect[]) => Math.min(...group.map(servedShare));
  return hardest
    .sort((a, b) => minShare(a) - minShare(b))
    .slice(0, MAX_ROWS)
    .flat();
}

function spec(all: readonly FaultEffect[]): Spec {
  const faultLabel = faultLabels(all);
  const labelOf = (one: FaultEffect) => wrapLabel(faultLabel(one), 25);
  const labels = [...new Set(all.map(labelOf))];
  const dots = all.map((one) => ({
    label: labelOf(one),
    kind: one.kind,
    mark: MARKS[one.target_role as keyof typeof MARKS].name,
    ...scaleEstimate(one.share, 100),
    // `none for 5.4 s` stands under a heading such as `Read throughput`, and means that no read was served for that long
    text: one.outageText ? `none for ${one.outageText}` : '',
  }));
  const isOpen = all.every(({ arrivals }) => arrivals === 'open');
  const kinds = KINDS.filter((kind) => dots.some((dot) => dot.kind === kind));
  const largest = Math.max(100, ...dots.map(({ value }) => value));
  const intervalEnd = Math.max(largest, ...dots.map(({ high }) => high ?? 0));
  const axisEnd = Math.min(MAX_AXIS_STRETCH * largest, intervalEnd);
  const step = axisEnd > 300 ? 100 : kinds.length > 1 || axisEnd > 130 ? 50 : 25;
  const ticks = Array.from({ length: Math.floor(axisEnd / step) + 1 }, (_, i) => i * step);
  const rowHeight = Math.max(dots.some(({ text }) => text) ? 22 : 15, minRowHeight(labels) + 2);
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
          mark: { type: 'text', align: 'left', fontSize: 8, dx: 7, dy: -8.5 },
          encoding: { x: { ...x, field: 'value' }, y, text: { field: 'text' } },
        },
      ]),
    };
  };
  return {
    ...(!isOpen && { title: noteBelow(['100 %: as much as without the fault']) }),
    spacing: 16,
    hconcat: kinds.map(plot),
    resolve: { legend: { shape: 'shared', fill: 'shared' } },
  } as Spec;
}
