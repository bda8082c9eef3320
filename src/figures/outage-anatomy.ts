import { shortOutage } from '../answers/cell-words.js';
import { NOT_BACK } from '../answers/disruption-words.js';
import {
  failoverWords,
  meanOutcomeWords,
  meanTrialsWords,
  someLostWords,
  trialsWordsOf,
} from '../answers/impact-words.js';
import {
  faultLabels,
  haveSeveralReleases,
  settingLabels,
  shortDatabaseLabels,
  softwareLabels,
} from '../answers/labels.js';
import { MEASURES, NOT_MEASURED } from '../answers/measures.js';
import { outageMeasureOf } from '../answers/readings.js';
import { commaList, faultOnRole, faultVariantWords, round, uncapitalize } from '../answers/words.js';
import { counted } from '../common/counted.js';
import { mainSetting } from '../results/core/setting.js';
import { estimatesCsv } from '../results/derived/estimates.js';
import { isNotBack, type LeaderOutage, leaderOutages, worstFirst } from '../results/derived/impacts.js';
import { causesLeaderLoss, type TrialRecovery } from '../results/derived/leader-losses.js';
import { trials } from '../results/derived/trials.js';
import { isStack } from '../vocabulary/databases.js';
import { minRowHeight, noteBelow, rowAxis, styleEncoding } from './parts/axis.js';
import { figure, MissingData, type Spec } from './parts/figure.js';
import { textsAtRight } from './parts/layers.js';
import { wrapLabel } from './parts/wrap.js';
import { MIN_FONT_PX } from './render/theme.js';

const MAX_ROWS = 10;
/** Longer labels are wrapped, to leave room for the bars. */
const MAX_LINE_LENGTH = 30;
/** A leader loss is left out unless it lost writes, or writes waited longer than this in some trial. Clients do not notice shorter waits. */
const MIN_WAIT_S = 0.05;
/** The height of a line of the texts at the right. */
const LINE_PX = 10;

const PHASES = [
  { name: 'old leader', colour: '$ok' },
  { name: 'no leader', colour: '$muted' },
  { name: 'clients still wait', colour: '$second' },
  { name: 'some responses', colour: '$none' },
];

/** `onlyRelease` is set if the rows of other releases were left out. `notes` say what else was. */
type Row = LeaderOutage & { onlyRelease?: string | null; notes?: string[] };

export default figure<Row[]>({
  name: 'outage-anatomy',
  order: 55,
  title: 'Failover time and outage when the leader is lost',
  question: 'How long do clients wait when the leader is lost, and for what?',
  query: async (data) => {
    const isFelt = (trial: TrialRecovery) =>
      Math.max(trial.firstWrite.time, trial.back?.time ?? 0) - trial.leader_survived_s > MIN_WAIT_S;
    let kept = (await leaderOutages(data)).filter(
      (one) => one.recovered.some(isFelt) || someLostWords(one.runs),
    );
    if (kept.length === 0)
      throw new MissingData('no loss of the leader after which clients were seen to wait');
    const releasesIn = () => new Set(kept.map(({ debian_release }) => debian_release)).size;
    const hadSeveralReleases = haveSeveralReleases(kept);
    const softwareOf = softwareLabels(kept);
    const hasStacks = kept.some(isStack);
    // while there are too many rows, keeps only the database, the release and the campaign that the other figures show. A user's
    // stacks are all wanted, so with them only the mildest rows go
    const main = await mainSetting(data);
    for (const name of ['database', 'debian_release', 'campaign'] as const) {
      const fewer = kept.filter((one) => one[name] === main[name] || someLostWords(one.runs));
      if (!hasStacks && kept.length > MAX_ROWS && fewer.length > 0) kept = fewer;
    }
    const milder = hasStacks ? kept.length - MAX_ROWS : 0;
    kept = kept.sort(worstFirst).slice(0, MAX_ROWS).reverse();
    const onlyRelease = hadSeveralReleases && releasesIn() === 1 ? softwareOf(kept[0]!) : null;
    const leaderless = (await trials(data)).filter((one) => one.leaderless);
    const notes = [
      ...(kept.some(({ recovered }) => recovered[0]!.newLeader === null)
        ? [`Faults as stated; ${MEASURES.failover_s.label} ${NOT_MEASURED}`]
        : []),
      ...(milder > 0 ? [`Not drawn: ${counted(milder, 'milder row')}`] : []),
      ...new Set(
        leaderless
          .map(shortDatabaseLabels(leaderless))
          .map((label) => `Not drawn: ${label}, which has no leader`),
      ),
    ];
    return kept.map((one) => ({ ...one, onlyRelease, notes }));
  },
  spec,
  tables: (all) =>
    estimatesCsv(all, 'disruption_s', 'downtime_s', 'longest_gap_s', 'failover_s', 'lost_writes'),
  caption: (all) => {
    const worst = all.toSorted(worstFirst)[0]!;
    const name = commaList(
      faultOnRole(worst),
      settingLabels(all, ['workers', 'campaign'])(worst),
      worst.onlyRelease,
    );
    return `${name}: ${commaList(meanOutcomeWords(worst), failoverWords(worst))}${meanTrialsWords([worst])}.`;
  },
});

/** Returns when each of the `PHASES` of a trial ended. The oldest datasets cannot tell when service was back, so there it ends with the first write. */
function phaseEnds(one: LeaderOutage, trial: TrialRecovery): number[] {
  const { leader_survived_s: lostS, newLeader, firstWrite, back } = trial;
  // a fault that only slows the leader may take it away in some trials, and not in others
  const wasLost = causesLeaderLoss(one) || lostS > 0;
  const electedS = wasLost && newLeader ? Math.min(newLeader.time, firstWrite.time) : 0;
  // these waits are cut short at the lift, but the outage may have gone on
  const { longest_gap_s } = one.runs.find(({ run_id }) => run_id === trial.run)!;
  const answeredS = Math.max(firstWrite.time, (firstWrite.censored && longest_gap_s) || 0);
  const ends = [lostS, electedS, answeredS, back?.time ?? 0];
  return ends.map((_, i) => round(Math.max(...ends.slice(0, i + 1))));
}

function barsOf(all: readonly Row[], labelOf: (one: Row) => string, height: number) {
  return all.flatMap((one) =>
    one.recovered
      .map((trial) => phaseEnds(one, trial))
      .sort((a, b) => a.at(-1)! - b.at(-1)!)
      .flatMap((ends, place, { length }) => {
        const row = { label: labelOf(one), place: (place + 0.5) / length, thick: (0.72 * height) / length };
        return PHASES.flatMap(({ name: what }, i) => {
          const [from, to] = [ends[i - 1] ?? 0, ends[i]!];
          return to > from ? { ...row, what, from, to } : [];
        });
      }),
  );
}

/** Draws a row for each configuration, and in it a line for each trial, from the fault until service was back. */
function spec(all: readonly Row[]): Spec {
  const [fault, ...others] = new Set(all.map(faultVariantWords));
  // if all rows have the same fault, the axis names it, and the labels do not
  const commonFault = others.length === 0 && all.length > 1 ? fault! : null;
  const fullLabel = faultLabels(all);
  const prefix = commonFault ? `${commonFault}, ` : '';
  const labelOf = (one: LeaderOutage) => wrapLabel(fullLabel(one).replace(prefix, ''), MAX_LINE_LENGTH);
  const labels = all.map(labelOf);
  const hasOnlyGap = ({ runs }: LeaderOutage) => outageMeasureOf(runs) === 'longest_gap_s';
  const hasDisruption = !all.every(hasOnlyGap);
  const isOtherMeasure = (one: LeaderOutage) => hasDisruption && hasOnlyGap(one);
  const answers = all.map((one) => {
    const { mean, remarks } = shortOutage(one);
    return {
      label: labelOf(one),
      text: `${mean}${isOtherMeasure(one) ? '*' : ''}`,
      remarks: [...remarks, ...(someLostWords(one.runs, false)?.split(', ') ?? [])],
    };
  });
  const remarks = answers.flatMap(({ label, remarks: lines }) =>
    lines.map((text, i) => ({ label, text, line: i + 1 - lines.length / 2 })),
  );
  const means = answers.map(({ label, text, remarks: { length } }) => ({ label, text, line: -length / 2 }));
  const mostLines = 1 + Math.max(...answers.map((one) => one.remarks.length));
  const height = Math.max(Math.min(24, 150 / all.length), minRowHeight(labels), LINE_PX * mostLines + 1);
  const bars = barsOf(all, labelOf, height);
  const phases = PHASES.filter(({ name }) => bars.some(({ what }) => what === name));
  const dy = { expr: `${LINE_PX} * datum.line` };
  const gap = MEASURES.longest_gap_s.label;
  const legend = { title: null, symbolType: 'stroke', symbolStrokeWidth: 7, clipHeight: 12 };
  const y = rowAxis(labels);
  return {
    title: noteBelow([
      `At right: ${hasDisruption ? MEASURES.disruption_s.label : gap}, ${trialsWordsOf(all)}`,
      ...(all.some(isOtherMeasure) ? [`*: ${gap}, of older runs`] : []),
      ...(all.some(({ runs }) => runs.some(isNotBack))
        ? [`${NOT_BACK}: in no mean; the bar ends with the run`]
        : []),
      ...(all[0]!.onlyRelease ? [`Release: ${all[0]!.onlyRelease}`] : []),
      ...(all[0]!.notes ?? []),
    ]),
    height: { step: height },
    layer: [
      {
        data: { values: bars },
        mark: { type: 'rule' },
        encoding: {
          y,
          yOffset: { field: 'place', type: 'quantitative', scale: { domain: [0, 1] } },
          x: {
            field: 'from',
            type: 'quantitative',
            title: `Seconds after the ${commonFault ? uncapitalize(commonFault) : 'fault'}`,
            axis: { tickCount: 5 },
          },
          x2: { field: 'to' },
          strokeWidth: { field: 'thick', type: 'quantitative', scale: null },
          color: styleEncoding('what', phases, 'colour', legend),
        },
      },
      textsAtRight(means, y, { fontWeight: 600, dy }),
      ...(remarks.length > 0 ? [textsAtRight(remarks, y, { fontSize: MIN_FONT_PX, dy })] : []),
    ],
  };
}
