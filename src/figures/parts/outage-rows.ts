import type { Wait } from '../../results/core/waits.js';
import type { LeaderLoss, TrialRecovery } from '../../results/derived/leader-losses.js';
import { minRowHeight, rowAxis, styleEncoding } from './axis.js';
import type { Plot, Spec } from './figure.js';
import { textsAtRight } from './layers.js';
import { medianWaitWords, round } from './words.js';

const PHASES = [
  { name: 'no leader', colour: '$muted' },
  { name: 'no answer', colour: '$second' },
  { name: 'some answers', colour: '$none' },
];

export function medianTrial({ recovered }: LeaderLoss): TrialRecovery {
  return sortByRecovery(recovered)[Math.ceil(recovered.length / 2) - 1]!;
}

export const medianWaitS = (leaderLoss: LeaderLoss) => waitForService(medianTrial(leaderLoss)).time;

export const serviceWaitWords = ({ recovered }: LeaderLoss) => medianWaitWords(recovered.map(waitForService));

function sortByRecovery(trials: readonly TrialRecovery[]): TrialRecovery[] {
  return trials.toSorted((a, b) => waitForService(a).time - waitForService(b).time);
}

/** Returns the wait until service was back. For a run with a closed loop, returns the wait until the first successful write instead. */
export function waitForService({ back, firstWrite }: TrialRecovery): Wait {
  return back ?? firstWrite;
}

type LayeredPlot = Extract<Spec, { layer: unknown }> & Extract<Plot, { layer: unknown }>;

/**
 * Draws a row for each configuration that lost its leader. Each trial is a line from the loss of the leader until service was back. The
 * text beside a row is the median wait.
 * @param title the title of the x axis; null if the plot below shows the axis
 * @param totalRows the number of rows in all plots of the figure, which share its height
 */
export function outageRows(
  leaderLosses: readonly LeaderLoss[],
  labelOf: (one: LeaderLoss) => string,
  title: string | null,
  totalRows = leaderLosses.length,
): LayeredPlot {
  const labels = leaderLosses.map(labelOf);
  const height = Math.max(Math.min(24, 150 / totalRows), minRowHeight(labels));
  const bars = leaderLosses.flatMap((one) =>
    sortByRecovery(one.recovered).flatMap((trial, place, { length }) => {
      const { newLeader, firstWrite } = trial;
      const row = { label: labelOf(one), place: (place + 0.5) / length, thick: (0.72 * height) / length };
      const times = [Math.min(newLeader.time, firstWrite.time), firstWrite.time, waitForService(trial).time];
      const phaseEnds = times.map((s) => round(s));
      return PHASES.flatMap(({ name: what }, i) => {
        const [from, to] = [phaseEnds[i - 1] ?? 0, phaseEnds[i]!];
        return to > from ? { ...row, what, from, to } : [];
      });
    }),
  );
  const phases = PHASES.filter(({ name }) => bars.some(({ what }) => what === name));
  const medians = leaderLosses.map((one) => ({ label: labelOf(one), text: serviceWaitWords(one) }));
  const legend = { title: null, symbolType: 'stroke', symbolStrokeWidth: 7 };
  const y = rowAxis(labels);
  return {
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
            title,
            axis: { tickCount: 5, ...(title === null && { labels: false }) },
          },
          x2: { field: 'to' },
          strokeWidth: { field: 'thick', type: 'quantitative', scale: null },
          color: styleEncoding('what', phases, 'colour', legend),
        },
      },
      textsAtRight(medians, y, { fontWeight: 600 }),
    ],
  };
}
