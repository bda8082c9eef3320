import { createInterface } from 'node:readline';
import { UserError } from '../../src/common/errors.js';
import type { Cluster } from '../model/cluster.js';
import type { SliceOrder, SliceReport } from '../model/load.js';

export interface SlicedLoad {
  /** The first slice begins when the load has stored its keys. @throws UserError if the load has ended */
  run(order: SliceOrder): Promise<SliceReport>;
  /** Ends the load, and copies its files into a folder. */
  end(folder: string): Promise<void>;
}

/** Gets undefined once all keys are stored. */
export type StoringListener = (progress: { stored: number; keys: number } | undefined) => void;

/** Starts the load of a cluster that is ready. */
export async function startSlicedLoad(
  cluster: Cluster,
  signal: AbortSignal,
  onStoring?: StoringListener,
): Promise<SlicedLoad> {
  const { driver } = cluster;
  await cluster.start(driver.node);
  const streams = driver.attach?.();
  if (!streams) throw new UserError('this load cannot run in slices');
  streams.stdin.on('error', () => {}); // the end of the load is told with its log
  let onReport: (report: SliceReport) => void = () => {};
  createInterface({ input: streams.stdout }).on('line', (line) => {
    // the user's client may print too
    if (/^\{.*"event":"slice".*\}$/.test(line)) onReport(JSON.parse(line));
    if (/^\{.*"event":"storing".*\}$/.test(line)) onStoring?.(JSON.parse(line));
  });
  const explainEnd = async (code: number) => {
    const lastLine = (await cluster.log(driver.node)).trim().split('\n').at(-1);
    return new UserError(`the load ended with exit code ${code}; its log says: ${lastLine}`);
  };
  const interrupt = new Promise<never>((_, reject) => {
    const onAbort = () => reject(signal.reason);
    signal.addEventListener('abort', onAbort);
    driver.exit.catch(() => {}).then(() => signal.removeEventListener('abort', onAbort));
  });
  const breakdown = Promise.race([
    interrupt,
    driver.exit.then(explainEnd).then((error) => Promise.reject(error)),
  ]);
  breakdown.catch(() => {}); // a load also ends when nobody waits for a slice
  return {
    run(order) {
      signal.throwIfAborted();
      const report = new Promise<SliceReport>((resolve) => {
        onReport = resolve;
      });
      streams.stdin.write(`${JSON.stringify(order)}\n`);
      return Promise.race([report, breakdown]);
    },
    async end(folder) {
      streams.stdin.end();
      const code = await Promise.race([driver.exit, interrupt]);
      if (code !== 0) throw await explainEnd(code);
      await driver.copyOutput(folder);
    },
  };
}
