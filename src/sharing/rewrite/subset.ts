import { basename, resolve } from 'node:path';
import { unknownName } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { type Cited, slugOf } from '../../dataset/datapackage.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import { licensingOf } from '../../dataset/licence.js';
import type { Row } from '../../dataset/schema.js';
import { configurationKey } from '../../results/derived/configurations.js';
import { typedLabels } from '../../vocabulary/fault-labels.js';
import { type RewriteOptions, rewrite, type Source } from './rewrite.js';

/** A run is copied if it matches each of the lists `run`, `scenario`, `status` and `matching` that is given. */
export interface SubsetOptions {
  run?: readonly string[];
  scenario?: readonly string[];
  status?: readonly string[];
  /** The IDs of the runs that meet the option --where. */
  matching?: readonly string[];
  /** The option --operations-of-trials: how many trials of each configuration keep their requests. With 3, the first three do. */
  operationsOfTrials?: number;
  /** The IDs of the runs that keep their requests. Default: all. */
  operationsOfRuns?: readonly string[];
  force?: boolean;
  temporary?: RewriteOptions['temporary'];
}

/** Copies some runs of a dataset into a new one, with or without their requests. Returns the number of copied runs. */
export function subset(folder: string, out: string, options: SubsetOptions): Promise<number> {
  const { operationsOfTrials = Infinity, operationsOfRuns, force } = options;
  let positions: ReadonlyMap<string, number> = new Map();
  return rewrite([folder], out, {
    replace: force,
    temporary: options.temporary,
    choose(all) {
      positions = importedTrialPositions(all);
      return chooseRuns(all, options);
    },
    describe: ([source], chosen) => ({
      ...describeRuns(chosen, {
        title: titleOfSubset(source!, chosen.length),
        contributors: source!.contributors,
      }),
      ...licensingOf(source!),
      ...(source && { name: nameOfSubset(source, out), sources: parentsOfSubset(source) }),
    }),
    keepsRequests: ({ run_id, trial }) =>
      (positions.get(run_id) ?? trial) <= operationsOfTrials && allows(operationsOfRuns, run_id),
  });
}

export function chooseRuns<R extends Row<'runs'>>(all: readonly R[], options: SubsetOptions): R[] {
  const { run, scenario, status, matching, operationsOfRuns } = options;
  const ids = all.map(({ run_id }) => run_id);
  refuseUnknown('run', [...(run ?? []), ...(operationsOfRuns ?? [])], ids);
  const scenarios = scenario?.flatMap((name) => scenariosNamed(name, all));
  refuseUnknown('status', status ?? [], ['complete', 'partial', 'failed']);
  return all.filter(
    (one) =>
      allows(run, one.run_id) &&
      allows(scenarios, one.scenario) &&
      allows(status, one.status) &&
      allows(matching, one.run_id),
  );
}

/** The fault in the name of a scenario may have either of its names: `freeze-leader` finds `pause-leader`, and the other way round. */
function scenariosNamed(name: string, runs: readonly Row<'runs'>[]): string[] {
  const known = [...new Set(runs.map(({ scenario }) => scenario))];
  if (known.includes(name)) return [name];
  const found = runs.filter(({ scenario, fault }) =>
    typedLabels(fault).some((label) =>
      [scenario.replace(fault, label), scenario.replace(label, fault)].includes(name),
    ),
  );
  if (found.length === 0) throw unknownName('scenario', name, known);
  return found.map(({ scenario }) => scenario);
}

/** By run ID, from 1. The numbers of imported trials may begin anywhere. */
function importedTrialPositions(runs: readonly Row<'runs'>[]): Map<string, number> {
  const positions = new Map<string, number>();
  const imported = runs.filter(({ source }) => source === 'imported');
  for (const trials of groupBy(imported, (run) => `${run.scenario}\n${configurationKey(run)}`).values()) {
    const byNumber = [...groupBy(trials, ({ trial }) => trial)].sort(([a], [b]) => a - b);
    for (const [index, [, same]] of byNumber.entries())
      for (const { run_id } of same) positions.set(run_id, index + 1);
  }
  return positions;
}

function nameOfSubset({ name }: Source, out: string): string {
  const ownName = slugOf(basename(resolve(out)));
  return ownName && ownName !== name ? ownName : `${name}-subset`;
}

/** Returns the dataset, followed by those of which it is a subset itself. */
function parentsOfSubset({ title, name, version, created, id, contributors, sources = [] }: Source): Cited[] {
  const authors = contributors.length > 0 && { contributors };
  return [{ title, name, version, created, path: id, ...authors }, ...sources];
}

/** A part must not be cited as the whole. Undefined if the title is to be derived from the runs, which may be of fewer systems now. */
function titleOfSubset({ title, ownTitle, runCount }: Source, chosenCount: number): string | undefined {
  if (chosenCount === runCount) return title;
  return ownTitle?.replace(/( \(subset\))?$/, ' (subset)');
}

/** A list that the user did not give allows every name. */
const allows = (list: readonly string[] | undefined, name: string) => list?.includes(name) ?? true;

function refuseUnknown(kind: string, names: readonly string[], known: readonly string[]): void {
  for (const name of names) if (!known.includes(name)) throw unknownName(kind, name, known);
}
