// How much time and memory a study needs.

import { systemOf } from '../model/system.js';
import { configurationsOf, countClusters } from '../study/configurations.js';
import { clientSettingsOf } from '../study/design.js';
import { interleavedConfigurations, plannedUnbrokenRuns, type TrialStep } from '../study/trial.js';
import type { Subject } from './subjects.js';

/** A first guess of the time to start, warm up and save a cluster. A driver also needs Compose and new networks each time. */
const CLUSTER_OVERHEAD_S = { builtIn: 8, driver: 20 };
/** First guesses of the keys that are stored in a second, from a machine with two cores. dqlite stores them in batches. */
const STORED_PER_S = { dqlite: 10_000, builtIn: 3000, driver: 500 };
const STORED_BYTES_PER_S = 30e6;

/** A system's normal usage is measured once, on a cluster that then ends. */
type Step = TrialStep | 'usage';

/** What an unfinished trial has stored. */
interface TrialProgress {
  readonly hasInterleavedRuns: boolean;
  readonly runIds: readonly string[];
}

export const NEW_TRIAL: TrialProgress = { hasInterleavedRuns: false, runIds: [] };

/** Guesses how long each new cluster takes to store its keys. */
export function storingSeconds(subject: Subject): number {
  const design = subject.study.design;
  if (design.preload === false) return 0;
  const system = systemOf(subject);
  const { keys, value_bytes } = clientSettingsOf(system, design);
  const builtIn = system.can('dqlite-settings') ? 'dqlite' : 'builtIn';
  return keys / STORED_PER_S[subject.stack ? 'driver' : builtIn] + (keys * value_bytes) / STORED_BYTES_PER_S;
}

/** Estimates the time that a subject's trials still need. Each step that it has timed replaces the guess for all steps of that type. */
export class TimeLeft {
  private readonly timesS: Record<Step, number[]> = { usage: [], interleaved: [], unbroken: [] };
  private readonly stepsLeft: Record<Step, number>;
  private readonly interleavedClusters: number;

  constructor(
    private readonly subject: Subject,
    trials: readonly TrialProgress[],
  ) {
    const { study, release } = subject;
    const configurations = configurationsOf(systemOf(subject), study);
    const interleaved = interleavedConfigurations(configurations, study);
    const unbrokenCount = plannedUnbrokenRuns(configurations, study).length;
    this.interleavedClusters = countClusters(interleaved);
    this.stepsLeft = {
      usage: study.usual?.[release] ? 0 : Math.min(1, trials.length),
      interleaved: 0,
      unbroken: 0,
    };
    for (const { hasInterleavedRuns, runIds } of trials) {
      if (!hasInterleavedRuns && interleaved.length > 0) this.stepsLeft.interleaved++;
      this.stepsLeft.unbroken += unbrokenCount - Math.max(0, runIds.length - interleaved.length);
    }
  }

  record(step: Step, seconds: number): void {
    this.timesS[step].push(seconds);
    this.stepsLeft[step] = Math.max(0, this.stepsLeft[step] - 1);
  }

  /** How many clusters are still to be started. */
  get clusters(): number {
    const { usage, interleaved, unbroken } = this.stepsLeft;
    return usage + interleaved * this.interleavedClusters + unbroken;
  }

  get seconds(): number {
    const { study, stack } = this.subject;
    const guessS = CLUSTER_OVERHEAD_S[stack ? 'driver' : 'builtIn'] + storingSeconds(this.subject);
    // the first cluster shows how long this system takes to start, and to store its keys
    const clusterS = this.timesS.usage[0] ?? guessS;
    return (
      this.secondsOf('usage', clusterS) +
      this.secondsOf('interleaved', study.seconds.read + this.interleavedClusters * clusterS) +
      this.secondsOf('unbroken', study.seconds.write + clusterS)
    );
  }

  private secondsOf(step: Step, guessS: number): number {
    const times = this.timesS[step];
    const eachS = times.length > 0 ? times.reduce((sum, time) => sum + time) / times.length : guessS;
    return eachS * this.stepsLeft[step];
  }
}

/** Fitted to dqlite, whose nodes hold the data in their database, their log and a snapshot. */
const MEMORY = { loadGeneratorMB: 64, emptyNodeMB: 20, copiesOnNode: 3, bytesPerKey: 50 };

/** For before the first cluster has been measured. */
export function estimateClusterMB(subject: Subject): number {
  const system = systemOf(subject);
  const design = subject.study.design;
  const { keys, value_bytes } = clientSettingsOf(system, design);
  const storedKeys = design.preload === false ? 0 : keys;
  const dataMB = (storedKeys * (value_bytes + MEMORY.bytesPerKey)) / 2 ** 20;
  return MEMORY.loadGeneratorMB + system.nodes.length * (MEMORY.emptyNodeMB + MEMORY.copiesOnNode * dataMB);
}

/** Leaves a quarter of room for growth, and some for the engine's own processes and for this program. */
export function clustersThatFit(clusterMB: number, freeBytes: number): number {
  return Math.max(1, Math.floor((freeBytes / 2 ** 20 - 300) / (1.25 * clusterMB + 40)));
}
