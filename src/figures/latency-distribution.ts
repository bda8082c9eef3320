import { faultLabels } from '../answers/labels.js';
import {
  capitalize,
  durationWords,
  faultOnRole,
  faultVariantWords,
  onRole,
  percent,
  round,
} from '../answers/words.js';
import { groupBy } from '../common/group.js';
import { keepOneDatabase } from '../results/core/setting.js';
import { configurationKey } from '../results/derived/configurations.js';
import { KINDS, type Kind } from '../results/derived/find-service-levels.js';
import { type Distribution, latencyDistributions } from '../results/performance/latency-distributions.js';
import { faultDescription, NO_FAULT, severityRank, UNAVAILABILITY_FAULTS } from '../vocabulary/faults.js';
import { FILLING_WORKLOAD } from '../vocabulary/workloads.js';
import { DURATION_LABEL, logTicks, noteBelow, powersOfTen, styleEncoding } from './parts/axis.js';
import { COLUMN_PX, figure, type Plot, type Queryable, type Spec } from './parts/figure.js';
import { withoutRareWrites } from './parts/kinds.js';
import { MIN_FONT_PX } from './render/theme.js';

/** More lines in one plot would be hard to tell apart. */
const MAX_FAULTS = 2;
/** The room for a label of latency, with its share of the margins. */
const MIN_PX_PER_TICK = 45;
/** The plots for the leader, or for a follower, are drawn only if a fault there raises the 99th percentile by more than this factor. */
const MIN_SLOWDOWN = 2;
/** The y axis shows percentiles by their number of nines: 2 is the 99th percentile (`1 in 100`), and 4 is the 99.99th. */
const NINES_DOMAIN = [4.3, -0.3]; // extends at both ends to leave room for the labels
const NINES_AXIS = {
  values: [0, 1, 2, 3, 4],
  labelExpr: "datum.value === 0 ? 'all' : '1 in ' + format(pow(10, datum.value), ',')",
};
/** Dash patterns that tell apart faults of the same colour. */
const DASHES = [[], [5, 2], [7, 2, 2, 2], [3, 1]];

export default figure<Distribution[]>({
  name: 'latency-distribution',
  order: 140,
  title: 'Distribution of latency',
  question: 'How long do the slowest requests take, with a fault and without?',
  query,
  spec,
  caption: (all) => {
    const slowest = all.reduce((a, b) => (p99(b) > p99(a) ? b : a));
    const isHarmlessOnFollower =
      !rolesToDraw(all).includes('follower') && slowdowns(all).some(({ role }) => role === 'follower');
    const time =
      slowest.workload === FILLING_WORKLOAD ? ', if the phase that fills the store counts too' : '';
    return `${faultOnRole(slowest)}: ${tailWords(slowest)}${time}.${isHarmlessOnFollower ? ' Even at its hardest, no fault on a follower makes the slowest requests take twice as long.' : ''}`;
  },
});

/** Returns for each role the runs without a fault, and each fault at its hardest severity. The faults with the longest waits come first. */
async function query(data: Queryable): Promise<Distribution[]> {
  const all = withoutRareWrites(keepOneDatabase(await latencyDistributions(data)));
  const rankOf = (one: Distribution) =>
    faultDescription(one.fault) || one.severity === null ? severityRank(one.fault, one.severity) : p99(one);
  return (['leader', 'follower'] as const).flatMap((role) => {
    const withFault = all.filter((one) => one.role === role);
    const groups = groupBy(withFault, (one) => `${one.kind}\n${faultVariantWords(one)}`);
    const hardest = [...groups.values()].map((group) => group.toSorted((a, b) => rankOf(b) - rankOf(a))[0]!);
    const slowestFirst = [...groupBy(hardest, faultVariantWords).values()]
      .sort((a, b) => Math.max(...b.map(p99)) - Math.max(...a.map(p99)))
      .flat();
    // a plot has only one line for the runs without a fault: the baseline of its slowest fault
    const baselines = KINDS.flatMap((kind) => slowestFirst.find((one) => one.kind === kind)?.baseline ?? []);
    return [...baselines, ...slowestFirst];
  });
}

/** Returns the name of a colour in render/theme.ts, so that a fault has the same colour in every dataset. */
function colourOf(fault: string): string {
  if (fault === NO_FAULT) return '$line';
  // faults that make a node unavailable borrow the dark orange that other figures use for published values
  if ((UNAVAILABILITY_FAULTS as readonly string[]).includes(fault)) return '$published';
  if (fault.startsWith('cpu')) return '$strong';
  return fault.startsWith('network') ? '$second' : '$third';
}

function p99({ points }: Distribution): number {
  return points.findLast(({ share }) => share <= 0.99)!.ms.value;
}

/** Describes the 99th percentile. With fewer than 100 requests, describes the highest percentile that is known. */
function tailWords({ kind, points }: Distribution): string {
  const { share, ms } = points.findLast((one) => one.share <= 0.99)!;
  if (share === 0) return `every ${kind} takes at least ${durationWords(ms.value)}`;
  const some =
    share === 0.99 ? `one ${kind} in a hundred takes` : `${percent(1 - share)} of the ${kind}s take`;
  return `${some} over ${durationWords(ms.value)}`;
}

/** Returns the factor by which each fault raises the 99th percentile. Skips faults whose baseline has no latencies. */
function slowdowns(all: readonly Distribution[]) {
  return all.flatMap((one) => (one.baseline ? { role: one.role, factor: p99(one) / p99(one.baseline) } : []));
}

/** Returns the roles on which a fault exceeds `MIN_SLOWDOWN`. If there are none, returns the first role, so that there is a plot. */
function rolesToDraw(all: readonly Distribution[]): Distribution['role'][] {
  const slower = slowdowns(all).filter(({ factor }) => factor > MIN_SLOWDOWN);
  return [...new Set((slower.length > 0 ? slower : all.slice(0, 1)).map(({ role }) => role))];
}

const baselineKey = ({ baseline }: Distribution) => baseline && configurationKey(baseline);

function spec(all: readonly Distribution[], widthPx = COLUMN_PX): Spec {
  const limited = all.filter((one) => {
    const ofRole = all.filter(({ role, fault }) => role === one.role && fault !== NO_FAULT);
    // a fault with another baseline than the one that is drawn would be misjudged, so it is left out
    const [drawn] = ofRole.map(baselineKey);
    const faults = ofRole.filter((fault) => baselineKey(fault) === drawn);
    const slowestFaults = [...new Set(faults.map(faultVariantWords))].slice(0, MAX_FAULTS);
    return one.fault === NO_FAULT || (faults.includes(one) && slowestFaults.includes(faultVariantWords(one)));
  });
  const roles = rolesToDraw(limited);
  const visible = limited.filter(({ role }) => roles.includes(role));
  const labelOf = faultLabels(visible);
  const colours = new Map(visible.map((one) => [labelOf(one), colourOf(one.fault)]));
  const styles = [...colours].map(([name, colour], i, entries) => {
    const sameColour = entries.slice(0, i).filter(([, other]) => other === colour);
    return { name, colour, dash: DASHES[sameColour.length % DASHES.length]! };
  });
  const rows = visible.flatMap((one) =>
    one.points.map(({ share, ms }) => ({
      role: one.role,
      kind: one.kind,
      name: labelOf(one),
      nines: round(-Math.log10(1 - share)),
      ms: round(ms.value),
    })),
  );
  const ticksOf = (kind: Kind) => powersOfTen(rows.filter((row) => row.kind === kind).map(({ ms }) => ms));
  const kinds = KINDS.filter((kind) => rows.some((row) => row.kind === kind));
  // of more labels than fit, Vega would keep only two
  const labelledTicksOf = (kind: Kind) => {
    const ticks = logTicks(ticksOf(kind));
    if (ticks.length * MIN_PX_PER_TICK <= widthPx / kinds.length) return ticks;
    return ticks.filter((_, i) => [0, Math.floor(ticks.length / 2), ticks.length - 1].includes(i));
  };
  const plot = (role: string, kind: Kind): Plot => ({
    height: roles.length > 1 ? 60 : 90,
    title: {
      text: `${capitalize(kind)}s, fault ${onRole(role)}`,
      fontSize: MIN_FONT_PX,
      offset: 4,
    },
    data: { values: rows.filter((row) => row.role === role && row.kind === kind) },
    mark: { type: 'line', strokeWidth: 1.4, point: { size: 10 }, clip: true },
    encoding: {
      x: {
        field: 'ms',
        type: 'quantitative',
        title: role === roles.at(-1) ? 'Latency' : null,
        scale: { type: 'log', domain: [ticksOf(kind)[0]!, ticksOf(kind).at(-1)!], nice: false },
        axis: {
          values: labelledTicksOf(kind),
          labelExpr: DURATION_LABEL,
          labelOverlap: true,
          labelSeparation: 4,
          labelFlush: true,
        },
      },
      y: {
        field: 'nines',
        type: 'quantitative',
        title: null,
        scale: { domain: NINES_DOMAIN, nice: false },
        axis: { ...NINES_AXIS, labels: kind === kinds[0] },
      },
      order: { field: 'nines', type: 'quantitative' },
      color: styleEncoding('name', styles, 'colour'),
      strokeDash: styleEncoding('name', styles, 'dash'),
    },
  });
  return {
    title: noteBelow(['“1 in 100”: one request in a hundred takes longer than this']),
    spacing: 12,
    vconcat: roles.map((role) => ({ spacing: 14, hconcat: kinds.map((kind) => plot(role, kind)) })),
    resolve: { scale: { color: 'shared', strokeDash: 'shared' } },
  };
}
