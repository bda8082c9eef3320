import { basename, join, relative, resolve } from 'node:path';
import { formatSystemFailures } from '../../answers/failed-runs.js';
import { configurationLabel, faultAndRoleLabel, faultLabels } from '../../answers/labels.js';
import { commaList, faultVariantWords, levelWords } from '../../answers/words.js';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { withDataset } from '../../compat/open.js';
import { datasetToRead, findDataset, refuseLeftOutOfPackage } from '../../dataset/places.js';
import { renderFigures } from '../../figures/output/figures.js';
import { OutputFolder } from '../../figures/output/folder.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { faultsOf, filterFaults } from '../../figures/parts/fault-choice.js';
import { orEmpty } from '../../results/core/query.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { leaderOutages } from '../../results/derived/impacts.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import type { Mean } from '../../results/performance/means.js';
import { namedRole } from '../../results/performance/names.js';
import { measures } from '../../results/performance/run-measures.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { judgeFailures } from './failures.js';
import { comparisonFigures, type FigureData } from './figures.js';
import { comparisonCsv, comparisonText } from './format.js';
import { judge } from './judge.js';
import { type CommonCondition, commonConditions, ofDataset, ofRelease, type Side } from './sides.js';

type Pair<T> = readonly [a: T, b: T];
type LoadedSide = Side & FigureData;

export interface CompareOptions {
  data?: string;
  /** The largest difference that counts as the same, as a fraction: 0.1 for 10 %. */
  margin: number;
  /** The datasets that were made of arguments that are files. */
  ingested?: ReadonlyMap<string, string>;
}

export interface Comparison {
  /** The table, and the notes below it. */
  readonly text: string;
  readonly isWorse: boolean;
  /** False if no ratio had enough trials for a test. */
  readonly isTested: boolean;
  /** The folder of `csv` and `figures`. */
  readonly folder: string;
  readonly csv: string;
  readonly figures: readonly FigureOutcome[];
}

/** Tells for each fault whether B is worse than A, and writes the ratios and their figures. */
export async function compare(args: Pair<string>, options: CompareOptions): Promise<Comparison> {
  const [a, b] = await loadSides(args, options);
  const conditions = commonConditions(a, b);
  const points = conditions.flatMap((condition) => condition.points);
  const judgements = judge(points, options.margin);
  const failures = judgeFailures(points);
  const judged = new Set([
    ...judgements.map(({ condition, kind }) => `${condition} ${kind}`),
    ...failures.flatMap(({ condition, kinds }) => kinds.map((kind) => `${condition} ${kind}`)),
  ]);
  const judgedPoints = points.filter(
    ({ condition, kind, isBaseline }) => !isBaseline && judged.has(`${condition} ${kind}`),
  );
  const compared = new Set(judgedPoints.map(({ configuration }) => configuration));
  const unmatched = unmatchedText(a, compared) + unmatchedText(b, compared);
  if (judged.size === 0)
    throw new UserError(
      `${a.name} and ${b.name} cannot be compared: they need runs with the same fault, load, settings and metric${unmatched.trimEnd()}`,
    );
  const openLoopNote = points.some(({ onTime, served }) => onTime !== null && served === onTime)
    ? 'In an open loop, throughput is the fraction of requests served within 1 s, counted as at least 1%.\n'
    : '';
  const [withLabel, withStoredName] = [
    labeller(conditions, faultAndRoleLabel),
    labeller(conditions, storedFaultName),
  ];
  const tables = comparisonText(
    [a.name, b.name],
    judgements.map(withLabel),
    options.margin,
    failures.map(withLabel),
  );
  const isWorse = [...judgements, ...failures].some(({ verdict }) => verdict === 'worse');
  const folder = join('figures', 'compare', [a, b].map(({ name }) => name.replaceAll('/', '-')).join('-'));
  const csv = join(folder, 'comparison.csv');
  await new OutputFolder(folder).writePage(
    basename(csv),
    comparisonCsv(judgements.map(withStoredName), failures.map(withStoredName)),
  );
  return {
    text: `${tables}${openLoopNote}${unmatched}`,
    isTested: isWorse || judgements.some(({ ratios }) => ratios.some(({ p }) => p !== null)),
    isWorse,
    folder,
    csv,
    figures: await drawComparison([a, b], conditions, folder),
  };
}

/** Lists the configurations of a side that are in no row of the comparison. */
function unmatchedText({ name, runs }: Side, compared: ReadonlySet<Mean>): string {
  const unmatched = new Set(
    runs.map(({ configuration }) => configuration).filter((mean) => !compared.has(mean)),
  );
  const describeKind = (mean: Mean) =>
    [`${mean.kind}s`, formatSystemFailures(mean)].filter(Boolean).join(': ');
  const lines = [...groupBy([...unmatched], configurationLabel)].map(
    ([setting, means]) => `  ${setting} (${means.map(describeKind).join(', ')})\n`,
  );
  return lines.length > 0 ? `\nOnly in ${name}, so not compared:\n${lines.join('')}` : '';
}

/** Programs look up the rows of comparison.csv by these names. */
const storedFaultName = (configuration: Configuration): string =>
  commaList(faultVariantWords(configuration), namedRole(configuration), levelWords(configuration));

/** Returns a function that labels a row with its fault, and with the load, settings and sources in which it differs from the others. */
function labeller(conditions: readonly CommonCondition[], nameOf: (configuration: Configuration) => string) {
  const withoutSource = ({ configuration }: CommonCondition) => ({ ...configuration, campaign: '' });
  // the outages beside slices have a load of their own, which is no news in every row
  const loads = groupBy(conditions, ({ configuration }) => configuration.workload === SLICED_WORKLOAD);
  const labels = new Map<string | undefined, string>();
  for (const group of loads.values()) {
    const labelOf = faultLabels(group.map(withoutSource), nameOf);
    for (const [label, tied] of groupBy(group, (condition) =>
      commaList(labelOf(withoutSource(condition)), condition.sources),
    ))
      for (const { points, configuration } of tied)
        labels.set(points[0]?.condition, commaList(label, tied.length > 1 && configuration.variant));
  }
  return <Row extends { condition: string | null }>(row: Row): Row => ({
    ...row,
    condition: row.condition && (labels.get(row.condition) ?? ''),
  });
}

/** Reads the results of A and B: two datasets, or two releases or builds. Without `data`, releases and builds are measured now. */
async function loadSides(
  [a, b]: Pair<string>,
  { data, ingested }: CompareOptions,
): Promise<Pair<LoadedSide>> {
  if (resolve(a) === resolve(b)) throw new UserError(`expected A and B to differ, received ${a} twice`);
  if (data) return loadReleases(datasetToRead(data), [a, b]);
  const [first, second] = [a, b].map((arg) => ingested?.get(arg) ?? findDataset(arg));
  if (first && second) {
    // if the folders have the same name, the paths tell them apart
    const isAmbiguous = basename(resolve(first)) === basename(resolve(second));
    const nameOf = (arg: string, folder: string) =>
      isAmbiguous ? relative('.', arg) || '.' : basename(resolve(folder));
    return [await loadDataset(nameOf(a, first), first), await loadDataset(nameOf(b, second), second)];
  }
  if (!first) refuseLeftOutOfPackage(a);
  if (!second) refuseLeftOutOfPackage(b);
  if (first || second)
    throw new UserError(
      `${first ? a : b} is a dataset, but ${first ? b : a} is not: expected two datasets or files, or two releases or builds`,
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

async function loadDataset(name: string, folder: string): Promise<LoadedSide> {
  const results = await readResults(folder);
  return { ...results, ...ofDataset(name, results.runs) };
}

function readResults(folder: string) {
  return withDataset(folder, async (data) => ({
    runs: await measures(data),
    faults: await faultsOf(data),
    curves: await loadCurves(data),
    losses: await orEmpty(leaderOutages(data)),
  }));
}

async function drawComparison(loadedSides: Pair<LoadedSide>, conditions: CommonCondition[], out: string) {
  const sides = loadedSides.map(({ name, faults, curves, losses }, i) => {
    const sidePoints = conditions.flatMap(({ points }) => points.filter(({ side }) => side === 'AB'[i]));
    const runs = new Set(sidePoints.map(({ run_id }) => run_id));
    const isCompared = ({ trials, excluded = [] }: Configuration & Partial<Pick<Mean, 'excluded'>>) =>
      [...trials, ...excluded.map(({ run }) => run)].some(({ run_id }) => runs.has(run_id));
    return {
      name,
      faults: filterFaults(faults, isCompared),
      curves: curves.filter((points) => points.some(isCompared)),
      losses: losses.filter(isCompared),
    };
  });
  const chosen = comparisonFigures(sides);
  if (chosen.length === 0) return [];
  // these figures already contain their data, so they need no real dataset
  const open = async () => ({ query: async () => [] });
  return renderFigures({ chosen, hasAllFigures: true, out, dataset: basename(out), open });
}
