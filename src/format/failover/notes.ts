import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { isUnrecovered } from '../../results/derived/impacts.js';
import type { SystemRun, SystemRuns } from '../../results/derived/system-runs.js';
import { FLAGS, type Flag, hasFlag } from '../../vocabulary/flags.js';
import { EVIDENCE } from '../caveats.js';
import { MEASURES } from '../measures.js';
import { NOT_HEALTHY, NOT_RECOVERED } from '../outage.js';
import { labelledText, runReading, sumReading } from '../readings.js';
import { formatSlower, formatStillWorse, whyNotShownBack } from '../recovery.js';
import { faultRowsOf } from './rows.js';

/** Returns what the table of a system does not show: the runs that it leaves out, doubts about the others, and broken promises. */
export function notesOn({ runs, impacts }: SystemRuns): string[] {
  const rows = faultRowsOf(runs);
  const shownImpacts = impacts.filter(({ scenario }) => rows.has(scenario));
  const inTable = new Set(shownImpacts.flatMap(({ trials }) => trials.map(({ run_id }) => run_id)));
  const shown = runs.filter(({ run_id }) => inTable.has(run_id));
  const replaced = runs.filter((run) => run.repeated && run.status === 'complete' && !run.lost_writes);
  const others = runs.filter((run) => !shown.includes(run) && !replaced.includes(run));
  const leftOut = others.filter(({ scenario }) => rows.has(scenario));
  const withoutRow = groupBy(
    others.filter((run) => !leftOut.includes(run)),
    ({ scenario }) => scenario,
  );
  const lost = sumReading(
    shownImpacts.flatMap((one) => one.runs),
    'lost_writes',
  );
  const withVerdict = (verdict: SystemRun['consistency'], some: readonly SystemRun[]) =>
    some.filter(({ consistency }) => consistency === verdict);
  return [
    ...new Set(shown.filter(isUnrecovered).map(notBackNote)),
    ...shown
      .filter((run) => run.healthy_before === false)
      .map(({ run_id }) => `In ${run_id}, ${NOT_HEALTHY}.`),
    ...shown.flatMap((run) => endingNotes(run).map((note) => `In ${run.run_id}, ${note}.`)),
    // the reason of the verdict `unknown` tells it already
    ...shown
      .filter((run) => run.unreadable_writes && run.consistency !== 'unknown')
      .map((run) => `In ${run.run_id}, ${EVIDENCE['writes read back'](run)}`),
    ...(lost.isBound ? [`“≥” is a lower bound, because a run ${lost.measure.bound?.why}.`] : []),
    ...withVerdict('invalid', runs).map(
      (run) => `PROMISE BROKEN in ${run.run_id}: ${firstLine(run.consistency_reason).split('; ')[0]}`,
    ),
    ...withVerdict('unknown', shown).map(
      (run) => `No verdict on ${run.run_id}: ${firstLine(run.consistency_reason)}`,
    ),
    ...leftOut.map((run) => `Not in the table: ${run.run_id}${lossWords(run)} ${whyLeftOut(run, runs)}`),
    ...[...withoutRow].map(
      ([scenario, { length }]) => `Not in the table: ${counted(length, 'run')} of the scenario ${scenario}.`,
    ),
    ...(replaced.length > 0
      ? [`Made again: ${counted(replaced.length, 'run')}. The table has the new ones.`]
      : []),
    ...Object.entries(FLAGS).flatMap(([flag, meaning]) => {
      const { length } = shown.filter((run) => hasFlag(run, flag as Flag));
      return length === 0
        ? []
        : `Warning for ${length} of ${counted(shown.length, 'run')}: ${meaning.split(';')[0]}`;
    }),
  ];
}

function notBackNote({ return_at_s }: SystemRun): string {
  const why =
    return_at_s === null
      ? `the run ${MEASURES.disruption_s.bound?.why}`
      : 'the fault was lifted before service recovered';
  return `“${NOT_RECOVERED}”: ${why}, so the recovery time is unknown.`;
}

/** A run that was down until its end needs no shares. */
function endingNotes(run: SystemRun): string[] {
  const isPartial = (run.share_after ?? 1) < 0.5;
  const notes = [
    isPartial && formatStillWorse(run),
    run.ending === 'unclear' && whyNotShownBack(run),
    formatSlower(run),
  ];
  return notes.flatMap((note) => note || []);
}

const firstLine = (text: string | null) => text?.split('\n')[0] ?? 'no reason is recorded';

function lossWords(run: SystemRun): string {
  const lost = runReading(run, 'lost_writes');
  return lost?.value ? `, with ${labelledText(lost)},` : '';
}

function whyLeftOut(
  { status, status_reason, repeated, fault_confirmed, run_id }: SystemRun,
  all: readonly SystemRun[],
): string {
  // a campaign that has stopped has not repeated it yet
  const hasRerun = repeated && all.some((one) => one.run_id === run_id.replace(/-a\d+$/, ''));
  if (status === 'failed')
    return `failed${hasRerun ? ', and was repeated' : ''}: ${firstLine(status_reason)}`;
  if (status === 'partial') return `is incomplete: ${firstLine(status_reason)}`;
  if (repeated) return 'was repeated';
  return fault_confirmed
    ? 'may not be typical, because the fault was not confirmed in half of the trials or more'
    : `has no evidence that its fault took effect${status_reason ? `: ${firstLine(status_reason).replace(/^no evidence of \S+ /, '')}` : ''}`;
}
