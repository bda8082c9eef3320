import { mainSetting } from '../results/core/setting.js';
import type { Wait } from '../results/core/waits.js';
import { type LeaderLoss, leaderLosses, type TrialRecovery } from '../results/derived/leader-losses.js';
import { figure, MissingData } from './parts/figure.js';
import { faultLabels, wrapLabel } from './parts/labels.js';
import { medianTrial, medianWaitS, outageRows, waitForService } from './parts/outage-rows.js';
import { faultOnRole, faultVariantWords, uncapitalize } from './parts/words.js';

const MAX_ROWS = 10;
/** Longer labels are wrapped, to leave room for the bars. */
const MAX_LINE_LENGTH = 30;
/** A leader loss is left out unless writes waited longer than this in some trial, because clients do not notice shorter waits. */
const MIN_WAIT_S = 0.05;

/** Shifts the waits to count from the leader loss instead of the injection, because some faults take the leader away only after a while. */
function fromLeaderLoss(one: LeaderLoss): LeaderLoss {
  const recovered = one.recovered.map((trial): TrialRecovery => {
    const shift = ({ time, censored }: Wait) => ({
      time: Math.max(0, time - trial.leader_survived_s),
      censored,
    });
    const { newLeader, firstWrite, back } = trial;
    return {
      ...trial,
      newLeader: shift(newLeader),
      firstWrite: shift(firstWrite),
      back: back && shift(back),
    };
  });
  return { ...one, recovered };
}

export default figure<LeaderLoss[]>({
  name: 'outage-anatomy',
  order: 55,
  title: 'How long clients wait when the leader is lost',
  question: 'How long do clients wait when the leader is lost, and for what?',
  query: async (data) => {
    const all = (await leaderLosses(data))
      .map(fromLeaderLoss)
      .filter(({ recovered }) => recovered.some(({ firstWrite }) => firstWrite.time > MIN_WAIT_S));
    // if there are too many rows, keeps only the release that the other figures show, and if necessary only their campaign
    const { campaign, debian_release } = await mainSetting(data);
    const ofRelease = all.filter((one) => one.debian_release === debian_release);
    const choices = [all, ofRelease, ofRelease.filter((one) => one.campaign === campaign)];
    const chosen = choices.reduce((kept, next) => (kept.length > MAX_ROWS && next.length > 0 ? next : kept));
    if (chosen.length > MAX_ROWS && new Set(all.map(({ database }) => database)).size > 1)
      throw new MissingData(
        'too many rows for one plot: see the figure “databases”, which has a plot for each fault',
      );
    return chosen.toSorted((a, b) => medianWaitS(a) - medianWaitS(b)).slice(-MAX_ROWS);
  },
  spec: (all) => {
    const [fault, ...others] = new Set(all.map(faultVariantWords));
    // if all rows have the same fault, the axis names it, and the labels do not
    const commonFault = others.length === 0 && all.length > 1 ? fault! : null;
    const fullLabel = faultLabels(all);
    const prefix = commonFault ? `${commonFault}, ` : '';
    const labelOf = (one: LeaderLoss) => wrapLabel(fullLabel(one).replace(prefix, ''), MAX_LINE_LENGTH);
    const title = `Seconds after the leader was lost${commonFault ? `: ${uncapitalize(commonFault)}` : ''}`;
    return outageRows(all, labelOf, title);
  },
  caption: (all) => {
    const waitAfterElection = (one: LeaderLoss) => medianWaitS(one) - medianTrial(one).newLeader.time;
    const worst = all.toSorted((a, b) => waitAfterElection(b) - waitAfterElection(a))[0]!;
    const { newLeader, firstWrite } = medianTrial(worst);
    const end = waitForService(medianTrial(worst));
    const atLeast = end.censored ? 'at least ' : '';
    const afterElectionS = firstWrite.time - newLeader.time;
    if (end.time - firstWrite.time > 1)
      return `${faultOnRole(worst)}: the first write succeeds after ${firstWrite.time.toFixed(1)} s, and service is back after ${atLeast}${end.time.toFixed(1)} s.`;
    return afterElectionS > 1
      ? `${faultOnRole(worst)}: there is a leader again, and clients wait for ${atLeast}${afterElectionS.toFixed(1)} s more.`
      : `${faultOnRole(worst)}: clients wait ${atLeast}${firstWrite.time.toFixed(1)} s for a leader.`;
  },
});
