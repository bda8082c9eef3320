import { CLAIMS, type ClaimPart, type Selector } from '../../evaluation-2022/claims.js';
import { NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import { slopeWeights } from '../core/block-fit.js';
import { holm } from '../core/holm.js';
import { type Ratio, sumOf } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { type Configuration, configurationsOrNone, usualWorkerCount } from './configurations.js';
import { type EstimateRow, estimateOfRow } from './estimates.js';
import { evidenceByRun } from './evidence.js';
import { FAULT_WORKERS_2022, matchesPublished, published, recomputedCurve } from './published.js';

/**
 * Finds the configurations that each part of a claim of 2022 compares. Two configurations give the ratio of the second to the first; more
 * give the average ratio of each to the one before. A part is left out if the dataset did not measure it as in 2022.
 */
export async function measuredClaimParts(data: Queryable) {
  const all = await configurationsOrNone(data);
  const usualWorkers = usualWorkerCount(all);
  const publishedValues = published();
  const evidence = await evidenceByRun(data);
  // In 2022, each CPU hog had its own cgroup. Some older runs put all hogs into one cgroup, where together they had the CPU weight of a
  // single hog, so these runs cannot test a claim. They are recognised by their evidence, which has `host` in place of a node's name.
  const hasSharedCgroup = ({ trials }: Configuration) =>
    trials.some(({ run_id }) =>
      evidence.get(run_id)?.some(({ metric, node }) => metric === 'burner_cpu_time' && node === 'host'),
    );
  // Our runs may fail to confirm a fault at the severity used in 2022, and `all` leaves out such runs. The next harder severity is then
  // a substitute, since it hurts clients at least as much. A severity that has a published value of its own is never a substitute.
  const find = ({ fault, role, severity, workers = usualWorkers }: Selector): Configuration | undefined => {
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

function publishedRatio({ selectors, measure }: ClaimPart): number {
  const all = published();
  const weights = slopeWeights([...selectors.keys()]);
  const logs = selectors.map(({ fault, role, severity, workers = FAULT_WORKERS_2022 }, i) => {
    const { value } = all.find(
      (one) =>
        one.fault === fault &&
        one.target_role === role &&
        one.measure === measure &&
        one.workers === workers &&
        (severity === undefined || one.severity === severity),
    )!;
    return Math.log(value) * weights[i]!;
  });
  return Math.exp(sumOf(logs));
}

/** The ratio of two points of the load curve in the raw files of 2022, without their filling phase. Null for other parts. */
function recomputedRatio({ selectors, measure }: ClaimPart): number | null {
  const curve = recomputedCurve();
  const [first, second] = selectors.map(({ fault, workers = FAULT_WORKERS_2022 }) =>
    fault === NO_FAULT ? curve.find((point) => point.workers === workers) : undefined,
  );
  return first && second ? second[measure] / first[measure] : null;
}

function isWithin({ direction, bound }: Pick<ClaimPart, 'direction' | 'bound'>, ratio: number): boolean {
  return direction === 'at most' ? ratio <= bound : ratio >= bound;
}

/** Judges the claims of 2022. For each part of a claim, `substitutes` has the configurations whose severity is harder than in 2022. */
export async function claims(data: Queryable) {
  const measuredParts = await measuredClaimParts(data);
  const rows = await data.query<EstimateRow>('SELECT * FROM estimates WHERE claim IS NOT NULL');
  const claimResults = CLAIMS.map(({ claim, parts }) => ({
    claim,
    parts: parts.map((part) => {
      const { words, measure, direction, bound, selectors } = part;
      const row = rows.find((one) => one.claim === `${claim} ${words}`);
      const configurations = (row && measuredParts.find((one) => one.part === part)?.configurations) ?? [];
      const substitutes = configurations.filter(
        ({ severity }, i) => selectors[i]!.severity !== undefined && severity !== selectors[i]!.severity,
      );
      const ours = row ? estimateOfRow(row) : null;
      // A substitute is harder than the fault of 2022, so it biases the ratio. If the ratio has passed the bound in the direction of that
      // bias, the substitute may be the cause, and the p-value becomes 1. The direction is the product of two signs:
      // - `faultSign`: a harder fault lowers throughput, and raises latency.
      // - the sign in `weights`: positive for the numerator of the ratio, and negative for the denominator.
      const weights = slopeWeights([...selectors.keys()]);
      const faultSign = part.measure === 'reads_per_s' ? -1 : 1;
      const isBiased = (one: Configuration) =>
        ours !== null && faultSign * weights[configurations.lastIndexOf(one)]! * (ours.value - bound) > 0;
      const storedPValue = row?.chance ?? null;
      const pValue = storedPValue !== null && substitutes.some(isBiased) ? 1 : storedPValue;
      const of2022 = { published: publishedRatio(part), recomputed: recomputedRatio(part) };
      return { words, measure, direction, bound, ...of2022, ours, pValue, substitutes };
    }),
  }));
  const claimVerdicts = judgeClaims(claimResults.map(({ parts }) => parts));
  return claimResults.map((one, i) => {
    const isArtefact = one.parts.some((part) => part.recomputed !== null && !isWithin(part, part.recomputed));
    const verdict: Verdict =
      isArtefact && claimVerdicts[i] === 'undecided' ? 'an artefact' : claimVerdicts[i]!;
    return { ...one, verdict };
  });
}

/**
 * `not tested`: a part of the claim has no runs like those of 2022, or too few of these runs confirmed the fault.
 * `an artefact`: our runs do not decide it, and the raw files of 2022 contradict it.
 */
type Verdict = 'holds' | 'does not hold' | 'undecided' | 'not tested' | 'an artefact';

interface PartResult extends Pick<ClaimPart, 'direction' | 'bound'> {
  /** Our ratio; null if the part was not tested. */
  ours: Ratio | null;
  /** The p-value for the null hypothesis that the ratio equals `bound`. Null if there are too few trials. */
  pValue: number | null;
}

/**
 * Judges each claim. A claim holds if the data show that all of its parts are true. It does not hold if they show that one part is false.
 * Bonferroni's correction for the parts of a claim, and Holm's for the claims, keep the probability of any wrong verdict within 5 %.
 */
export function judgeClaims(claims: readonly (readonly PartResult[])[]): Verdict[] {
  const tests = claims.map((parts) => {
    // the p-value of a part is evidence for the part if our ratio meets the bound, and against it otherwise
    const meetsBound = (part: PartResult) => part.ours && isWithin(part, part.ours.value);
    const pFor = parts.every(meetsBound) ? Math.max(...parts.map(({ pValue }) => pValue ?? 1)) : 1;
    const failingParts = parts.filter((part) => !meetsBound(part));
    const pAgainst = parts.length * Math.min(1, ...failingParts.map(({ pValue }) => pValue ?? 1));
    const hasTest = parts.some(({ pValue }) => pValue !== null);
    return { pValue: hasTest ? Math.min(pFor, pAgainst) : null, isInFavour: pFor < pAgainst };
  });
  return holm(tests.map(({ pValue }) => pValue)).map((isSignificant, i) => {
    if (isSignificant) return tests[i]!.isInFavour ? 'holds' : 'does not hold';
    return claims[i]!.some(({ ours }) => ours === null) ? 'not tested' : 'undecided';
  });
}
