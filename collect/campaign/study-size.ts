// How much time and memory a study needs.

import { type OfSystem, systemOf } from '../model/system.js';
import { configurationsOf, countClusters, designOf, type Study } from '../study/configurations.js';
import { clientSettingsOf } from '../study/design.js';
import { interleavedConfigurations, plannedUnbrokenRuns, type TrialStep } from '../study/trial.js';

/** A first guess of the time to start, fill, warm up and save a cluster. A driver also needs Compose and new networks each time. */
const CLUSTER_OVERHEAD_S = { builtIn: 9, driver: 20 };

/** Estimates the time that a system's trials still need. Each step that it has timed replaces the guess for all steps of that type. */
export class TimeLeft {
  private readonly timesS: Record<TrialStep, number[]> = { interleaved: [], unbroken: [] };
  private readonly stepsPerTrial: Record<TrialStep, number>;
  private readonly guessesS: Record<TrialStep, number>;
  private doneInTrial = { interleaved: 0, unbroken: 0 };

  constructor(
    system: OfSystem,
    study: Study,
    private trialsLeft: number,
  ) {
    const configurations = configurationsOf(systemOf(system), study);
    const clusters = countClusters(interleavedConfigurations(configurations, study));
    const overheadS = CLUSTER_OVERHEAD_S[system.stack ? 'driver' : 'builtIn'];
    this.stepsPerTrial = {
      interleaved: Math.min(1, clusters),
      unbroken: plannedUnbrokenRuns(configurations, study).length,
    };
    this.guessesS = {
      interleaved: study.seconds.read + clusters * overheadS,
      unbroken: study.seconds.write + overheadS,
    };
  }

  record(step: TrialStep, seconds: number): void {
    this.timesS[step].push(seconds);
    this.doneInTrial[step]++;
  }

  endTrial(hasSucceeded: boolean): void {
    this.doneInTrial = { interleaved: 0, unbroken: 0 };
    if (hasSucceeded) this.trialsLeft--;
  }

  get seconds(): number {
    return this.secondsOf('interleaved') + this.secondsOf('unbroken');
  }

  private secondsOf(step: TrialStep): number {
    const times = this.timesS[step];
    const eachS =
      times.length > 0 ? times.reduce((sum, time) => sum + time) / times.length : this.guessesS[step];
    return eachS * Math.max(0, this.trialsLeft * this.stepsPerTrial[step] - this.doneInTrial[step]);
  }
}

/** Fitted to dqlite, whose nodes hold the data in their database, their log and a snapshot. */
const MEMORY = { loadGeneratorMB: 64, emptyNodeMB: 20, copiesOnNode: 3, bytesPerKey: 50 };

/** For before the first cluster has been measured. */
export function estimateClusterMB(run: OfSystem, study: Study): number {
  const system = systemOf(run);
  const { keys, value_bytes } = clientSettingsOf(system, designOf(study));
  const dataMB = (keys * (value_bytes + MEMORY.bytesPerKey)) / 2 ** 20;
  return MEMORY.loadGeneratorMB + system.nodes.length * (MEMORY.emptyNodeMB + MEMORY.copiesOnNode * dataMB);
}

/** Leaves a quarter of room for growth, and some for the engine's own processes and for this program. */
export function clustersThatFit(clusterMB: number, freeBytes: number): number {
  return Math.max(1, Math.floor((freeBytes / 2 ** 20 - 300) / (1.25 * clusterMB + 40)));
}
