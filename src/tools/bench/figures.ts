import { join } from 'node:path';
import { packagePath } from '../../common/paths.js';
import { compareCommands, ownCommand, PYTHON } from './measure-commands.js';

const MAX_RATIO_TO_MATPLOTLIB = 0.7;
const DRAW_CHARTS_SCRIPT = `python=$0 script=$1 picture=$2
for chart in Baseline 'Cpu level' 'Memory level' 'Leader throughput' 'Follower throughput' 'Leader latency' 'Follower latency'
do "$python" "$script" "$chart" "$picture"; done`;

/** Compares the time that we need for all figures of `npm run figures` with the time that matplotlib needs for the seven charts of 2022. */
export async function run(folder: string): Promise<void> {
  const out = join(folder, 'figures');
  const figures = ownCommand('figures', '--out', out);
  const script = packagePath('src/tools/bench/charts-of-2022.py');
  // the folder is removed before each round, because existing figures would not be drawn again
  await compareCommands(
    ['sh', '-c', 'rm -rf "$0"; exec "$@"', out, ...figures],
    { matplotlib: ['sh', '-ec', DRAW_CHARTS_SCRIPT, PYTHON, script, join(folder, 'figure.png')] },
    MAX_RATIO_TO_MATPLOTLIB,
  );
}
