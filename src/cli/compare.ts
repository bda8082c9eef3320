import { basename, join, relative, resolve } from 'node:path';
import { UserError } from '../common/errors.js';
import { writeFileWhole } from '../common/files.js';
import { judge } from '../compare/judge.js';
import { comparisonFigures, type FigureData } from '../compare/pictures.js';
import { type CommonCondition, commonConditions, ofDataset, ofRelease, type Side } from '../compare/sides.js';
import { comparisonCsv, comparisonNotes, comparisonTable } from '../compare/words.js';
import { findDataset } from '../dataset/places.js';
import { renderFigures } from '../render/figures.js';
import { withDataset } from '../results/core/open.js';
import { orEmpty } from '../results/core/query.js';
import { type Estimates, ratioEstimates } from '../results/derived/estimates.js';
import { type LeaderLoss, leaderLosses } from '../results/derived/losses.js';
import { type MeasuredValues, measures } from '../results/derived/measures.js';
import type { Source } from './measure-both.js';

type Pair<T> = readonly [a: T, b: T];

export interface CompareOptions {
  data?: string;
  /** The largest difference that counts as the same, as a fraction: 0.1 for 10 %. */
  margin: number;
  failIfWorse?: true;
}

export async function runCompare(
  args: Pair<string>,
  { data, margin, failIfWorse }: CompareOptions,
): Promise<void> {
  const [a, b] = await loadSides(await sourcesOf(args, data));
  const conditions = commonConditions(a, b);
  if (conditions.length === 0)
    throw new UserError(
      `${a.name} and ${b.name} cannot be compared: they need runs with the same fault, load and settings`,
    );
  const points = conditions.flatMap((one) => one.points);
  const judgements = judge(points, margin);
  console.log(comparisonTable(conditions, judgements));
  process.stdout.write(comparisonNotes([a.name, b.name], conditions, judgements, margin));
  const out = join('figures', 'compare', [a, b].map(({ name }) => name.replaceAll('/', '-')).join('-'));
  const csvPath = join(out, 'comparison.csv');
  await writeFileWhole(csvPath, comparisonCsv(conditions, judgements));
  process.stdout.write(`Every ratio, with the values of A and B: ${csvPath}\n`);
  await drawComparison([a, b], conditions, out);
  if (failIfWorse && judgements.some(({ verdict }) => verdict === 'worse')) process.exitCode = 1;
}

/** @throws UserError if A and B are the same, or only one of them is a dataset */
async function sourcesOf([a, b]: Pair<string>, data: string | undefined): Promise<Pair<Source>> {
  if (resolve(a) === resolve(b)) throw new UserError(`expected A and B to differ, received ${a} twice`);
  if (data)
    return [
      { folder: data, release: a },
      { folder: data, release: b },
    ];
  const [first, second] = [findDataset(a), findDataset(b)];
  if (first && second) return [{ folder: first }, { folder: second }];
  if (!first && !second) return (await import('./measure-both.js')).measureBoth([a, b]);
  throw new UserError(
    `${first ? a : b} is a dataset, but ${first ? b : a} is not: expected two datasets, or two releases or builds`,
  );
}

type LoadedSide = Side & FigureData;

async function loadSides(sources: Pair<Source>): Promise<Pair<LoadedSide>> {
  const results = new Map<string, Awaited<ReturnType<typeof readResults>>>();
  for (const { folder } of sources) if (!results.has(folder)) results.set(folder, await readResults(folder));
  const folderNames = sources.map(({ folder }) => basename(resolve(folder)));
  const sideOf = ({ folder, release }: Source): LoadedSide => {
    const { runs, ...figureData } = results.get(folder)!;
    // if both folders have the same name, their paths tell them apart
    const name = folderNames[0] === folderNames[1] ? relative('.', folder) || '.' : basename(resolve(folder));
    return { ...figureData, ...(release ? ofRelease(runs, release) : ofDataset(name, runs)) };
  };
  return [sideOf(sources[0]), sideOf(sources[1])];
}

function readResults(folder: string): Promise<{ runs: MeasuredValues[] } & Omit<FigureData, 'name'>> {
  return withDataset(folder, async (data) => ({
    runs: await measures(data),
    effects: await ratioEstimates(data),
    losses: await orEmpty(leaderLosses(data)),
  }));
}

async function drawComparison(
  loadedSides: Pair<LoadedSide>,
  conditions: readonly CommonCondition[],
  out: string,
): Promise<void> {
  const sides = loadedSides.map(({ name, effects, losses }, i) => {
    const sidePoints = conditions.flatMap(({ points }) => points.filter(({ side }) => side === 'AB'[i]));
    const runs = new Set(sidePoints.map(({ run_id }) => run_id));
    const isCompared = ({ trials }: Estimates | LeaderLoss) => trials.some(({ run_id }) => runs.has(run_id));
    return { name, effects: effects.filter(isCompared), losses: losses.filter(isCompared) };
  });
  const chosen = comparisonFigures(sides);
  if (chosen.length === 0) return;
  // these figures already contain their data, so they need no real dataset
  const open = async () => ({ query: async () => [] });
  await renderFigures({ chosen, hasAllFigures: true, out, dataset: basename(out), open });
  process.stdout.write(`Figures with A and B: ${out}\n`);
}
