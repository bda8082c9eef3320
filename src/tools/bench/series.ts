import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { areasIn, silenceIn } from '../../../test/helpers/figures/drawn-steps.js';
import { createRandom } from '../../common/random.js';
import { compareCommands, ownCommand, PYTHON, reportMetric } from './measure-commands.js';

const DAY_S = 86_400;
const SERIES = 10;
const OUTAGE = { fromS: 40_000, lengthS: 2 };
const [MAX_S, MAX_MB] = [15, 700];

const MATPLOTLIB_SCRIPT = `
import sys
import matplotlib
matplotlib.use('Agg')
import pandas as pd
table = pd.read_csv(sys.argv[1]).pivot(index='time_s', columns='system', values='throughput')
figure = table.plot(subplots=True, figsize=(7, 8), legend=False, title=list(table.columns))[0].figure
for extension in ['svg', 'pdf', 'png']:
    figure.savefig(f'{sys.argv[2]}.{extension}', dpi=300)`;

/** Times `figures` from a table with a day of ten series to pictures in three formats, beside pandas with matplotlib. */
export async function run(folder: string): Promise<void> {
  const [table, out] = [join(folder, 'day.csv'), join(folder, 'figures')];
  writeFileSync(table, dayOfSeries());
  const fault = ['--fault', 'crash', '--role', 'leader', '--inject-at', String(OUTAGE.fromS)];
  const figures = ownCommand('figures', '--data', table, ...fault, '--out', out);
  // the folder is removed before each round, because existing figures would not be drawn again
  const { s, peak_MB } = await compareCommands(['sh', '-c', 'rm -rf "$0"; exec "$@"', out, ...figures], {
    matplotlib: [PYTHON, '-c', MATPLOTLIB_SCRIPT, table, join(folder, 'matplotlib')],
  });
  reportMetric('time', s, 's', MAX_S);
  reportMetric('memory', peak_MB, 'MB', MAX_MB);
  reportMetric('not visible', SERIES - countDrawnOutages(join(out, 'timeline.vl.json')), 'outages', 0);
}

function dayOfSeries(): string {
  const random = createRandom(1);
  const lines = ['system,time_s,throughput'];
  for (let series = 1; series <= SERIES; series++)
    for (let timeS = 0; timeS < DAY_S; timeS++) {
      const isDown = timeS >= OUTAGE.fromS && timeS < OUTAGE.fromS + OUTAGE.lengthS;
      const throughput = isDown ? 0 : 900 + 50 * series + 100 * random();
      lines.push(`system-${series},${timeS},${throughput.toFixed(1)}`);
    }
  return `${lines.join('\n')}\n`;
}

function countDrawnOutages(specPath: string): number {
  const silences = areasIn(JSON.parse(readFileSync(specPath, 'utf8'))).map(silenceIn);
  return silences.filter(([fromS = 0, toS = 0]) => toS - fromS === OUTAGE.lengthS).length;
}
