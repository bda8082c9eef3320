// What `merge` does with the table `run_values`.

import { basename } from 'node:path';
import { groupBy } from '../../common/group.js';
import type { Dataset } from '../../dataset/open.js';
import { addToClientSettings, ORIGIN, type RunValue } from '../../dataset/run-values.js';
import type { Row } from '../../dataset/schema.js';
import { configurationKey } from '../../results/derived/configurations.js';

interface MergedRun {
  run: Row<'runs'>;
  dataset: Dataset;
}

/** Returns the origin of each imported run that has none yet. It is the name that was given to its dataset, or that of its folder. */
export function newOrigins(
  runs: readonly MergedRun[],
  values: readonly RunValue[],
  datasets: readonly Dataset[],
  givenNames: readonly string[] | undefined,
): RunValue[] {
  const origins = values.filter(({ role }) => role === 'origin');
  const withOrigin = new Set(origins.map(({ run_id }) => run_id));
  const withoutOrigin = groupBy(
    runs.filter(({ run }) => run.source === 'imported' && !withOrigin.has(run.run_id)),
    ({ dataset }) => dataset,
  );
  const taken = new Set(origins.map(({ value }) => value));
  return datasets.flatMap((dataset, index) => {
    const ownRuns = withoutOrigin.get(dataset);
    if (!ownRuns) return [];
    const value = freeName(givenNames?.[index] ?? basename(dataset.folder), taken);
    taken.add(value);
    const origin = { name: ORIGIN, kind: null, role: 'origin', value, is_text: true } as const;
    return ownRuns.map(({ run }) => ({ run_id: run.run_id, ...origin }));
  });
}

function freeName(wanted: string, taken: ReadonlySet<string>): string {
  let name = wanted;
  for (let number = 2; taken.has(name); number++) name = `${wanted}-${number}`;
  return name;
}

/**
 * A parameter that is constant in a dataset is not among its `client_settings`. If another dataset has another value, this adds
 * it there, so that the runs do not become trials of one configuration.
 */
export function separateByParameters(runs: readonly MergedRun[], values: readonly RunValue[]): void {
  const parameters = values.filter(({ role }) => role === 'parameter');
  const byRun = new Map(runs.map((one) => [one.run.run_id, one]));
  const located = parameters.flatMap(({ run_id, name, value }) => {
    const merged = byRun.get(run_id);
    return merged ? { ...merged, name, value } : [];
  });
  const groups = groupBy(located, ({ run, name }) =>
    [run.campaign, run.database, run.client_settings, name].join('\n'),
  );
  for (const group of groups.values()) {
    const ofDatasets = [...groupBy(group, ({ dataset }) => dataset).values()];
    if (ofDatasets.some((own) => countValues(own) > 1)) continue;
    const wouldBeTrials = groupBy(group, ({ run }) => configurationKey(run));
    if (![...wouldBeTrials.values()].some((trials) => countValues(trials) > 1)) continue;
    for (const { run, name, value } of group) addToClientSettings(run, name, value);
  }
}

function countValues(rows: readonly { value: string }[]): number {
  return new Set(rows.map(({ value }) => value)).size;
}
