import { randomInt } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { unknownName } from '../../common/errors.js';
import { createRandom } from '../../common/random.js';
import { textTable } from '../../common/table.js';
import {
  type Command,
  measureCommand,
  ownCommand,
  percentile,
  ROUNDS,
  reportMetric,
  type Usage,
} from './measure-commands.js';
import { INPUTS, type Input, writeLines } from './sizes/inputs.js';
import { type Files, flagsOf, JOBS, type Job, peerCommand } from './sizes/jobs.js';

const LARGE_SCALE = 10;
const MAX_GROWTH = 12;

/**
 * Times each command and library call on each input, at its usual size and at ten times that.
 * @param parts the inputs and jobs to keep. Default: all
 */
export async function run(folder: string, parts: readonly string[]): Promise<void> {
  const names = [...Object.keys(INPUTS), ...Object.keys(JOBS)];
  for (const part of parts) if (!names.includes(part)) throw unknownName('input or job', part, names);
  const seed = Number(process.env['BENCH_SEED'] ?? randomInt(1e6));
  console.log(
    `BENCH_SEED=${seed}. Each pair of columns is for the usual size, and for ${LARGE_SCALE} times that.`,
  );

  const growths: number[] = [];
  for (const [name, input] of chosen(INPUTS, parts)) {
    const usual = await prepare(join(folder, `${name}-usual`), name, input, 1, seed);
    const large = await prepare(join(folder, `${name}-large`), name, input, LARGE_SCALE, seed);
    const rows = [];
    for (const [jobName, job] of chosen(JOBS, parts)) {
      const row = rowOf(await measureJob(jobName, job, usual), await measureJob(jobName, job, large));
      growths.push(row['CPU growth'], row['memory growth']);
      rows.push({ job: jobName, ...row });
    }
    console.log(`\n${name}: ${input.usual}\n${textTable(COLUMNS, rows, 1)}`);
  }
  reportMetric('largest growth', Math.max(...growths), '×', MAX_GROWTH);
}

function chosen<T>(all: Readonly<Record<string, T>>, parts: readonly string[]): [string, T][] {
  const named = Object.entries(all).filter(([name]) => parts.includes(name));
  return named.length > 0 ? named : Object.entries(all);
}

async function prepare(
  folder: string,
  name: string,
  input: Input,
  scale: number,
  seed: number,
): Promise<Files> {
  mkdirSync(folder);
  const [results, otherResults] = [join(folder, 'a.csv'), join(folder, 'b.csv')];
  const random = createRandom(seed);
  for (const path of [results, otherResults]) writeLines(path, input.lines(scale, random));
  const dataset = join(folder, 'dataset');
  await measureCommand(ownCommand('ingest', results, ...flagsOf(input), '--out', dataset));
  return { name, input, folder, results, otherResults, dataset, out: join(folder, 'out') };
}

interface Measurement extends Usage {
  /** The time divided by that of the peer, if there is one and it works. */
  ratio: number | null;
}

/** Runs a job in alternation with its peer, and takes the medians. */
async function measureJob(name: string, job: Job, files: Files): Promise<Measurement> {
  const measure = (command: Command) => {
    rmSync(files.out, { recursive: true, force: true });
    return measureCommand(command);
  };
  const own: Usage[] = [];
  const peerTimes: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    own.push(await measure(job.command(files)));
    if (!job.hasPeer?.includes(files.name)) continue;
    await measure(peerCommand(name, files)).then(
      ({ s }) => peerTimes.push(s),
      (error) =>
        console.log(
          `the peer of ${name} is left out: ${error.stderr?.split('\n').at(-1) || error.shortMessage}`,
        ),
    );
  }
  const median = (measured: keyof Usage) =>
    percentile(
      own.map((usage) => usage[measured]),
      0.5,
    );
  const ratio = peerTimes.length > 0 ? median('s') / percentile(peerTimes, 0.5) : null;
  return { s: median('s'), cpu_s: median('cpu_s'), peak_MB: median('peak_MB'), ratio };
}

const COLUMNS = [
  'job',
  's',
  's at 10×',
  'CPU growth',
  'MB',
  'MB at 10×',
  'memory growth',
  'time/peer',
  'at 10×',
] as const;

function rowOf(usual: Measurement, large: Measurement) {
  return {
    s: usual.s,
    's at 10×': large.s,
    'CPU growth': large.cpu_s / usual.cpu_s,
    MB: usual.peak_MB,
    'MB at 10×': large.peak_MB,
    'memory growth': large.peak_MB / usual.peak_MB,
    'time/peer': usual.ratio,
    'at 10×': large.ratio,
  };
}
