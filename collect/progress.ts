import { groupBy } from '../src/common/group.js';
import { describeEvidence } from '../src/vocabulary/evidence.js';
import { isClientWorkload } from '../src/vocabulary/workloads.js';
import type { PlannedRun } from './planned.js';
import type { Findings } from './run/findings.js';
import { nodesNeeded } from './run/kept-clusters.js';

export type Progress = ReturnType<typeof createProgressReporter>;

/** Estimates how long a run takes: its workload, plus 1 s if it can reuse nodes, or 5 s if it must start new ones. */
export function expectedDurationS(run: PlannedRun): number {
  return run.durationS + (isClientWorkload(run.workload) && nodesNeeded(run) === 'any' ? 1 : 5);
}

/** On a terminal, the reporter keeps updating the line of the current run. Elsewhere, it prints a line when a run starts or ends. */
export function createProgressReporter(stream: NodeJS.WriteStream) {
  let total = 0;
  let finished = 0;
  let leftS = 0;
  let startedAt = 0;
  /** Sums over the finished runs. `actualS / expectedS` corrects the estimate for the remaining runs. */
  const finishedTime = { expectedS: 0, actualS: 0 };
  let ticker: NodeJS.Timeout | undefined;

  const note = (text: string): void => {
    stream.write(stream.isTTY ? `\r\x1b[K${text}\n` : `${text}\n`);
  };
  const formatTimeLeft = () => {
    const elapsedS = (Date.now() - startedAt) / 1000;
    const pace = finishedTime.expectedS > 0 ? finishedTime.actualS / finishedTime.expectedS : 1;
    return formatDuration(Math.max(0, leftS * pace - elapsedS));
  };
  const counter = () => `[${finished + 1}/${total}]`;
  const end = () => {
    if (ticker) stream.write('\r\x1b[K'); // clear the line of the run, because other text follows
    clearInterval(ticker);
    ticker = undefined;
  };
  const skip = (run: PlannedRun) => {
    finished += 1;
    leftS -= expectedDurationS(run);
  };

  return {
    begin(runs: readonly PlannedRun[]) {
      total = runs.length;
      leftS = runs.reduce((sum, run) => sum + expectedDurationS(run), 0);
    },
    start(run: PlannedRun, attempt: number) {
      end(); // stop the ticker of the previous attempt: `done` is called only for the final attempt
      startedAt = Date.now();
      const label = `${counter()} ${run.run_id}${attempt > 1 ? `, attempt ${attempt}` : ''}`;
      if (!stream.isTTY) return note(`${label}, ${formatTimeLeft()} left`);
      const show = () => {
        const seconds = ((Date.now() - startedAt) / 1000).toFixed(0);
        const text = `${label}  ${seconds} s, ${formatTimeLeft()} left`;
        stream.write(`\r\x1b[K${text.slice(0, Math.max(20, (stream.columns ?? 80) - 1))}`);
      };
      show();
      ticker = setInterval(show, 500);
    },
    done(run: PlannedRun, findings: Findings) {
      end();
      finishedTime.actualS += (Date.now() - startedAt) / 1000;
      finishedTime.expectedS += expectedDurationS(run);
      note(`${counter()} ${run.run_id}: ${describeFindings(run, findings)}`);
      skip(run);
    },
    skip,
    note,
    end,
  };
}

const formatDuration = (seconds: number) =>
  seconds < 90 ? `${Math.round(seconds)} s` : `${Math.round(seconds / 60)} min`;

function describeFindings({ faults }: PlannedRun, findings: Findings): string {
  const { status, status_reason, fault_confirmed, evidence } = findings;
  if (status === 'failed') return `FAILED: ${status_reason}`;
  if (faults.length === 0) return 'done';
  if (!fault_confirmed) {
    const missing =
      faults.length === 1
        ? 'no measurement shows that the fault took effect'
        : 'for some faults, no measurement shows an effect';
    return `NOT CONFIRMED: ${missing}${status_reason ? ` (${status_reason})` : ''}`;
  }
  const groups = groupBy(evidence.map(describeEvidence), (one) => one);
  return [...groups].map(([one, { length }]) => (length > 1 ? `${one} (${length} times)` : one)).join('; ');
}
