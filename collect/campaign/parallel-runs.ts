import { existsSync } from 'node:fs';
import type { PlannedRun } from '../model/planned-run.js';
import type { Findings } from '../run/findings.js';
import type { KeptClusters } from '../run/kept-clusters.js';
import { makeRun, type RunOptions } from '../run/run.js';
import { type CampaignContext, captureFolderOf, loadOf, temporaryFolderOf } from './run-context.js';
import { machineJobs, mustRunAlone, runInParallel, runsToRepeatAlone } from './side-by-side.js';

export interface ParallelResult {
  readonly findings: Findings;
  /** Whether the machine was too busy for the batch, so that the run should be repeated alone. */
  readonly wasOverloaded: boolean;
}

/**
 * Implements --jobs. It runs a batch of consecutive runs in parallel, and holds their results, so that the
 * campaign can still store or retry them one by one, in the planned order.
 */
export class ParallelRuns {
  private readonly pendingResults = new Map<PlannedRun, ParallelResult>();
  private batchSize: number;

  constructor(private readonly context: CampaignContext) {
    const { jobs = 1, machine } = context;
    this.batchSize = jobs === 'auto' ? machineJobs(machine.cpus, machine.freeMemoryBytes()) : jobs;
  }

  /** Does nothing while results of the previous batch are pending, or if no other run can join `first`. */
  async runBatchFrom(first: PlannedRun): Promise<void> {
    if (this.pendingResults.size > 0) return;
    const batch = this.chooseBatch(first);
    if (batch.length < 2) return;

    const { clusters, progress, runtime, jobs } = this.context;
    await clusters.end();
    progress.start(first, 1, batch.length);
    const results = await runInParallel(
      runtime,
      batch.map((run) => (ownClusters, batchOptions) => this.runInBatch(run, ownClusters, batchOptions)),
    );
    const overloaded = jobs === 'auto' ? runsToRepeatAlone(results.map((result) => result.findings)) : [];
    for (const { run, findings } of results)
      this.pendingResults.set(run, { findings, wasOverloaded: overloaded.includes(findings) });
  }

  /** Returns the result of a run of the batch, only once. After an overload, there are no more batches. */
  takeResult(run: PlannedRun): ParallelResult | undefined {
    const result = this.pendingResults.get(run);
    this.pendingResults.delete(run);
    if (result?.wasOverloaded) this.batchSize = 1;
    return result;
  }

  private chooseBatch(first: PlannedRun): PlannedRun[] {
    const { campaign, jobs, runtime } = this.context;
    const start = campaign.runs.indexOf(first);
    const batch: PlannedRun[] = [];
    for (const run of campaign.runs.slice(start, start + this.batchSize)) {
      if (run.block !== first.block) break;
      if (mustRunAlone(run, jobs) || !runtime.allowsJobs?.(run.release)) break;
      if (existsSync(captureFolderOf(run, this.context))) break;
      batch.push(run);
    }
    return batch;
  }

  private async runInBatch(
    run: PlannedRun,
    clusters: KeptClusters,
    batchOptions: RunOptions,
  ): Promise<{ run: PlannedRun; findings: Findings }> {
    const { campaign, progress, signal } = this.context;
    const load = loadOf(run, null, campaign.seed);
    const options = { ...this.context.run, load, onStage: progress.stage, ...batchOptions };
    const findings = await makeRun(run, clusters, temporaryFolderOf(run, this.context), signal, options);
    return { run, findings };
  }
}
