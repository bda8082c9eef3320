import type { Stream } from '../../src/common/output.js';
import { isClientWorkload } from '../../src/vocabulary/workloads.js';
import type { PlannedRun } from '../model/planned-run.js';
import { clusterUseOf } from '../planning/cluster-use.js';
import type { Findings } from '../run/findings.js';
import { STARTING } from '../run/stage.js';
import { describeRun } from './describe-run.js';

export type Progress = ReturnType<typeof createProgressReporter>;

/** The typical time in which a stack starts, gets ready, recovers for its final reads, and is removed. */
const STACK_OVERHEAD_S = 30;
/** The typical time until a rolling restart is over. */
const RESTART_S = 15;
/** The typical time from the lift of a fault under load until the load ends. */
const RETURN_S = 15;
/** A log only gets the stages of runs that are expected to take so long. */
const MIN_LONG_RUN_S = 20;
/** A log gets the status of a study at most this often. */
const STATUS_PERIOD_MS = 30_000;

/** Estimates how long runs take in total. Besides its workload, a run needs 1 s if it can reuse nodes, or 5 s if it must start new ones. */
export function expectedDurationS(runs: readonly PlannedRun[]): number {
  const reusesNodes = (run: PlannedRun) => isClientWorkload(run.workload) && clusterUseOf(run) === 'shared';
  const overheadS = (run: PlannedRun) =>
    run.stack && !run.stack.cluster ? STACK_OVERHEAD_S : reusesNodes(run) ? 1 : 5;
  const loadS = ({ durationS, afterFaultS, nodeReturn }: PlannedRun) => {
    const faultS = afterFaultS ? RESTART_S + afterFaultS : durationS;
    return nodeReturn?.endsWhenWhole ? (nodeReturn.atS ?? faultS) + RETURN_S : faultS;
  };
  return runs.reduce((sum, run) => sum + loadS(run) + overheadS(run), 0);
}

/**
 * Prints one line for each run when it ends. Until then, a line on a terminal has its stage and counts its seconds. A log gets a line for
 * each stage of a long run.
 */
export function createProgressReporter(stream: Stream) {
  let runs: readonly PlannedRun[] = [];
  let lastSubject = '';
  let lastNoteAt = 0;
  let finished = 0;
  let startedAt = 0;
  /** The runs that have begun together, and are not done yet. */
  let running = 0;
  /** Sums over the finished runs. `actualS / expectedS` corrects the estimate for the remaining runs. */
  const finishedTime = { expectedS: 0, actualS: 0 };
  let ticker: NodeJS.Timeout | undefined;
  let showStage: (stage: string) => void = () => {};

  const note = (text: string): void => {
    lastNoteAt = Date.now();
    stream.write(stream.isTTY ? `\r\x1b[K${text}\n` : `${text}\n`);
  };
  const timeLeft = (elapsedMs: number) => {
    const pace =
      finishedTime.expectedS > 0 ? finishedTime.actualS / finishedTime.expectedS : 1 / Math.max(running, 1);
    return `${formatDuration(Math.max(0, expectedDurationS(runs.slice(finished)) * pace - elapsedMs / 1000))} left`;
  };
  const counter = () => `[${finished + 1}/${runs.length}]`;
  const end = () => {
    if (ticker || (lastSubject && stream.isTTY)) stream.write('\r\x1b[K'); // clear the line of the run, because other text follows
    clearInterval(ticker);
    ticker = undefined;
  };
  const elapsed = () => `${((Date.now() - startedAt) / 1000).toFixed(0)} s`;
  const startTicker = (label: string) => {
    let current = '';
    const show = () => {
      const status = `  ${elapsed()}, ${current}, ${timeLeft(Date.now() - startedAt)}`;
      const width = Math.max(20, (stream.columns ?? 80) - 1);
      // a long name gives way to what changes
      const text = label.slice(0, Math.max(counter().length, width - status.length)) + status;
      stream.write(`\r\x1b[K${text.slice(0, width)}`);
    };
    ticker = setInterval(show, 500);
    return (stage: string) => {
      current = stage;
      show();
    };
  };
  /** A fault that goes on and off is only told once. */
  const stageLogger = (label: string) => {
    const told = new Set<string>();
    return (stage: string) => {
      if (!told.has(stage)) note(`  ${label}  ${elapsed()}, ${stage}`);
      told.add(stage);
    };
  };

  return {
    begin(allRuns: readonly PlannedRun[]) {
      runs = allRuns;
    },
    /** @param jobs how many runs begin side by side, with `run` as the first */
    start(run: PlannedRun, tryNumber: number, jobs = 1) {
      end(); // if the run is being repeated, the ticker of its previous try is still going, because `done` was not called
      [startedAt, running] = [Date.now(), jobs];
      const name = jobs > 1 ? `${jobs} runs side by side` : run.run_id;
      const label = `${counter()} ${name}${tryNumber > 1 ? `, try ${tryNumber}` : ''}`;
      if (stream.isTTY) showStage = startTicker(label);
      else showStage = expectedDurationS([run]) >= MIN_LONG_RUN_S ? stageLogger(label) : () => {};
      showStage(STARTING);
    },
    stage: (stage: string): void => showStage(stage),
    done(run: PlannedRun, findings: Findings) {
      end();
      finishedTime.actualS += (Date.now() - startedAt) / 1000;
      startedAt = Date.now(); // the other runs of a batch take no more time
      finishedTime.expectedS += expectedDurationS([run]);
      const line = `${counter()} ${describeRun(run, findings)}`;
      finished += 1;
      running -= 1;
      note(stream.isTTY || finished === runs.length || running > 0 ? line : `${line} (${timeLeft(0)})`);
    },
    skip() {
      finished += 1;
    },
    /** A terminal has one line that is rewritten. A log gets a line for each new `subject`, and after a silence. */
    status(subject: string, detail: string) {
      const line = `${subject}: ${detail}`;
      if (stream.isTTY) stream.write(`\r\x1b[K${line.slice(0, (stream.columns ?? 80) - 1)}`);
      else if (subject !== lastSubject || Date.now() - lastNoteAt > STATUS_PERIOD_MS) note(line);
      lastSubject = subject;
    },
    note,
    end,
  };
}

export function formatDuration(seconds: number): string {
  if (seconds < 90) return `${Math.round(seconds)} s`;
  return seconds < 5 * 3600 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`;
}
