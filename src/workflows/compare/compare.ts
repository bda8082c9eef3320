import { basename, join, relative, resolve } from 'node:path';
import { UserError } from '../../common/errors.js';
import { writeFileWhole } from '../../common/files.js';
import { withDataset } from '../../compat/open.js';
import { datasetToRead, findDataset, refuseLeftOutOfPackage } from '../../dataset/places.js';
import { renderFigures } from '../../figures/output/figures.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { faultsOf } from '../../figures/parts/fault-choice.js';
import { orEmpty } from '../../results/core/query.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { leaderOutages } from '../../results/derived/impacts.js';
import { measures } from '../../results/derived/measures.js';
import { comparisonFigures, type FigureData } from './figures.js';
import { comparisonCsv, comparisonNotes, comparisonTable } from './format.js';
import { judge } from './judge.js';
import { type CommonCondition, commonConditions, ofDataset, ofRelease, type Side } from './sides.js';

type Pair<T> = readonly [a: T, b: T];
type LoadedSide = Side & FigureData;

export interface CompareOptions {
  data?: string;
  /** The largest difference that counts as the same, as a fraction: 0.1 for 10 %. */
  margin: number;
}

export interface Comparison {
  /** The table, and the notes below it. */
  readonly text: string;
  readonly isWorse: boolean;
  /** The folder of `csv` and `figures`. */
  readonly folder: string;
  readonly csv: string;
  readonly figures: readonly FigureOutcome[];
}

/** Tells for each fault whether B is worse than A, and writes the ratios and their figures. */
export async function compare(args: Pair<string>, { data, margin }: CompareOptions): Promise<Comparison> {
  const [a, b] = await loadSides(args, data);
  const conditions = commonConditions(a, b);
  if (conditions.length === 0)
    throw new UserError(
      `${a.name} and ${b.name} cannot be compared: they need runs with the same fault, load and settings`,
    );
  const points = conditions.flatMap((one) => one.points);
  const judgements = judge(points, margin);
  const notes = comparisonNotes([a.name, b.name], conditions, judgements, margin);
  const folder = join('figures', 'compare', [a, b].map(({ name }) => name.replaceAll('/', '-')).join('-'));
  const csv = join(folder, 'comparison.csv');
  await writeFileWhole(csv, comparisonCsv(conditions, judgements));
  return {
    text: `${comparisonTable(conditions, judgements)}\n${notes}`,
    isWorse: judgements.some(({ verdict }) => verdict === 'worse'),
    folder,
    csv,
    figures: await drawComparison([a, b], conditions, folder),
  };
}

/** Reads the results of A and B: two datasets, or two releases or builds. Without `data`, releases and builds are measured now. */
async function loadSides([a, b]: Pair<string>, data: string | undefined): Promise<Pair<LoadedSide>> {
  if (resolve(a) === resolve(b)) throw new UserError(`expected A and B to differ, received ${a} twice`);
  if (data) return loadReleases(datasetToRead(data), [a, b]);
  const [first, second] = [findDataset(a), findDataset(b)];
  if (first && second) return [await loadDataset(first, second), await loadDataset(second, first)];
  if (!first) refuseLeftOutOfPackage(a);
  if (!second) refuseLeftOutOfPackage(b);
  if (first || second)
    throw new UserError(
      `${first ? a : b} is a dataset, but ${first ? b : a} is not: expected two datasets, or two releases or builds`,
    );
  const { measureBoth } = await import('./measure-both.js');
  const { folder, releases } = await measureBoth([a, b]);
  return loadReleases(folder, releases);
}

async function loadReleases(folder: string, [a, b]: Pair<string>): Promise<Pair<LoadedSide>> {
  const results = await readResults(folder);
  const sideOf = (release: string) => ({ ...results, ...ofRelease(results.runs, release) });
  return [sideOf(a), sideOf(b)];
}

/** Names the side after its folder. If the other side's folder has the same name, the path tells them apart. */
async function loadDataset(folder: string, otherFolder: string): Promise<LoadedSide> {
  const folderName = basename(resolve(folder));
  const name = folderName === basename(resolve(otherFolder)) ? relative('.', folder) || '.' : folderName;
  const results = await readResults(folder);
  return { ...results, ...ofDataset(name, results.runs) };
}

function readResults(folder: string) {
  return withDataset(folder, async (data) => ({
    runs: await measures(data),
    means: (await faultsOf(data)).means,
    losses: await orEmpty(leaderOutages(data)),
  }));
}

async function drawComparison(loadedSides: Pair<LoadedSide>, conditions: CommonCondition[], out: string) {
  const sides = loadedSides.map(({ name, means, losses }, i) => {
    const sidePoints = conditions.flatMap(({ points }) => points.filter(({ side }) => side === 'AB'[i]));
    const runs = new Set(sidePoints.map(({ run_id }) => run_id));
    const isCompared = ({ trials }: Configuration) => trials.some(({ run_id }) => runs.has(run_id));
    return { name, means: means.filter(isCompared), losses: losses.filter(isCompared) };
  });
  const chosen = comparisonFigures(sides);
  if (chosen.length === 0) return [];
  // these figures already contain their data, so they need no real dataset
  const open = async () => ({ query: async () => [] });
  return renderFigures({ chosen, hasAllFigures: true, out, dataset: basename(out), open });
}
