import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { packagePath } from '../../common/paths.js';
import { textTable } from '../../common/table.js';
import { withDataset } from '../../open/dataset.js';
import { meanOf } from '../../results/core/interval.js';
import { comparePublished } from '../../results/performance/beside-2022.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import { measureCommand, ownCommand, reportMetric } from './measure-commands.js';
import { compareWithItself, formatShare, measureWholeRuns, printBesideWholeRuns } from './slices.js';

const MAX_ROUGHNESS = 0.1;
const MAX_MINUTES = 15;

/**
 * Measures how long `npm run reproduce` takes, and how rough its load curve is. Then prints the effect of each fault, as
 * measured three times: by the 2022 evaluation, by this reproduction, and in `data/shipped/2022`. Last come the checks of the
 * slices, which take an hour: a setting against itself, and each fault against whole runs.
 */
export async function run(folder: string): Promise<void> {
  const { s } = await measureCommand(ownCommand('reproduce', '--fresh'), { cwd: folder, stdio: 'inherit' });
  reportMetric('total time', s / 60, 'min', MAX_MINUTES);
  const names = ['quick', 'quick-process']; // without Docker, the dataset is called `quick-process`
  const dataset = names.map((name) => join(folder, 'data', name)).find((one) => existsSync(one))!;
  const [points = []] = await withDataset(dataset, loadCurves);
  const reads = points
    .filter(({ kind }) => kind === 'read')
    .flatMap(({ means }) => means.throughput_per_s?.value ?? []);
  reportMetric('roughness of the curve', roughness(reads), '', MAX_ROUGHNESS);

  const [quick, reference] = await Promise.all(
    [dataset, packagePath('data/shipped/2022')].map((data) => withDataset(data, comparePublished)),
  );
  const rows = quick!.map(({ figure, label, ratio, oursRatio }, i) => ({
    figure,
    label,
    in_2022: ratio,
    here: formatShare(oursRatio),
    reference: formatShare(reference![i]!.oursRatio),
  }));
  console.log(textTable(['figure', 'label', 'in_2022', 'here', 'reference'], rows, 2));
  await compareWithItself(folder);
  await printBesideWholeRuns(dataset, await measureWholeRuns(folder, `${dataset}-captures`));
}

/** Returns the mean absolute second difference of a curve, divided by the curve's mean. For a straight line, this is 0. */
function roughness(values: readonly number[]): number {
  const bends = values.slice(2).map((value, i) => Math.abs(value - 2 * values[i + 1]! + values[i]!));
  return meanOf(bends) / meanOf(values);
}
