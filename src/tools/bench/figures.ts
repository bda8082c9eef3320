import { join } from 'node:path';
import { packagePath, packageRoot } from '../../common/paths.js';
import { compareCommands, PYTHON } from './measure-commands.js';

const MAX_RATIO_TO_MATPLOTLIB = 0.4;
const FIGURES_OF_2022 =
  'baseline,cpu-levels,memory-levels,leader-throughput,follower-throughput,leader-latency,follower-latency';
const DRAW_CHARTS_SCRIPT = `python=$0 script=$1 picture=$2
for chart in Baseline 'Cpu level' 'Memory level' 'Leader throughput' 'Follower throughput' 'Leader latency' 'Follower latency'
do "$python" "$script" "$chart" "$picture"; done`;

/** Times the seven figures that 2022 has, from the data and in three formats, beside seven runs of matplotlib that each draw one PNG. */
export async function run(folder: string): Promise<void> {
  const out = join(folder, 'figures');
  const figures = [
    'npm',
    '--prefix',
    packageRoot,
    'run',
    'figures',
    '--',
    '--only',
    FIGURES_OF_2022,
    '--out',
    out,
  ];
  const script = packagePath('src/tools/bench/charts-of-2022.py');
  // the folder is removed before each round, because existing figures would not be drawn again
  await compareCommands(
    ['sh', '-c', 'rm -rf "$0"; exec "$@"', out, ...figures],
    { matplotlib: ['sh', '-ec', DRAW_CHARTS_SCRIPT, PYTHON, script, join(folder, 'figure.png')] },
    MAX_RATIO_TO_MATPLOTLIB,
  );
}
