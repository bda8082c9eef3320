import { basename, relative, resolve } from 'node:path';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { literal } from '../../dataset/duck.js';
import { openTables } from '../../dataset/open.js';
import { datasetToRead, findDataset, refuseLeftOutOfPackage } from '../../dataset/places.js';
import { faultsOf } from '../../figures/parts/faults/choice.js';
import { leftOutLines } from '../../format/tables/performance-text.js';
import type { IngestReport } from '../../ingest/ingest.js';
import { defineDataset } from '../../open/dataset.js';
import { type Origin, originsOf } from '../../results/core/origins.js';
import { orEmpty } from '../../results/core/query.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { attemptedOutages } from '../../results/performance/excluded-trials.js';
import { loadCurves } from '../../results/performance/load-curve.js';
import { runMetrics } from '../../results/performance/run-measures.js';
import { allRuns } from '../../results/runs/run.js';
import { type ComparedRun, comparedRuns } from './compared-runs.js';
import type { FigureData } from './figures.js';
import { type Setup, setupOf } from './setups.js';
import { findSharedRuns } from './shared-runs.js';
import { ofDataset, ofRelease, type Side } from './sides.js';

export type Pair<T> = readonly [a: T, b: T];
export interface LoadedSide extends Side, FigureData {
  setup: Setup;
  leftOut: readonly string[];
  origins: readonly Origin[];
  /** The number of runs that it lacks because the other side has them too. */
  setAside: number;
}

/** A dataset, and how to select a side from its runs. */
interface Place {
  folder: string;
  select: (runs: readonly ComparedRun[]) => Side;
}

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
    const [sideA, sideB] = await loadPlaces([
      { folder: first, select: (runs) => ofDataset(nameOf(a, first), runs) },
      { folder: second, select: (runs) => ofDataset(nameOf(b, second), runs) },
    ]);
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

function loadReleases(folder: string, [a, b]: Pair<string>): Promise<Pair<LoadedSide>> {
  return loadPlaces([
    { folder, select: (runs) => ofRelease(runs, a) },
    { folder, select: (runs) => ofRelease(runs, b) },
  ]);
}

/** A side with shared runs is read again without them, so that its baselines and figures lack them too. */
async function loadPlaces([placeA, placeB]: Pair<Place>): Promise<Pair<LoadedSide>> {
  const resultsA = await readResults(placeA.folder);
  const resultsB = placeA.folder === placeB.folder ? resultsA : await readResults(placeB.folder);
  const [a, b] = [sideOf(placeA, resultsA), sideOf(placeB, resultsB)];
  const { side, ids } = findSharedRuns(a, b);
  if (ids.size === 0) return [a, b];
  const reread = async (place: Place) => sideOf(place, await readResults(place.folder, [...ids]));
  if (side === 'A') return [await reread(placeA), b];
  if (b.runs.every(({ run_id, failure }) => failure || ids.has(run_id)))
    throw new UserError(
      `${a.name} and ${b.name} contain the same runs, and ${b.name} has no results of its own: compare runs that were measured separately`,
    );
  return [a, await reread(placeB)];
}

function sideOf(
  { select }: Place,
  { runRows, ...results }: Awaited<ReturnType<typeof readResults>>,
): LoadedSide {
  const side = select(results.runs);
  return { ...results, ...side, setup: setupOf(side, runRows) };
}

async function readResults(folder: string, hiddenRuns: readonly string[] = []) {
  const data = await openTables(folder, async (duck, path) => {
    const definitions = await defineDataset(duck, path);
    // DuckDB looks for a name among the temporary tables first
    if (hiddenRuns.length > 0)
      await duck.connection.run(
        `CREATE TEMP TABLE runs AS FROM runs WHERE run_id NOT IN (${hiddenRuns.map((id) => literal(id)).join(', ')})`,
      );
    return definitions;
  });
  try {
    return {
      runs: await comparedRuns(data),
      leftOut: await leftOutLines(data, await runMetrics(data)),
      origins: await originsOf(data),
      setAside: hiddenRuns.length,
      runRows: await allRuns(data),
      faults: await faultsOf(data),
      curves: await loadCurves(data),
      losses: await orEmpty(attemptedOutages(data)),
    };
  } finally {
    await data.close();
  }
}
