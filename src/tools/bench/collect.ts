import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../common/paths.js';
import { measureCommand, ownCommand, percentile, reportMetric } from './measure-commands.js';
import { timesOfRuns } from './times-of-runs.js';

/** Each of these scenarios injects its fault in a different way. */
const SCENARIOS = ['crash', 'pause', 'cpu-contention', 'network-cut', 'disk-throttle'];
const MAX_OVERHEAD_S = 5;
const MAX_LATE_MS = 100;
const MAX_US_PER_ATTEMPT = 20;

/** Measures how long it takes to record an attempt, how much longer a run takes than its workload, and how late faults are. */
export async function run(folder: string): Promise<void> {
  const recorder = [packagePath('collect/client/test.sh'), '-run', '^$', '-bench', '^BenchmarkRecorder$'];
  const [, rate] = /([\d.]+) attempts\/s/.exec((await execa('sh', recorder)).stdout) ?? [];
  reportMetric('recording an attempt', 1e6 / Number(rate), 'µs', MAX_US_PER_ATTEMPT);

  const captures = join(folder, 'captures');
  const trials = process.env['BENCH_REPEATS'] ?? '3';
  const campaign = ownCommand(
    'collect',
    ...SCENARIOS,
    '--hardest',
    '--trials',
    trials,
    '--duration',
    '10',
    '--name',
    `bench-${process.pid}`,
    '--out',
    captures,
  );
  const { s } = await measureCommand(campaign, { stdio: 'inherit' });
  const runs = await timesOfRuns(captures, join(folder, 'data'));
  const overheadS = (s - runs.reduce((sum, { workload_s }) => sum + workload_s, 0)) / runs.length;
  reportMetric(`overhead per run, mean of ${runs.length}`, overheadS, 's', MAX_OVERHEAD_S);
  const latenessMs = runs.flatMap(({ late_ms }) => late_ms ?? []);
  reportMetric('lateness of faults, 95th percentile', percentile(latenessMs, 0.95), 'ms', MAX_LATE_MS);
}
