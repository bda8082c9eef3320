import assert from 'node:assert/strict';
import { afterEach, test, vi } from 'vitest';
import type { PlannedRun } from '../model/planned-run.js';
import type { Findings } from '../run/findings.js';
import { createProgressReporter } from './progress.js';

afterEach(() => void vi.useRealTimers());

test('nothing is written after a run is done, even if it took several tries', () => {
  vi.useFakeTimers();
  const written: string[] = [];
  const stream = { isTTY: true, columns: 80, write: (text: string) => written.push(text) > 0 };
  const run = {
    run_id: 'crash-leader-t1',
    durationS: 10,
    workload: 'registers',
    release: 'trixie',
    workers: 8,
    faults: [],
  } as unknown as PlannedRun;
  const progress = createProgressReporter(stream as unknown as NodeJS.WriteStream);
  progress.begin([run]);
  progress.start(run, 1);
  progress.start(run, 2);
  vi.advanceTimersByTime(1000);
  assert.match(written.at(-1)!, /crash-leader-t1, try 2 {2}1 s, starting/);
  progress.stage('final reads');
  assert.match(written.at(-1)!, /1 s, final reads/);
  progress.done(run, { status: 'complete' } as Findings);
  const lines = written.length;
  vi.advanceTimersByTime(5000);
  assert.equal(written.length, lines);
});

test('the remaining time depends on how long the finished runs took', () => {
  vi.useFakeTimers();
  const written: string[] = [];
  const stream = { isTTY: false, write: (text: string) => written.push(text) > 0 };
  const runs = [1, 2, 3, 4].map(
    (trial) =>
      ({
        run_id: `t${trial}`,
        durationS: 9,
        workload: 'registers',
        release: 'trixie',
        workers: 8,
        faults: [],
      }) as unknown as PlannedRun,
  );
  const progress = createProgressReporter(stream as unknown as NodeJS.WriteStream);
  progress.begin(runs);
  for (const run of runs) {
    progress.start(run, 1);
    progress.stage('fault injected');
    vi.advanceTimersByTime(20_000); // twice as long as expected
    progress.done(run, { status: 'complete' } as Findings);
  }
  const left = written.flatMap((line) => /\d+ s left/.exec(line)?.[0] ?? []);
  assert.deepEqual(left, ['60 s left', '40 s left', '20 s left']);
  assert.equal(written.length, runs.length, 'one line a run');
});

test('a log gets each stage of a long run once', () => {
  vi.useFakeTimers();
  const written: string[] = [];
  const stream = { isTTY: false, write: (text: string) => written.push(text) > 0 };
  const run = { run_id: 'flaps', durationS: 60, workload: 'registers', faults: [] } as unknown as PlannedRun;
  const progress = createProgressReporter(stream as unknown as NodeJS.WriteStream);
  progress.begin([run]);
  progress.start(run, 1);
  for (const stage of ['fault injected', 'fault lifted', 'fault injected', 'fault lifted']) {
    vi.advanceTimersByTime(2000);
    progress.stage(stage);
  }
  assert.deepEqual(
    written.map((line) => /flaps +(.*)\n/.exec(line)?.[1]),
    ['0 s, starting', '2 s, fault injected', '4 s, fault lifted'],
  );
});
