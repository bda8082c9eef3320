import { capitalize } from '../common/capitalize.js';
import { counted } from '../common/counted.js';
import type { Impact, RunImpact } from '../results/derived/impacts.js';
import type { RunValues } from './measures.js';
import { formatMeanOutage, formatOutageOrGap, formatSickness } from './outage.js';
import { joinWithCommas } from './phrases.js';
import { bareText, meanOutage, meanReading, phraseOf, runReading, sumReading } from './readings.js';
import { formatReturn } from './recovery.js';
import { countText } from './units.js';

/** Returns `Down for 4.9 s, failover time 5.1 s; no write lost, 480 of 500 verified`. */
export function formatRunOutcome(run: RunImpact): string {
  const failover = runReading(run, 'failover_s');
  const times = joinWithCommas(formatOutageOrGap(run), failover && phraseOf(failover));
  const returned = formatReturn(run);
  const ofReturn = returned && `at the return of its node, ${returned}`;
  return capitalize(
    [times, ofReturn, formatSickness(run), formatLostWrites([run])].filter(Boolean).join('; '),
  );
}

/** Says what a number is of: `one run` or `mean of 10 trials`. */
export function formatTrials(trials: number): string {
  return trials === 1 ? 'one run' : `mean of ${trials} trials`;
}

/** The same for the numbers of several configurations: `mean of 3 to 10 trials`. */
export function trialsWordsOf(all: readonly Pick<Impact, 'trials'>[]): string {
  const counts = all.map(({ trials }) => trials.length);
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return least === most ? formatTrials(most) : `mean of ${least} to ${most} trials`;
}

/** Returns what follows the first answer of these configurations: ` (mean of 10 trials)`. Empty if it has no number. */
export function formatMeanTrials(all: readonly Impact[]): string {
  const withNumber = all.filter((one) => one.runs.length === 1 || meanOutage(one));
  if (withNumber.length === 0) return '';
  const hasOthers = withNumber.some((one) => (meanOutage(one)?.trials ?? 1) < one.trials.length);
  if (hasOthers) return ' (mean of the trials that recovered)';
  return ` (${trialsWordsOf(withNumber)}${withNumber.length > 1 ? ' each' : ''})`;
}

/** Returns `failover time 5.1 s`, and says so if only some trials had a failover. Undefined if none had. */
export function formatFailover(one: Impact): string | undefined {
  const failover = meanReading(one, 'failover_s');
  if (!failover) return undefined;
  const { trials, allTrials } = failover;
  return `${phraseOf(failover)}${trials < allTrials ? ` in the ${counted(trials, 'trial')} with one` : ''}`;
}

/** Tells both answers, the worse first: `509 writes lost in 2 runs, down for 28 s`. Lost writes are only told if there are any. */
export function formatMeanOutcome(one: Impact): string {
  return joinWithCommas(formatSomeLost(one.runs), formatMeanOutage(one));
}

/** Returns `111 unreadable`. Empty if the final reads could read every write. */
export function unreadableText(runs: readonly RunValues[], noun = false): string {
  const { value } = sumReading(runs, 'unreadable_writes');
  return value > 0 ? `${noun ? counted(value, 'write') : countText(value)} unreadable` : '';
}

/** Like `formatLostWrites`, but undefined unless writes were lost or unreadable. Without `withRuns`, it is only `509 writes lost`. */
export function formatSomeLost(runs: readonly RunImpact[], withRuns = true): string | undefined {
  const lost = sumReading(runs, 'lost_writes');
  if (lost.value === 0) return unreadableText(runs, true) || undefined;
  const inRuns = withRuns && runs.length > 1 ? ` in ${counted(totalWrites(runs).losingRuns, 'run')}` : '';
  return joinWithCommas(`${phraseOf(lost)}${inRuns}`, unreadableText(runs));
}

/** Returns `509 lost in 2 of 10`, which counts the trials that lost any, `509 lost` for one run, or `111 unreadable`. Empty if all is well. */
export function lostInTrialsText(runs: readonly RunImpact[]): string {
  const lost = sumReading(runs, 'lost_writes');
  if (lost.value === 0) return unreadableText(runs);
  return `${bareText(lost)} lost${runs.length > 1 ? ` in ${totalWrites(runs).losingRuns} of ${runs.length}` : ''}`;
}

/** Returns `509 of 12,000`: the lost writes among the acknowledged ones. Unreadable writes follow, or stand in place of 0. */
export function lostOfAllText(runs: readonly RunImpact[]): string {
  const [lost, unreadable] = [sumReading(runs, 'lost_writes'), unreadableText(runs)];
  if (lost.value === 0 && unreadable) return unreadable;
  return joinWithCommas(`${bareText(lost)} of ${countText(totalWrites(runs).acknowledged)}`, unreadable);
}

/** Adds up the acknowledged writes of those runs whose keys are stored. */
export function totalWrites(runs: readonly RunValues[]) {
  const sum = (name: `${'lost' | 'verified' | 'unverified'}_writes`) => sumReading(runs, name).value;
  const [lost, verified] = [sum('lost_writes'), sum('verified_writes')];
  const losingRuns = runs.filter(({ lost_writes }) => lost_writes).length;
  return { lost, verified, acknowledged: lost + verified + sum('unverified_writes'), losingRuns };
}

/** Returns `509 writes lost in 2 runs`, `111 writes unreadable` or `no write lost, 480 of 500 verified`. Undefined if no write was checked. */
export function formatLostWrites(runs: readonly RunImpact[]): string | undefined {
  const { verified, acknowledged } = totalWrites(runs);
  const none = `no write lost, ${countText(verified)} of ${countText(acknowledged)} verified`;
  return formatSomeLost(runs) ?? (verified > 0 ? none : undefined);
}
