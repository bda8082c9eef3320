// Compares made-up studies as `compare` does, without a dataset.

import { createRandom } from '../../../src/common/random.js';
import { formatConclusion } from '../../../src/workflows/compare/conclusion.js';
import { compareEffects } from '../../../src/workflows/compare/effects.js';
import { judgeFailures } from '../../../src/workflows/compare/failures.js';
import { judge } from '../../../src/workflows/compare/judge.js';
import type { Point } from '../../../src/workflows/compare/measures.js';
import { DAMAGES, drawTrials, type MadeUpTrial, pick } from './made-up-trials.js';

export const FORMS = ['totals', 'log', 'series'] as const;
export type Form = (typeof FORMS)[number];

const CONDITIONS = ['healthy', 'limit', 'crash'] as const;
/** A limit halves the throughput, and a crash causes an outage. */
export type MadeUpStudy = Record<(typeof CONDITIONS)[number], readonly MadeUpTrial[]>;

export interface Design {
  form: Form;
  isPaired?: boolean;
  isOneMachine?: boolean;
}

const RUN_S = 200;

export function drawStudy(random: () => number, trials: number, noise: number): MadeUpStudy {
  const draw = (perS: number) => drawTrials(random, trials, perS, noise);
  return { healthy: draw(1000), limit: draw(500), crash: draw(1000) };
}

function gapOf({ recovers, lacksRow }: MadeUpTrial, outageS: number): Partial<Point> {
  const isCut = outageS > 0 && !recovers;
  const censored = isCut || lacksRow ? (['longest_gap_s'] as const) : [];
  const gapS = Math.round(outageS);
  return {
    longest_gap_s: gapS,
    step_s: 1,
    censored,
    possible_gap_s: lacksRow && !isCut ? gapS + 1 : undefined,
  };
}

function valuesOf(trial: MadeUpTrial, form: Form, hasOutage: boolean): Partial<Point> {
  if (trial.crashes) return { failure: 'system' };
  const outageS = trial.recovers ? Math.min(trial.outageS, RUN_S) : RUN_S;
  if (form === 'series') return { served: trial.perS, ...gapOf(trial, hasOutage ? outageS : 0) };
  const latencyMs = trial.perS > 0 ? trial.latencyMs : null;
  const speed = { served: trial.perS, mean_ms: latencyMs };
  if (form === 'totals') return speed;
  if (!hasOutage) return { ...speed, p99_ms: latencyMs && 3 * latencyMs, lost_writes: trial.lostWrites };
  const censored = trial.recovers ? [] : (['disruption_s', 'back_s'] as const);
  return { disruption_s: outageS, back_s: outageS + 1, lost_writes: trial.lostWrites, censored };
}

function pointsOf(side: Point['side'], study: MadeUpStudy, { form, isPaired }: Design) {
  const runsOf = (condition: keyof MadeUpStudy) =>
    study[condition].map((trial, i) => ({
      side,
      condition,
      kind: 'write',
      run_id: `${condition}-${i}`,
      block: isPaired ? `${i}` : side + i,
      ...valuesOf(trial, form, condition === 'crash'),
    }));
  const baselines = runsOf('healthy').map((run) => ({ ...run, condition: 'limit', isBaseline: true }));
  return [...CONDITIONS.flatMap(runsOf), ...baselines] as (Point & { run_id: string })[];
}

export function compareStudies(a: MadeUpStudy, b: MadeUpStudy, design: Design) {
  return comparePoints([...pointsOf('A', a, design), ...pointsOf('B', b, design)], design);
}

export function comparePoints(points: readonly (Point & { run_id: string })[], design: Design) {
  const [judgements, failures] = [judge(points, 0.1), judgeFailures(points)];
  const conclusion = formatConclusion(compareEffects(judgements, 0.1), {
    judgements,
    failures,
    baselines: [],
    margin: 0.1,
    unmeasured: { effects: 0, outages: 0 },
    isOneMachine: design.isOneMachine ?? false,
    hasCheckedWrites: design.form === 'log',
  });
  const worse = [...judgements, ...failures.map((row) => ({ ...row, question: 'failures' }))]
    .filter(({ verdict }) => verdict === 'worse')
    .map(({ question }) => question);
  return { judgements, failures, conclusion, worse, replicates: /replicate/.test(conclusion.join()) };
}

/**
 * Draws two studies, makes one measure of B somewhat worse, and then damages one trial of B after another. Returns how many
 * damages met a failing comparison, and one that did not replicate.
 * @throws if a damage improves the verdict
 */
export function damageRepeatedly(seed: number, form: Form): Record<'failing' | 'doubtful', number> {
  const random = createRandom(seed);
  const [trials, noise] = [pick(random, [2, 3, 5, 7]), pick(random, [0.01, 0.05, 0.2])];
  const design = { form, isPaired: random() < 0.5, isOneMachine: random() < 0.5 };
  const a = drawStudy(random, trials, noise);
  if (random() < 0.3)
    a.crash = a.crash.map((trial, i) => (i ? trial : pick(random, Object.values(DAMAGES))(trial, 9)));
  const b = drawStudy(random, trials, noise);
  const handicap = pick(random, [DAMAGES.slower, DAMAGES['higher latency'], DAMAGES['longer outage']]);
  const size = pick(random, [1, 1.2, 1.5, 3]);
  for (const name of ['limit', 'crash'] as const) b[name] = b[name].map((trial) => handicap(trial, size));

  const met = { failing: 0, doubtful: 0 };
  let before = compareStudies(a, b, design);
  for (let step = 0; step < 6; step++) {
    const [name, damage] = pick(random, Object.entries(DAMAGES));
    const [condition, factor] = [pick(random, CONDITIONS), pick(random, [1.1, 1.5, 10, 1000])];
    const target = Math.floor(random() * trials);
    // a failed run has no results, so its losses would be unknown
    if (name === 'crashes' && b[condition][target]?.lostWrites) continue;
    b[condition] = b[condition].map((trial, i) => (i === target ? damage(trial, factor) : trial));
    const after = compareStudies(a, b, design);
    // with a worse baseline, a fault really costs less
    const mustFail = before.worse.length > 0 && !(condition === 'healthy' && before.worse.includes('cost'));
    // a slightly worse trial may be closer to the others, and so narrow an interval
    const mustDoubt = !before.replicates && (factor > 2 || damage.length === 1 || name === 'loses writes');
    if ((mustFail && after.worse.length === 0) || (mustDoubt && after.replicates))
      throw new Error(`seed ${seed}, step ${step}: “${name}” in ${condition} improves the verdict`);
    met.failing += Number(mustFail);
    met.doubtful += Number(mustDoubt);
    before = after;
  }
  return met;
}

/** The fraction of pairs of equal studies in which B is called worse. `mishap` hits the trials of both sides alike. */
export function falseAlarmRate(
  pairs: number,
  design: Design & { trials: number; noise: number; mishap?: keyof typeof DAMAGES; chance?: number },
): number {
  const { trials, noise, mishap = 'slower', chance = 0 } = design;
  const random = createRandom(1);
  const draw = () => {
    const study = drawStudy(random, trials, noise);
    for (const name of CONDITIONS)
      study[name] = study[name].map((trial) => (random() < chance ? DAMAGES[mishap](trial, 10) : trial));
    return study;
  };
  const results = Array.from({ length: pairs }, () => compareStudies(draw(), draw(), design));
  return results.filter(({ worse }) => worse.length > 0).length / pairs;
}
