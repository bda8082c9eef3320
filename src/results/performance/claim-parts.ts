import { CLAIMS, type ClaimPart, type Selector } from '../../evaluation-2022/claims.js';
import { severityRank } from '../../vocabulary/faults.js';
import { type Configuration, usualWorkerCount } from '../derived/configurations.js';
import type { evidenceByRun } from '../derived/evidence.js';
import { matchesPublished, published } from '../derived/published.js';

export interface MeasuredPart<T> {
  claim: string;
  part: ClaimPart;
  configurations: T[];
}

/**
 * Finds the configurations that each part of a claim of 2022 compares. Two configurations give the ratio of the second to the first; more
 * give the average ratio of each to the one before. A part is left out if the dataset did not measure it as in 2022.
 */
export function claimParts<T extends Configuration>(
  all: readonly T[],
  evidence: Awaited<ReturnType<typeof evidenceByRun>>,
  usualWorkers = usualWorkerCount(all),
): MeasuredPart<T>[] {
  const publishedValues = published();
  // In 2022, each CPU hog had its own cgroup. Some older runs put all hogs into one cgroup, where together they had the CPU weight of a
  // single hog, so these runs cannot test a claim. They are recognised by their evidence, which has `host` in place of a node's name.
  const hasSharedCgroup = ({ trials }: Configuration) =>
    trials.some(({ run_id }) =>
      evidence.get(run_id)?.some(({ metric, node }) => metric === 'burner_cpu_time' && node === 'host'),
    );
  // Our runs may fail to confirm a fault at the severity used in 2022, and `all` leaves out such runs. The next harder severity is then
  // a substitute, since it hurts clients at least as much. A severity that has a published value of its own is never a substitute.
  const find = ({ fault, role, severity, workers = usualWorkers }: Selector): T | undefined => {
    const matches = all.filter(
      (one) => one.fault === fault && one.target_role === role && one.workers === workers,
    );
    if (severity === undefined) return matches[0];
    const rank = (one: Configuration) => severityRank(fault, one.severity);
    const isPublished = (one: Configuration) => publishedValues.some((value) => matchesPublished(one, value));
    const harder = matches.filter((one) => rank(one) > severityRank(fault, severity) && !isPublished(one));
    return matches.find((one) => one.severity === severity) ?? harder.sort((a, b) => rank(a) - rank(b))[0];
  };
  return CLAIMS.flatMap(({ claim, parts }) =>
    parts.flatMap((part) => {
      const configurations = part.selectors.flatMap((selector) => find(selector) ?? []);
      if (configurations.length < part.selectors.length || configurations.some(hasSharedCgroup)) return [];
      // one substitute may stand for both the numerator and the denominator, which leaves nothing to compare
      if (configurations[0] === configurations.at(-1)) return [];
      return [{ claim: `${claim} ${part.words}`, part, configurations }];
    }),
  );
}
