import { join } from 'node:path';
import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import { groupBy } from '../../src/common/group.js';
import { shuffled } from '../../src/common/random.js';
import { readLogs, StartError, writeLogs } from '../capture/logs.js';
import type { Cluster, ClusterSpec } from '../model/cluster.js';
import { CLIENT } from '../model/node.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { Runtime } from '../model/runtime.js';
import { systemOf } from '../model/system.js';
import { KeptClusters } from '../run/kept-clusters.js';
import { awaitMembers } from './members.js';
import { clientSettingsOf, MAX_WORKERS, type Setting, settingsOf } from './settings.js';
import { measureTogether, type Outcome, type SittingOptions } from './sitting.js';

/** The places of clusters that run side by side. A trial gets new nodes, but may use the network of the trial before it. */
export class Places {
  private readonly kept: KeptClusters[] = [];

  constructor(private readonly runtime: Pick<Runtime, 'up'>) {}

  up(job: number, spec: ClusterSpec): Promise<Cluster> {
    this.kept[job] ??= new KeptClusters({ up: (one) => this.runtime.up({ ...one, job }) });
    return this.kept[job].up(spec, 'renewed');
  }

  async end(): Promise<void> {
    await Promise.all(this.kept.map((one) => one.end().catch(rethrowBugs)));
  }
}

interface TrialOptions extends Omit<SittingOptions, 'system' | 'release' | 'timeShare'> {
  readonly places: Places;
  /** How many clusters can run at a time. */
  readonly jobs: number;
  readonly seed: number;
  /** Gets the logs of a trial that fails. */
  readonly logFolder: string;
}

/**
 * Measures each setting of a system once, on new clusters. Those for which there is no room follow the others, and do not take turns with them.
 * @throws UserError if a setting without a fault fails
 */
export async function makeTrial(
  ofSystem: Pick<PlannedRun, 'release' | 'stack'>,
  options: TrialOptions,
): Promise<Outcome[]> {
  const { study, places, jobs, seed, signal, onStage, logFolder } = options;
  const { release, stack } = ofSystem;
  const system = systemOf(ofSystem);
  const work = { workload: 'reads', workers: MAX_WORKERS, durationS: 1 } as const;
  const load = { ...work, settings: clientSettingsOf(system), ratePerS: null, seed, isSliced: true };
  const all = settingsOf(system, study, jobs);
  const waiting = [...groupBy(all, ({ cluster }) => cluster)];
  const outcomes: Outcome[] = [];
  while (waiting.length > 0) {
    onStage('starting');
    const started: Cluster[] = [];
    let isIntact = false;
    try {
      // a place keeps its network and its position in the firewall's rules, so a setting must not keep its place
      const batch = shuffled(waiting.splice(0, jobs), options.random);
      const timeShare = turnsOf(batch.flatMap(([, settings]) => settings)) / turnsOf(all);
      const starts = batch.map(async ([name, settings], job) => {
        const cluster = await places.up(job, { ...work, release, driver: CLIENT, load, signal });
        started.push(cluster);
        if (!stack) await awaitMembers(cluster, signal);
        return { name, cluster, settings };
      });
      outcomes.push(
        ...(await measureTogether(await allOrFirstError(starts), { ...options, system, release, timeShare })),
      );
      const { failure } = outcomes.find(({ setting, failure }) => failure && !setting.fault) ?? {};
      if (failure) throw new UserError(`without a fault, ${failure.reason}`);
      isIntact = true;
    } catch (error) {
      if (error instanceof StartError) await writeLogs(logFolder, error.logs);
      for (const [i, one] of started.entries())
        await writeLogs(join(logFolder, `cluster${i + 1}`), await readLogs(one));
      throw error;
    } finally {
      await Promise.all(started.map((one) => one.down(isIntact).catch(rethrowBugs)));
    }
  }
  return outcomes;
}

const turnsOf = (all: readonly Setting[]) =>
  all.reduce((sum, { turns }) => sum + turns.read + turns.write, 0);
