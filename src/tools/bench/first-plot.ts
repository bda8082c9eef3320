import { execa } from 'execa';
import { packagePath, packageRoot } from '../../common/paths.js';
import { installLocalKernel, KERNEL } from '../../notebook/kernel/kernel-spec.js';
import { PYTHON, percentile, ROUNDS, reportMetric } from './measure-commands.js';

const OWN_CELLS = [
  "import { openDataset, plot } from 'dqlite-reliability'; const data = await openDataset('data/shipped/study');",
  "const writes = await data.frame(`from performance where kind = 'write' and workers = 9`);",
  "plot(writes, { mark: 'bar', x: 'throughput_per_s', y: 'setting', interval: true })",
];
const PYTHON_CELLS = [
  "import pandas as pd; data = pd.read_csv('data/shipped/study/performance.csv')",
  `writes = data.query("kind == 'write' and workers == 9").groupby('setting').throughput_per_s`,
  'writes.mean().plot.barh(xerr=writes.sem())',
];

/** Times the three cells of the guide, beside the same plot in ipykernel with pandas. */
export async function compareFirstPlots(): Promise<void> {
  const options = { cwd: packageRoot, env: await installLocalKernel() };
  const secondsIn = async (kernel: string, cells: readonly string[]): Promise<number> => {
    const { stdout } = await execa(
      PYTHON,
      [packagePath('src/tools/bench/first-plot.py'), kernel, ...cells],
      options,
    );
    return Number(stdout);
  };
  const own: number[] = [];
  const python: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    own.push(await secondsIn(KERNEL, OWN_CELLS));
    python.push(await secondsIn('python3', PYTHON_CELLS));
  }
  reportMetric('time', percentile(own, 0.5), 's');
  reportMetric('time/ipykernel', percentile(own, 0.5) / percentile(python, 0.5), '×');
}
