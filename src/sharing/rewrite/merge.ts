import type { Contributor } from '../../dataset/contributors.js';
import type { DataPackage } from '../../dataset/datapackage.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import { withDataset } from '../../results/core/open.js';
import { runsMissingWindows } from '../../results/service-levels.js';
import { rewrite } from './rewrite.js';

/** Merges datasets, and returns the number of runs. If `campaign` is given, all runs become one campaign, and can be compared. */
export function merge(folders: readonly string[], out: string, campaign?: string, replace = false) {
  return rewrite(folders, out, {
    campaign,
    replace,
    describe: (packages, runs) => describeRuns(runs, { contributors: distinctPeople(packages) }),
  });
}

/**
 * Returns the baseline runs of a merged dataset that cannot be compared with a fault that came from another of its sources. Such a run
 * has no results for the window of that fault, and its requests, from which they would be computed, are not stored.
 */
export function incomparableRuns(folder: string): Promise<string[]> {
  return withDataset(folder, runsMissingWindows);
}

function distinctPeople(packages: readonly DataPackage[]): Contributor[] {
  const all = packages.flatMap(({ contributors }) => contributors);
  const people = new Map(all.map((one) => [`${one.title} ${one.path}`, one]));
  return [...people.values()].sort((a, b) => (a.title < b.title ? -1 : 1));
}
