import { groupBy } from '../../common/group.js';
import { CLAIMS, type ClaimPart } from '../../evaluation-2022/claims.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { holm } from '../core/holm.js';
import type { Estimate } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { repeats2022, SETUP_COLUMNS } from '../core/run-filters.js';
import { usualWorkerCount } from '../derived/configurations.js';
import { isBelowLimit } from '../derived/counted-runs.js';
import { evidenceByRun } from '../derived/evidence.js';
import { FAULT_WORKERS_2022, published, recomputedCurve } from '../derived/published.js';
import { STATISTIC_NAMES } from './beside-2022.js';
import { claimParts, type MeasuredPart } from './claim-parts.js';
import { originLabel } from './names.js';
import { pValue } from './ratio.js';
import { type ConfigurationSummary, measuredSummaries, ratioOf } from './summaries.js';

function publishedRatio({ selectors, measure }: ClaimPart): number {
  const all = published();
  const values = selectors.map(({ fault, role, severity, workers = FAULT_WORKERS_2022 }) => {
    const { value } = all.find(
      (one) =>
        one.fault === fault &&
        one.target_role === role &&
        one.measure === measure &&
        one.workers === workers &&
        (severity === undefined || one.severity === severity),
    )!;
    return value;
  });
  return (values.at(-1)! / values[0]!) ** (1 / (values.length - 1));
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

/** All ways to test the parts of the claims, each on one machine. Those within one session come first, and of these the larger. */
async function measuredParts(data: Queryable): Promise<MeasuredPart<ConfigurationSummary>[]> {
  const reachedLimit = ({ trials }: ConfigurationSummary) =>
    2 * trials.filter(isBelowLimit).length < trials.length;
  const reads = (await measuredSummaries(data))
    .filter((mean) => mean.kind === 'read' && repeats2022(mean) && reachedLimit(mean))
    .sort((a, b) => b.trials.length - a.trials.length);
  const comparable = groupBy(reads, (mean) => SETUP_COLUMNS.map((name) => mean[name]).join('\n'));
  const [main = []] = [...comparable.values()].sort((a, b) => b.length - a.length);
  const evidence = await evidenceByRun(data);
  const size = ({ configurations }: MeasuredPart<ConfigurationSummary>) =>
    Math.min(...configurations.map(({ trials }) => trials.length));
  const partsWithin = (keyOf: (mean: ConfigurationSummary) => string) =>
    [...groupBy(main, keyOf).values()]
      .flatMap((group) => claimParts(group, evidence, usualWorkerCount(main)))
      .sort((a, b) => size(b) - size(a));
  const parts = [
    ...partsWithin(({ machine, session }) => `${machine}\n${session}`),
    ...partsWithin(({ machine }) => machine),
  ];
  return parts.sort((a, b) => substitutesIn(a).length - substitutesIn(b).length);
}

/** The configurations whose severity is harder than in 2022. */
function substitutesIn({ part, configurations }: MeasuredPart<ConfigurationSummary>): ConfigurationSummary[] {
  return configurations.filter(({ severity }, i) => severity !== (part.selectors[i]?.severity ?? severity));
}

function testPart(measured: MeasuredPart<ConfigurationSummary> | undefined) {
  const untested = { ours: null, pValue: null, substitutes: [], origin: null };
  const [first, last] = [measured?.configurations[0], measured?.configurations.at(-1)];
  if (!measured || !first || !last) return untested;
  const { measure, bound, selectors } = measured.part;
  const baseline = first.fault === NO_FAULT && last.baseline ? { rows: last.baselineRows } : first;
  const ratio = ratioOf(last, baseline, STATISTIC_NAMES[measure]);
  if (!ratio) return untested;
  const steps = selectors.length - 1;
  const perStep = (total: number) => total ** (1 / steps);
  const { value, low, high, trials } = ratio;
  const ours: Estimate = {
    value: perStep(value),
    low: low && perStep(low),
    high: high && perStep(high),
    trials,
  };
  // a harder fault than that of 2022 may be the reason why the ratio is on this side of the bound
  const substitutes = substitutesIn(measured);
  const isWorseThanBound = ours.value < bound === (measure === 'reads_per_s');
  const isBiased = substitutes.includes(isWorseThanBound ? last : first);
  const p = pValue(ratio, bound ** steps);
  return {
    ours,
    pValue: p !== null && isBiased ? 1 : p,
    substitutes,
    origin: originLabel({ ...last, origin: last.keyOrigin }),
  };
}

/** Judges the claims of 2022 by the means and ratios of `performance_summary`. */
export async function claims(data: Queryable) {
  const measured = await measuredParts(data);
  const claimResults = CLAIMS.map(({ claim, parts }) => ({
    claim,
    parts: parts.map((part) => ({
      ...part,
      published: publishedRatio(part),
      recomputed: recomputedRatio(part),
      ...testPart(measured.find((candidate) => candidate.part === part)),
    })),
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
  ours: Estimate | null;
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
