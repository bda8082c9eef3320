import { basename, relative, resolve } from 'node:path';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { datasetToRead, findDataset, refuseLeftOutOfPackage } from '../../dataset/places.js';
import { faultsOf } from '../../figures/parts/faults/choice.js';
import { leftOutLines } from '../../format/tables/performance-text.js';
import type { IngestReport } from '../../ingest/ingest.js';
import { withDataset } from '../../open/dataset.js';
import { orEmpty } from '../../results/core/query.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { attemptedOutages } from '../../results/performance/excluded-trials.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import { runMetrics } from '../../results/performance/run-measures.js';
import { allRuns } from '../../results/runs/run.js';
import type { FigureData } from './figures.js';
import { type Setup, setupOf } from './setups.js';
import { ofDataset, ofRelease, type Side } from './sides.js';

export type Pair<T> = readonly [a: T, b: T];
export type LoadedSide = Side & FigureData & { setup: Setup; leftOut: readonly string[] };

export interface Sources {
  data?: string;
  /** The datasets that were made of arguments that are files. */
  ingested?: ReadonlyMap<string, { data: string; facts?: IngestReport['facts'] }>;
}

/** Reads the results of A and B: two datasets, or two releases or builds. Without `data`, releases and builds are measured now. */
export async function loadSides(
  [a, b]: Pair<string>,
  { data, ingested }: Sources,
): Promise<Pair<LoadedSide>> {
  if (resolve(a) === resolve(b)) throw new UserError(`expected A and B to differ, received ${a} twice`);
  if (data) return loadReleases(datasetToRead(data), [a, b]);
  const [first, second] = [a, b].map((arg) => ingested?.get(arg)?.data ?? findDataset(arg));
  if (first && second) {
    // if the folders have the same name, the paths tell them apart
    const isAmbiguous = basename(resolve(first)) === basename(resolve(second));
    const nameOf = (arg: string, dataset: string) =>
      isAmbiguous ? relative('.', arg) || '.' : basename(resolve(dataset));
    const sideA = await loadDataset(nameOf(a, first), first);
    const sideB = await loadDataset(nameOf(b, second), second);
    adoptParameters(sideA, sideB, ingested?.get(a)?.facts);
    adoptParameters(sideB, sideA, ingested?.get(b)?.facts);
    return [sideA, sideB];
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

/** A column that is constant in one file is still a parameter if the other has that value among its parameters. */
function adoptParameters(side: Side, other: Side, facts: IngestReport['facts']): void {
  const settingsOf = ({ client_settings }: Configuration) => JSON.parse(client_settings ?? '{}');
  const imported = other.runs.filter(({ configuration }) => configuration.source === 'imported');
  const otherSettings = imported.map(({ configuration }) => settingsOf(configuration));
  for (const name of new Set(otherSettings.flatMap(Object.keys))) {
    const otherValues = new Set(otherSettings.map((settings) => String(settings[name])));
    for (const [configuration, runs] of groupBy(side.runs, (run) => run.configuration)) {
      const [value, secondValue] = new Set(runs.map(({ run_id }) => facts?.get(run_id)?.[name] ?? ''));
      if (value && secondValue === undefined && otherValues.has(value))
        configuration.client_settings = JSON.stringify({ [name]: value, ...settingsOf(configuration) });
    }
  }
}

async function loadReleases(folder: string, [a, b]: Pair<string>): Promise<Pair<LoadedSide>> {
  const results = await readResults(folder);
  const sideOf = (release: string) => withResults(ofRelease(results.runs, release), results);
  return [sideOf(a), sideOf(b)];
}

async function loadDataset(name: string, folder: string): Promise<LoadedSide> {
  const results = await readResults(folder);
  return withResults(ofDataset(name, results.runs), results);
}

function withResults(
  side: Side,
  { runRows, ...results }: Awaited<ReturnType<typeof readResults>>,
): LoadedSide {
  return { ...results, ...side, setup: setupOf(side, runRows) };
}

function readResults(folder: string) {
  return withDataset(folder, async (data) => ({
    runs: await runMetrics(data),
    leftOut: await leftOutLines(data, await runMetrics(data)),
    runRows: await allRuns(data),
    faults: await faultsOf(data),
    curves: await loadCurves(data),
    losses: await orEmpty(attemptedOutages(data)),
  }));
}
