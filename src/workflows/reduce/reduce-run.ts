import { join, relative, resolve } from 'node:path';
import { UserError, unknownName } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { withDataset } from '../../open/dataset.js';
import { allRuns } from '../../results/runs/run.js';
import { databaseLabel, isStack, RELEASE_NAMES, releaseOf } from '../../vocabulary/databases.js';
import { DEFAULT_RUNTIME, type RuntimeName } from '../../vocabulary/runtimes.js';
import { claimPlace } from '../place.js';
import { candidateOf } from './candidate-of-run.js';
import { type ReduceOptions, type Runner, reduce } from './reduce.js';
import { remembering } from './remembering.js';
import { type ClusterOptions, clusterRunner, SCENARIO_FILE, writeScenario } from './rerun.js';

type ReduceRunOptions = ReduceOptions &
  Pick<ClusterOptions, 'builds' | 'network'> & { view: 'attempts' | 'operations' };

export interface Reduced {
  /** The file of the smallest scenario that showed the error. */
  readonly path: string;
  /** The command that runs it. */
  readonly command: string;
  readonly runCount: number;
  /** False if the limit of runs cut the search short. */
  readonly isFinished: boolean;
}

/** Quotes a text if a shell would otherwise split or change it. */
export const shellWord = (text: string) =>
  /^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

/** Repeats a run with a consistency error in ever smaller variants. Writes the smallest scenario that still has the error to `folder`. */
export async function reduceRun(
  data: string,
  runId: string,
  folder: string,
  { builds = {}, network, view, ...options }: ReduceRunOptions,
): Promise<Reduced> {
  const runs = await withDataset(data, allRuns);
  const runIds = runs.map(({ run_id }) => run_id);
  const run = runs[runIds.indexOf(runId)];
  if (!run) throw unknownName('run', runId, runIds);
  if (isStack(run))
    throw new UserError(
      `${runId} is a run of the stack ${databaseLabel(run)}, and --reduce only repeats runs of built-in databases. Shorten a copy of its scenario, and run that with collect --stack`,
    );
  // the stored verdict judges every attempt, so it says nothing about `--view operations`, which counts a retried request once
  if (view === 'attempts' && run.consistency !== 'invalid')
    say(
      `note: expected a run with a consistency error, but ${runId} is ${run.consistency ?? 'not judged'}. Its repetitions may show no error`,
    );
  const release = releaseOf(run);
  if (release !== null && !RELEASE_NAMES.includes(release) && !(release in builds))
    throw new UserError(
      `${runId} was made with your own build of dqlite. Say where the build is: --build ${release}=PATH`,
    );
  if (run.runtime === 'hosts') say(`note: ${runId} ran on several hosts, and is repeated in containers here`);
  // the cast is safe: only imported runs lack a runtime, and `candidateOf` rejects them
  const runtime = run.runtime === 'hosts' ? DEFAULT_RUNTIME : (run.runtime as RuntimeName);
  const original = candidateOf(run);
  const verdicts = join(folder, 'verdicts.json');
  const results = [join(folder, SCENARIO_FILE), verdicts];
  const place = {
    name: folder,
    results,
    record: join(folder, 'reduce.json'),
    earlier: join(folder, 'earlier'),
  };
  const request = { data: resolve(data), runId, original, builds, view, tries: options.tries };
  using claim = await claimPlace(place, { request, mayLackRecord: true });
  const releases = release === null ? undefined : [release];
  const onCluster = clusterRunner(folder, claim, { runtime, network, builds, releases }, { view });
  const rerun = remembering(onCluster, verdicts, claim.isContinued);
  const rerunAndSave: Runner = async (candidate, change) => {
    const isInvalid = await rerun(candidate, change);
    say(`${change}: ${isInvalid ? 'still invalid' : 'no error found'}`);
    // save the smallest scenario so far, in case the user stops the command or a later run throws
    if (isInvalid) await writeScenario(folder, candidate);
    return isInvalid;
  };
  const { smallest, runCount, isFinished } = await reduce(original, rerunAndSave, options);
  await claim.finish();
  if (!smallest)
    throw new UserError(
      `none of ${runCount} repetitions of ${runId} had a consistency error: to try more often, raise --tries and --runs`,
    );
  const path = relative(process.cwd(), await writeScenario(folder, smallest));
  const command = [
    `npm run collect -- ${shellWord(path)} --runtime ${runtime}`,
    ...(network ? [`--network ${network}`] : []),
    ...Object.entries(builds).map(([build, buildPath]) => `--build ${build}=${shellWord(buildPath)}`),
    ...(release === null ? [] : [`--releases ${release}`]),
    // --duration takes whole seconds. Rounding down does not shorten the run, because the scenario's `at_least_s` extends it again
    `--duration ${Math.floor(smallest.durationS)} --trials ${options.tries}`,
  ].join(' ');
  return { path, command, runCount, isFinished };
}
