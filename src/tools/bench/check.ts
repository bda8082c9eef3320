import { attemptOf, writeAttempts } from '../../../test/helpers/consistency/attempts-dataset.js';
import { simulate } from '../../../test/helpers/consistency/simulate.js';
import type { ClientOp } from '../../vocabulary/attempts.js';
import { compareCommands, reportMetric } from './measure-commands.js';

/** The limits on time and memory are for 100,000 operations. 400,000 operations may take `MAX_GROWTH` times as long. */
const [MAX_S, MAX_MB, MAX_GROWTH] = [10, 1000, 8];
/** The number of operations per key is the same for all histories, so a longer history has more keys. */
const OPERATIONS_PER_KEY = 5000;

const WORKLOADS: Readonly<Record<string, readonly ClientOp[]>> = {
  registers: ['read', 'write'],
  'compare-and-set': ['read', 'read', 'write', 'cas'],
  lists: ['append', 'read-list'],
  transactions: ['txn'],
};

const CHECK_SCRIPT = `
const { checkDataset } = await import(${JSON.stringify(new URL('../../consistency/check-dataset.js', import.meta.url).href)});
for await (const { verdict } of checkDataset(process.argv[1])) if (verdict !== 'valid') throw new Error(verdict);`;

/** Measures how long the checker takes, including reading the file, for made-up histories of 100,000 and of 400,000 operations. */
export async function run(folder: string): Promise<void> {
  for (const [workload, kinds] of Object.entries(WORKLOADS)) {
    const measureCheck = async (operations: number) => {
      const mix = { clients: 16, keys: operations / OPERATIONS_PER_KEY, kinds: [...kinds], delay: 3_000_000 };
      const history = simulate({ seed: 1, operations, ...mix, fail: 0.02, unknown: 0.005, dropped: 0.01 });
      await writeAttempts(folder, { run: history.map(attemptOf) });
      return compareCommands([process.execPath, '--input-type=module', '--eval', CHECK_SCRIPT, folder]);
    };
    const [small, large] = [await measureCheck(100_000), await measureCheck(400_000)];
    reportMetric(`${workload}, time`, small.s, 's', MAX_S);
    reportMetric(`${workload}, memory`, small.peak_MB, 'MB', MAX_MB);
    reportMetric(`${workload}, four times as many operations`, large.s / small.s, '×', MAX_GROWTH);
  }
}
