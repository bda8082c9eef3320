import { unknownName } from '../../common/errors.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import type { Row } from '../../dataset/schema.js';
import { rewrite } from './rewrite.js';

/** A run is copied if it matches each of the lists `run`, `scenario` and `status` that is given. */
export interface SubsetOptions {
  run?: readonly string[];
  scenario?: readonly string[];
  status?: readonly string[];
  /** How many trials of each configuration keep their requests. With 3, the trials 1 to 3 do. */
  operationsOfTrials?: number;
  operationsOfRuns?: readonly string[];
  force?: boolean;
}

/** Copies some runs of a dataset into a new one, with or without their requests. Returns the number of copied runs. */
export async function subset(
  folder: string,
  out: string,
  { run, scenario, status, operationsOfTrials = Infinity, operationsOfRuns, force }: SubsetOptions,
): Promise<number> {
  return rewrite([folder], out, {
    replace: force,
    choose: (all) => {
      const hasId = runFilter(all, 'run_id', run);
      const hasScenario = runFilter(all, 'scenario', scenario);
      const hasStatus = runFilter(all, 'status', status);
      runFilter(all, 'run_id', operationsOfRuns); // only refuses unknown IDs: `operationsOfRuns` does not limit the subset
      return all.filter((one) => hasId(one) && hasScenario(one) && hasStatus(one));
    },
    describe: ([description], chosen) =>
      describeRuns(chosen, { title: description!.title, contributors: description!.contributors }),
    keepsRequests: ({ run_id, trial }) =>
      trial <= operationsOfTrials && (operationsOfRuns?.includes(run_id) ?? true),
  });
}

/** Returns a test of whether a run's `column` is in `allowed`. Without `allowed`, all runs pass. @throws UserError for an unknown value */
function runFilter(
  runs: readonly Row<'runs'>[],
  column: 'run_id' | 'scenario' | 'status',
  allowed?: readonly string[],
): (run: Row<'runs'>) => boolean {
  // a status is known even if no run of this dataset has it
  const known: string[] =
    column === 'status' ? ['complete', 'partial', 'failed'] : [...new Set(runs.map((run) => run[column]))];
  const unknown = allowed?.find((one) => !known.includes(one));
  if (unknown !== undefined) throw unknownName(column === 'run_id' ? 'run' : column, unknown, known);
  return (run) => allowed?.includes(run[column]) ?? true;
}
