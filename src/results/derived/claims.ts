import { CLAIMS, type Part, type Selector } from '../../vocabulary/claims-2022.js';
import { severityRank } from '../../vocabulary/faults.js';
import { slopeWeights } from '../core/block-fit.js';
import { holm } from '../core/holm.js';
import { type Ratio, sumOf } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { evidenceByRun } from '../runs/evidence.js';
import { type Configuration, configurationsOrNone, workersOfMost } from './configurations.js';
import { type EstimateRow, numberOf } from './estimates.js';
import { FAULT_WORKERS_2022, isPublishedAs, published } from './published.js';

/**
 * Finds the configurations that the claims of 2022 compare, ordered as in `Part.steps`. A part of a claim is left out if this dataset did
 * not measure it as in 2022.
 */
export async function claimed(data: Queryable) {
  const all = await configurationsOrNone(data);
  const usual = workersOfMost(all);
  const known = published();
  const evidence = await evidenceByRun(data);
  // In 2022, each CPU hog had its own control group. If the evidence names the node `host`, all CPU hogs shared one control group.
  // Together, they then had the CPU weight of a single hog.
  const hogsTogether = ({ trials }: Configuration) =>
    trials.some(({ run_id }) =>
      evidence.get(run_id)?.some(({ metric, node }) => metric === 'burner_cpu_time' && node === 'host'),
    );
  // If a fault was not confirmed at the severity of 2022, the next harder severity counts instead. Severities that 2022 measured, too, are
  // skipped. A harder fault costs at least as much, so that the effect is an upper bound.
  const find = ({ fault, role, severity, workers = usual }: Selector): Configuration | undefined => {
    const like = all.filter(
      (one) => one.fault === fault && one.target_role === role && one.workers === workers,
    );
    if (severity === undefined) return like[0];
    const rank = (one: Configuration) => severityRank(fault, one.severity);
    const harder = like.filter(
      (one) => rank(one) > severityRank(fault, severity) && !known.some((other) => isPublishedAs(one, other)),
    );
    return like.find((one) => one.severity === severity) ?? harder.sort((a, b) => rank(a) - rank(b))[0];
  };
  return CLAIMS.flatMap(({ claim, parts }) =>
    parts.flatMap((part) => {
      const steps = part.steps.flatMap((step) => find(step) ?? []).filter((one) => !hogsTogether(one));
      const isWhole = steps.length === part.steps.length;
      // if the same harder severity counts for both sides, there is nothing to compare
      return isWhole && steps[0] !== steps.at(-1) ? [{ claim: `${claim} ${part.words}`, part, steps }] : [];
    }),
  );
}

function publishedRatio({ steps, measure }: Part): number {
  const all = published();
  const weights = slopeWeights([...steps.keys()]);
  const logs = steps.map(({ fault, role, severity, workers = FAULT_WORKERS_2022 }, i) => {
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

export async function claims(data: Queryable) {
  const measuredParts = await claimed(data);
  const rows = await data.query<EstimateRow>('SELECT * FROM estimates WHERE claim IS NOT NULL');
  const judged = CLAIMS.map(({ claim, parts }) => ({
    claim,
    parts: parts.map((part) => {
      const { words, is, bound, steps } = part;
      const row = rows.find((one) => one.claim === `${claim} ${words}`);
      const configurations = (row && measuredParts.find((one) => one.part === part)?.steps) ?? [];
      const harder = configurations.filter(
        ({ severity }, i) => severity !== (steps[i]!.severity ?? severity),
      );
      const ours = row ? numberOf(row) : null;
      // The test proves nothing if a harder severity may be what moved the ratio to its side of the bound. A harder fault lowers the
      // throughput and raises the latency. In the denominator, whose weight is negative, it has the opposite effect on the ratio.
      const weights = slopeWeights([...steps.keys()]);
      const faultSign = part.measure === 'reads_per_s' ? -1 : 1;
      const isBiased = (one: Configuration) =>
        ours !== null && faultSign * weights[configurations.indexOf(one)]! * (ours.value - bound) > 0;
      const chance = row?.chance == null ? null : harder.some(isBiased) ? 1 : row.chance;
      return { words, is, bound, published: publishedRatio(part), ours, chance, harder };
    }),
  }));
  const found = verdicts(judged.map(({ parts }) => parts));
  return judged.map((one, i) => ({ ...one, verdict: found[i]! }));
}

/** `not tested`: a part of the claim has no runs like those of 2022, or too few of these runs confirmed the fault. */
type Verdict = 'holds' | 'does not hold' | 'undecided' | 'not tested';

interface Tested extends Pick<Part, 'is' | 'bound'> {
  /** Our ratio; null if the part was not tested. */
  ours: Ratio | null;
  /** The p-value of our ratio against the bound. Null if there are too few trials. */
  chance: number | null;
}

/**
 * Judges each claim. A claim holds if the data show that all of its parts are true. It does not hold if they show that one part is false.
 * The chance of any wrong verdict is at most 5 %. To ensure this, Bonferroni's correction applies to the parts of a claim, and Holm's to
 * the claims.
 */
export function verdicts(claims: readonly (readonly Tested[])[]): Verdict[] {
  const answers = claims.map((parts): { p: number; verdict: Verdict; otherwise: Verdict } => {
    const tests = parts.map(({ ours, chance, is, bound }) => {
      const asClaimed = ours && (is === 'at most' ? ours.value <= bound : ours.value >= bound);
      return asClaimed ? { shown: chance ?? 1, refuted: 1 } : { shown: 1, refuted: chance ?? 1 };
    });
    const shown = Math.max(...tests.map((one) => one.shown));
    const refuted = Math.min(...tests.map((one) => one.refuted)) * parts.length;
    return {
      p: Math.min(shown, refuted),
      verdict: shown < refuted ? 'holds' : 'does not hold',
      otherwise: parts.some(({ ours }) => ours === null) ? 'not tested' : 'undecided',
    };
  });
  const pValues = answers.map(({ p }) => p);
  const decided = holm(pValues, claims.filter((parts) => parts.some(({ chance }) => chance !== null)).length);
  return answers.map(({ verdict, otherwise }, i) => (decided[i] ? verdict : otherwise));
}
