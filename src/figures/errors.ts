import { faultLabels } from '../answers/labels.js';
import { capitalize, faultOnRole, faultVariantWords, onRole, percent, round } from '../answers/words.js';
import { groupBy } from '../common/group.js';
import { keepOneDatabase, mainSetting } from '../results/core/setting.js';
import { isControl } from '../results/derived/baseline.js';
import { type Estimates, estimatesCsv, outcomeEstimates } from '../results/derived/estimates.js';
import {
  KINDS,
  type Kind,
  OUTCOME_SHARES,
  type OutcomeShare,
} from '../results/derived/find-service-levels.js';
import { faultDescription, NO_FAULT, severityRank } from '../vocabulary/faults.js';
import { FILLING_WORKLOAD } from '../vocabulary/workloads.js';
import { minRowHeight, noteBelow, plotHeading, rowAxis, styleEncoding } from './parts/axis.js';
import { figure, MissingData, type Plot, type Queryable, type Spec } from './parts/figure.js';
import { textsAtRight } from './parts/layers.js';
import { wrapLabel } from './parts/wrap.js';

const OUTCOMES = Object.keys(OUTCOME_SHARES) as OutcomeShare[];
/** In the light theme, worse outcomes are darker, so that they also differ in greyscale. */
const COLOURS: Record<OutcomeShare, string> = {
  within_100ms: '$heatlow',
  within_1s: '$measured',
  late: '$unknown',
  ok: '$heatlow', // occurs only in closed loops, so it can share its colour with `within_100ms`, which occurs only in open loops
  unknown: '$second',
  fail: '$fail',
  dropped: '$ink',
};
const STYLES = OUTCOMES.map((id) => ({ outcome: id, name: OUTCOME_SHARES[id], colour: COLOURS[id] }));
/** A fault is left out if at least this share of the requests succeeded (in time, for an open loop). Its bar would show nothing. */
const MAX_SUCCESS_SHARE = 0.99;
const MAX_FAULTS = 7;
const hasOutcomeShares = ({ estimates }: Estimates) => OUTCOMES.some((outcome) => estimates[outcome]);

export default figure<Estimates[]>({
  name: 'errors',
  order: 160,
  title: 'What became of requests',
  question: 'What becomes of requests while a fault lasts: in time, late, refused, in doubt or never sent?',
  query,
  spec,
  tables: (all) => estimatesCsv(all, ...OUTCOMES),
  caption: (all) => {
    const worst = all.reduce((a, b) => (successShare(b) < successShare(a) ? b : a));
    const deadline = worst.arrivals === 'open' ? ' or take over 1 s' : '';
    const baseline = all.find(
      ({ fault, kind, arrivals }) => fault === NO_FAULT && kind === worst.kind && arrivals === worst.arrivals,
    );
    const versus =
      baseline && baseline !== worst ? `, compared with ${failedPercent(baseline)} without a fault` : '';
    if (worst.workload === FILLING_WORKLOAD && worst.kind === 'write')
      return `While the benchmark fills the store, its writes refuse each other: up to ${failedPercent(worst)} fail in runs with a fault${versus}.`;
    return `${faultOnRole(worst)}: ${failedPercent(worst)} of ${worst.kind}s fail${deadline}${versus}.`;
  },
});

/** Returns the costliest faults at their hardest severity, and comparable runs without a fault. Each role of a fault gets its own bar. */
async function query(data: Queryable): Promise<Estimates[]> {
  // a dataset can have several workloads and releases: this figure shows the same ones as the other figures
  const { workload, debian_release } = await mainSetting(data);
  const candidates = keepOneDatabase(await outcomeEstimates(data)).filter(
    (one) =>
      hasOutcomeShares(one) &&
      !isControl(one) &&
      one.workload === workload &&
      one.debian_release === debian_release,
  );
  const groups = groupBy(candidates, (one) => [one.kind, faultVariantWords(one), one.target_role].join('\n'));
  const hasLoadOfFault = ({ workers }: Estimates) =>
    Number(candidates.some((one) => one.fault !== NO_FAULT && one.workers === workers));
  // of a user's own fault, only the data tells which level is the hardest
  const rankOf = (one: Estimates) =>
    faultDescription(one.fault) || one.severity === null
      ? severityRank(one.fault, one.severity)
      : -successShare(one);
  const hardestFirst = (a: Estimates, b: Estimates) =>
    rankOf(b) - rankOf(a) || hasLoadOfFault(b) - hasLoadOfFault(a) || b.trials.length - a.trials.length;
  const hardest = [...groups.values()].flatMap((group) => group.toSorted(hardestFirst).slice(0, 1));
  const worstFirst = hardest
    .filter((one) => one.fault !== NO_FAULT && successShare(one) < MAX_SUCCESS_SHARE)
    .sort((a, b) => successShare(a) - successShare(b));
  // the rows for reads and writes of a configuration share one `trials` array, which therefore identifies the configuration
  const costlyTrials = new Set([...new Set(worstFirst.map(({ trials }) => trials))].slice(0, MAX_FAULTS));
  const loopKinds = new Set(hardest.flatMap((one) => (costlyTrials.has(one.trials) ? one.arrivals : [])));
  if (costlyTrials.size === 0)
    throw new MissingData('no fault during which more than 1 % of the requests failed or were late');
  return hardest.filter(({ fault, trials, arrivals }) =>
    fault === NO_FAULT ? loopKinds.has(arrivals) : costlyTrials.has(trials),
  );
}

/** Returns the share of requests that succeeded. In an open loop, only answers within 1 s count. */
function successShare({ estimates: { in_time, ok } }: Estimates): number {
  return (in_time ?? ok)?.value ?? 0;
}

const failedPercent = (one: Estimates) => percent(Number((1 - successShare(one)).toFixed(9)));

function spec(all: readonly Estimates[]): Spec {
  const faultLabel = faultLabels(all);
  const roles = new Set(all.flatMap((one) => (one.fault === NO_FAULT ? [] : one.target_role)));
  const hasRoleLine = (one: Estimates) => one.fault !== NO_FAULT && roles.size !== 1;
  // labels wrap early, because two plots side by side leave little room
  const labelOf = (one: Estimates) =>
    wrapLabel(faultLabel(one), 21) + (hasRoleLine(one) ? `\n${one.target_role}` : '');
  // the runs without a fault come first, and then the costliest faults
  const costOf = (one: Estimates) => (one.fault === NO_FAULT ? 2 : 1 - successShare(one));
  const labels = [...groupBy(all, labelOf)]
    .sort(([, a], [, b]) => Math.max(...b.map(costOf)) - Math.max(...a.map(costOf)))
    .map(([label]) => label);
  const shareOf = ({ estimates }: Estimates, outcome: OutcomeShare) => estimates[outcome]?.value ?? 0;
  const styles = STYLES.filter(({ outcome }) => all.some((one) => shareOf(one, outcome) > 0.01));
  const bars = all.flatMap((one) => {
    let end = 0;
    return styles.flatMap(({ outcome, name }) => {
      const start = end;
      end += shareOf(one, outcome);
      if (end === start) return [];
      const bar = { label: labelOf(one), kind: one.kind, outcome: name };
      return { ...bar, start: round(start), end: round(Math.min(1, end)) };
    });
  });
  const legend = { title: null, symbolType: 'square', columns: 3 };
  const kinds = KINDS.filter((kind) => all.some((one) => one.kind === kind));
  const plot = (kind: Kind, i: number): Plot => {
    const ofKind = all.filter((one) => one.kind === kind);
    const texts = ofKind.map((one) => ({
      label: labelOf(one),
      text: percent(Number(successShare(one).toFixed(9))),
    }));
    const y = rowAxis(labels, i === 0);
    return {
      height: { step: Math.max(16, minRowHeight(labels)) },
      title: plotHeading(`${capitalize(kind)}s`),
      layer: [
        {
          data: { values: bars.filter((bar) => bar.kind === kind) },
          mark: { type: 'bar', height: { band: 0.6 }, stroke: '$paper', strokeWidth: 0.5 },
          encoding: {
            y,
            x: {
              field: 'start',
              type: 'quantitative',
              title: null,
              axis: { labelExpr: "100 * datum.value + (datum.value == 1 ? '%' : '')", values: [0, 0.5, 1] },
              scale: { domain: [0, 1] },
            },
            x2: { field: 'end' },
            color: styleEncoding('outcome', styles, 'colour', legend),
          },
        },
        textsAtRight(texts, y),
      ],
    };
  };
  const deadline = all.some(({ arrivals }) => arrivals === 'open') ? ' within 1 s' : '';
  const failsAnyway = all.some((one) => one.fault === NO_FAULT && successShare(one) < MAX_SUCCESS_SHARE);
  const notes = [
    ...(roles.size === 1 ? [...roles].map((role) => `Faults ${onRole(role)}`) : []),
    `At right: requests that succeeded${deadline}`,
    ...(failsAnyway ? ['This load also has failures without a fault (first row)'] : []),
  ];
  return {
    title: noteBelow(notes),
    spacing: 12,
    hconcat: kinds.map(plot),
    resolve: { scale: { color: 'shared' } },
  };
}
