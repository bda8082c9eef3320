import { meanDisruptionWords } from '../answers/disruption-words.js';
import { meanOutcomeWords, meanTrialsWords, trialsWordsOf } from '../answers/impact-words.js';
import { faultLabels, softwareLabels } from '../answers/labels.js';
import { faultOnRole, faultVariantWords, isUnclear, round, shareWords } from '../answers/words.js';
import { capitalize } from '../common/capitalize.js';
import { groupBy } from '../common/group.js';
import { meansCsv, type WithOpenLoops, withOpenLoops } from '../compat/estimates/figure-csv.js';
import { SETTING_COLUMNS } from '../results/core/setting.js';
import type { Configuration } from '../results/derived/configurations.js';
import { KINDS, type Kind } from '../results/derived/find-service-levels.js';
import { type LeaderOutage, worstFirst } from '../results/derived/impacts.js';
import { bySystem } from '../results/derived/systems.js';
import { comparableDurationS } from '../results/derived/trials.js';
import { levelRanks } from '../results/performance/levels.js';
import type { Mean } from '../results/performance/means.js';
import { minRowHeight, noteBelow, plotHeading, rowAxis } from './parts/axis.js';
import { best, faultsOf, isLike2022 } from './parts/fault-choice.js';
import { COLUMN_PX, figure, MissingData, type Plot, type Queryable, type Spec } from './parts/figure.js';
import { PADDING_PX, sentences } from './parts/five-plots.js';
import { dumbbells, layersWithRows } from './parts/layers.js';
import { noteSentences, signsNote, signsOf } from './parts/marks.js';
import { scaleEstimate } from './parts/scale-estimate.js';
import { wrapLabel, wrapPx } from './parts/wrap.js';

/** To show intervals, the axis extends to at most this many times the largest value. Longer intervals end in an arrow. */
const MAX_AXIS_STRETCH = 1.5;
/** The marks differ in size, because marks with equal values cover each other. */
const MARKS = {
  leader: { name: 'fault on the leader', shape: 'circle', fill: '$published', size: 90 },
  follower: { name: 'on a follower', shape: 'diamond', fill: '$measured', size: 42 },
};
/** A fault on the leader is paired with a fault on a follower that lasts as long, and has the same values in these columns. */
const PAIR_COLUMNS = [...SETTING_COLUMNS, 'workers', 'fault', 'severity'] as const;
const pairKey = (one: Configuration) =>
  [comparableDurationS(one), ...PAIR_COLUMNS.map((name) => one[name])].join('\n');

/** The same fault on both roles, with a mean for each kind of request. If the leader was lost under load, it has an outage instead. */
interface Pair {
  fault: Configuration;
  leader: Mean[];
  outage: LeaderOutage | undefined;
  follower: Mean[];
}

interface Pairs extends WithOpenLoops {
  /** The costliest comes first. */
  pairs: [Pair, ...Pair[]];
  /** The names of the other faults. */
  leftOut: string[];
}

export default figure<Pairs>({
  name: 'leader-or-follower',
  order: 15,
  title: 'The same fault on the leader and on a follower',
  question: 'Does it matter whether a fault is on the leader or on a follower?',
  query: async (data) => withOpenLoops(data, await query(data)),
  spec,
  tables: ({ pairs, openLoops }) => meansCsv(pairs.flatMap(meansOf), ['served'], outagesOf(pairs), openLoops),
  short: finding,
  caption: (answer) => {
    const means = answer.pairs.flatMap(meansOf);
    const labelOf = faultLabels(means, true);
    return sentences(
      finding(answer),
      ...noteSentences(means.map((one) => ({ ...one, label: `${labelOf(one)}, ${one.kind}s` }))),
      answer.leftOut.length > 0 &&
        `Not drawn, as they lack a share on both roles under this load: ${answer.leftOut.join('; ')}.`,
    );
  },
});

const meansOf = ({ leader, follower }: Pair) => [...leader, ...follower];
const outagesOf = (pairs: readonly Pair[]) => pairs.flatMap(({ outage }) => outage ?? []);
/** The query only keeps means that have it. */
const shareOf = ({ ratios }: Mean) => ratios.throughput_per_s!;
const lowest = (all: readonly Mean[]) => all.reduce((a, b) => (shareOf(b).value < shareOf(a).value ? b : a));

function finding({ pairs }: Pairs): string {
  const [{ fault, leader, outage, follower }] = pairs;
  const leaves = (one: Mean) => `leaves clients ${shareWords(shareOf(one).value)} of their ${one.kind}s`;
  const worst = lowest(outage ? follower : leader);
  const onFollower = follower.find(({ kind }) => kind === worst.kind) ?? lowest(follower);
  const cost = outage ? `: ${meanOutcomeWords(outage)}${meanTrialsWords([outage])}` : ` ${leaves(worst)}`;
  const followerCost = isUnclear(shareOf(onFollower)) ? 'has no clear effect' : leaves(onFollower);
  const system = softwareLabels(pairs.map((pair) => pair.fault))(fault);
  return `${faultOnRole(fault)}${system && ` (${system})`}${cost}. The same fault on a follower ${followerCost}.`;
}

/** A leader loss ranks as worse than any other fault. */
function costliestFirst(a: Pair, b: Pair): number {
  if (a.outage && b.outage) return worstFirst(a.outage, b.outage);
  return (
    Number(!a.outage) - Number(!b.outage) || shareOf(lowest(a.leader)).value - shareOf(lowest(b.leader)).value
  );
}

/** Returns each fault of each system, at the hardest level that was measured both on the leader and on a follower. */
async function query(data: Queryable): Promise<Pairs> {
  const { means, outages } = await faultsOf(data);
  const compared = means.filter(({ ratios }) => ratios.throughput_per_s);
  const all = [...groupBy(compared, pairKey)].flatMap(([key, same]): Pair | [] => {
    const [leader, follower] = [mostTried(same, 'leader'), mostTried(same, 'follower')];
    const outage = leader.length > 0 ? undefined : outages.find((one) => pairKey(one) === key);
    const fault = outage ?? leader[0];
    return fault && follower.length > 0 ? { fault, leader, outage, follower } : [];
  });
  const ofLoad = best(all, [({ fault }) => isLike2022(fault)]);
  const hardest = [...groupBy(ofLoad, ({ fault }) => faultVariantWords(fault)).values()].flatMap((same) => {
    const rankOf = levelRanks(same.flatMap(meansOf));
    const chosen = bySystem(same.map(({ fault }) => fault)).map(
      (system) => best(system, [rankOf, ({ workers }) => workers ?? 0])[0],
    );
    return same.filter(({ fault }) => chosen.includes(fault));
  });
  const [first, ...others] = hardest.sort(costliestFirst);
  if (!first)
    throw new MissingData(
      'no fault that was injected on the leader and on a follower, or no run without a fault to compare with',
    );
  const drawn = hardest.map(({ fault }) => faultVariantWords(fault));
  const names = new Set([...means, ...outages].map(faultVariantWords));
  return { pairs: [first, ...others], leftOut: [...names].filter((name) => !drawn.includes(name)) };
}

/** The means of the setting on a role that has the most trials. */
function mostTried(all: readonly Mean[], role: keyof typeof MARKS): Mean[] {
  const onRole = all.filter(({ target_role }) => target_role === role);
  const [chosen] = best(onRole, [({ trials }) => trials.length]);
  return onRole.filter(({ setting }) => setting === chosen?.setting);
}

function spec({ pairs, leftOut }: Pairs, widthPx = COLUMN_PX): Spec {
  const faultLabel = faultLabels(pairs.map(({ fault }) => fault));
  const labelOf = (pair: Pair) => wrapLabel(faultLabel(pair.fault), 25) + signsOf(meansOf(pair));
  const labels = pairs.map(labelOf);
  const dots = pairs.flatMap((pair) =>
    meansOf(pair).map((one) => ({
      label: labelOf(pair),
      kind: one.kind,
      mark: MARKS[one.target_role as keyof typeof MARKS].name,
      ...scaleEstimate(shareOf(one), 100),
      text: (pair.outage && meanDisruptionWords(pair.outage)) ?? '',
    })),
  );
  const kinds = KINDS.filter((kind) => dots.some((dot) => dot.kind === kind));
  const largest = Math.max(100, ...dots.map(({ value }) => value));
  const intervalEnd = Math.max(largest, ...dots.map(({ high }) => high ?? 0));
  const axisEnd = Math.min(MAX_AXIS_STRETCH * largest, intervalEnd);
  const step = axisEnd > 300 ? 100 : kinds.length > 1 || axisEnd > 130 ? 50 : 25;
  const ticks = Array.from({ length: Math.floor(axisEnd / step) + 1 }, (_, i) => i * step);
  // two panels in a column have no room for a unit at each tick
  const isNarrow = kinds.length > 1 && widthPx <= COLUMN_PX;
  const rowHeight = Math.max(dots.some(({ text }) => text) ? 24 : 15, minRowHeight(labels) + 2);
  const plot = (kind: Kind, i: number): Plot => {
    const ownDots = dots.filter((dot) => dot.kind === kind);
    const outageDots = ownDots.filter(({ text }) => text);
    const y = rowAxis(labels, i === 0);
    const x = {
      type: 'quantitative',
      title: isNarrow ? '%' : null,
      scale: { domainMin: round(-0.04 * axisEnd), domainMax: round(1.04 * axisEnd), nice: false },
      axis: {
        values: ticks,
        labelOverlap: true,
        labelSeparation: 4,
        ...(!isNarrow && { labelExpr: "datum.value + ' %'" }),
      },
    } as const;
    return {
      height: { step: rowHeight },
      title: plotHeading(`${capitalize(kind)} throughput`),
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
  const losses = outagesOf(pairs);
  const notes = [
    `100 %: as much as without the fault${leftOut.length > 0 ? '. Other faults: see the long caption' : ''}`,
    signsNote(pairs.flatMap(meansOf)),
    ...(losses.length > 0 ? [`Times: with the fault on the leader, ${trialsWordsOf(losses)}`] : []),
  ];
  return {
    title: noteBelow(notes.filter(Boolean).flatMap((note) => wrapPx(note, 8, widthPx - PADDING_PX))),
    spacing: 16,
    hconcat: kinds.map(plot),
    resolve: { legend: { shape: 'shared', fill: 'shared' } },
  } as Spec;
}
