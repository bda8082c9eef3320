import { rethrowBugs } from '../../src/common/environment-error.js';
import type { Cluster } from '../model/cluster.js';
import type { NodeUsage } from '../model/node.js';

const SAMPLE_INTERVAL_MS = 250;

/** Samples the resource usage of each node and the client four times per second. */
export class Sampler {
  readonly samples: NodeUsage[] = [];
  private timer: NodeJS.Timeout | undefined;
  private readonly lastCpuNs = new Map<string, number>();
  /** The CPU time until the last sample. */
  usedNs = 0;

  constructor(private readonly cluster: Pick<Cluster, 'usage'>) {}

  /** Starts sampling. A sample that fails is skipped. If the failure is a bug, `onBug` gets the error. */
  begin(onBug: (error: unknown) => void): void {
    const take = () => this.take().catch(rethrowBugs).catch(onBug);
    take();
    this.timer = setInterval(take, SAMPLE_INTERVAL_MS);
  }

  /** Returns the CPU time in ns that all nodes and the client have used since sampling began. Restarts of nodes do not reset the sum. */
  async cpuNs(): Promise<number> {
    await this.take();
    return this.usedNs;
  }

  end(): void {
    clearInterval(this.timer);
  }

  private async take(): Promise<void> {
    for (const sample of await this.cluster.usage()) {
      this.samples.push(sample);
      const totalNs = Number(sample.cpu_ns ?? 0n);
      const previousNs = this.lastCpuNs.get(sample.node) ?? totalNs;
      this.usedNs += totalNs >= previousNs ? totalNs - previousNs : totalNs; // the counter of a restarted node begins at 0
      this.lastCpuNs.set(sample.node, totalNs);
    }
  }
}
