import { join } from 'node:path';
import { packagePath, packageRoot } from '../../common/paths.js';
import { compareFirstPlots } from './first-plot.js';
import { compareCommands, PYTHON } from './measure-commands.js';

const MAX_RATIO_TO_MATPLOTLIB = 0.45;
const FIGURES_OF_2022 =
  'baseline,cpu-levels,memory-levels,leader-throughput,follower-throughput,leader-latency,follower-latency';
const DRAW_CHARTS_SCRIPT = `python=$0 script=$1 picture=$2
for chart in Baseline 'Cpu level' 'Memory level' 'Leader throughput' 'Follower throughput' 'Leader latency' 'Follower latency'
do "$python" "$script" "$chart" "$picture"; done`;

const FIGURES = ['npm', '--prefix', packageRoot, 'run', 'figures', '--'];
const CHART_SCRIPT = packagePath('src/tools/bench/charts-of-2022.py');

export async function run(folder: string): Promise<void> {
  console.log('Seven figures');
  await compareSevenFigures(folder);
  console.log('\nOne figure with a new label');
  await compareRedraws(folder);
  console.log('\nThe first plot in a notebook');
  await compareFirstPlots();
}

/** Times the seven figures that 2022 has, from the data and in three formats, beside seven runs of matplotlib that each draw one PNG. */
async function compareSevenFigures(folder: string): Promise<void> {
  const out = join(folder, 'figures');
  // the folder is removed before each round, because existing figures would not be drawn again
  await compareCommands(
    ['sh', '-c', 'rm -rf "$0"; exec "$@"', out, ...FIGURES, '--only', FIGURES_OF_2022, '--out', out],
    { matplotlib: ['sh', '-ec', DRAW_CHARTS_SCRIPT, PYTHON, CHART_SCRIPT, join(folder, 'figure.png')] },
    MAX_RATIO_TO_MATPLOTLIB,
  );
}

/** The shell's process number makes the label new in each round. */
async function compareRedraws(folder: string): Promise<void> {
  const figure = [...FIGURES, '--only', 'leader-latency', '--out', join(folder, 'paper')];
  await compareCommands(['sh', '-c', 'exec "$@" --labels "No fault=Healthy $$"', 'sh', ...figure], {
    matplotlib: [PYTHON, CHART_SCRIPT, 'Leader latency', join(folder, 'figure.png')],
  });
}
