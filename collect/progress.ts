import { groupBy } from '../src/common/group.js';
import { describeEvidence } from '../src/vocabulary/evidence.js';
import { isClientWorkload } from '../src/vocabulary/workloads.js';
import type { PlannedRun } from './planned-run.js';
import type { Findings } from './run/findings.js';
import { clusterUseOf } from './run/kept-clusters.js';

export type Progress = ReturnType<typeof createProgressReporter>;

/** Estimates how long runs take in total. Besides its workload, a run needs 1 s if it can reuse nodes, or 5 s if it must start new ones. */
export function expectedDurationS(runs: readonly PlannedRun[]): number {
  const reusesNodes = (run: PlannedRun) => isClientWorkload(run.workload) && clusterUseOf(run) === 'shared';
  return runs.reduce((sum, run) => sum + run.durationS + (reusesNodes(run) ? 1 : 5), 0);
}

/** On a terminal, the reporter keeps updating the line of the current run. Elsewhere, it prints a line when a run starts or ends. */
export function createProgressReporter(stream: NodeJS.WriteStream) {
  let runs: readonly PlannedRun[] = [];
  let finished = 0;
  let startedAt = 0;
  /** Sums over the finished runs. `actualS / expectedS` corrects the estimate for the remaining runs. */
  const finishedTime = { expectedS: 0, actualS: 0 };
  let ticker: NodeJS.Timeout | undefined;

  const note = (text: string): void => {
    stream.write(stream.isTTY ? `\r\x1b[K${text}\n` : `${text}\n`);
  };
  const formatTimeLeft = (expectedS: number) => {
    const elapsedS = (Date.now() - startedAt) / 1000;
    const pace = finishedTime.expectedS > 0 ? finishedTime.actualS / finishedTime.expectedS : 1;
    return formatDuration(Math.max(0, expectedS * pace - elapsedS));
  };
  const counter = () => `[${finished + 1}/${runs.length}]`;
  const end = () => {
    if (ticker) stream.write('\r\x1b[K'); // clear the line of the run, because other text follows
    clearInterval(ticker);
    ticker = undefined;
  };

  return {
    begin(allRuns: readonly PlannedRun[]) {
      runs = allRuns;
    },
    start(run: PlannedRun, tryNumber: number) {
      end(); // if the run is being repeated, the ticker of its previous try is still going, because `done` was not called
      startedAt = Date.now();
      const leftS = expectedDurationS(runs.slice(finished));
      const label = `${counter()} ${run.run_id}${tryNumber > 1 ? `, try ${tryNumber}` : ''}`;
      if (!stream.isTTY) return note(`${label}, ${formatTimeLeft(leftS)} left`);
      const show = () => {
        const seconds = ((Date.now() - startedAt) / 1000).toFixed(0);
        const text = `${label}  ${seconds} s, ${formatTimeLeft(leftS)} left`;
        stream.write(`\r\x1b[K${text.slice(0, Math.max(20, (stream.columns ?? 80) - 1))}`);
      };
      show();
      ticker = setInterval(show, 500);
    },
    done(run: PlannedRun, findings: Findings) {
      end();
      finishedTime.actualS += (Date.now() - startedAt) / 1000;
      finishedTime.expectedS += expectedDurationS([run]);
      note(`${counter()} ${run.run_id}: ${describeFindings(run, findings)}`);
      finished += 1;
    },
    skip() {
      finished += 1;
    },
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
