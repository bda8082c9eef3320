import { UserError } from '../../src/common/errors.js';
import type { Scenario } from '../reading/scenario.js';

/** A larger campaign is refused as a probable mistake, because it would take days. */
const MAX_RUNS = 100_000;

/**
 * Counts the runs of a campaign from the lengths of its lists, because building all combinations could fill the memory.
 * @param repeats the number of trials, times the number of releases
 */
export function checkRunCount(scenarios: readonly Scenario[], repeats: number, faultWorkers?: number): void {
  const runCount = repeats * scenarios.reduce((sum, one) => sum + runsPerBlock(one, faultWorkers), 0);
  if (runCount <= MAX_RUNS) return;
  throw new UserError(
    `the campaign would have ${runCount} runs, expected at most ${MAX_RUNS}: every combination of values is run, so choose shorter lists or fewer trials`,
  );
}

function runsPerBlock(
  { workers, nodes, faults, client, per_block }: Scenario,
  faultWorkers?: number,
): number {
  const valuesOrLists = [
    (faults.length > 0 && faultWorkers) || workers,
    ...Object.values(nodes ?? {}),
    ...faults.flatMap((fault) => [fault.target, fault.severity, fault.for]),
    client?.mix,
    client?.rate,
    client?.operation_timeout_s,
  ];
  return valuesOrLists.reduce<number>(
    (count, one) => count * (Array.isArray(one) ? one.length : 1),
    per_block,
  );
}
