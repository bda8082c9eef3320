// A seeded request log, probe or time series of a system whose service is known at each moment.

import { createRandom } from '../../../src/common/random.js';
import { pick } from './made-up-trials.js';

/** What the system does at a time. By default, it serves everything at once. */
export interface Service {
  /** How many of the usual requests come, or are sent by a client that waits. */
  pace?: number;
  /** No response comes until this time. */
  stalledUntil?: number;
  failed?: number;
  dropped?: number;
  slower?: number;
}

export interface Shape {
  form: 'open log' | 'closed log' | 'probe' | 'series';
  perS: number;
  isRandom: boolean;
  stepS: number;
  /** All times of a script are in this unit, which is long enough for the shape to show them. */
  unitS: number;
  seed: number;
}

export const [FAULT_AT, DURATION] = [24, 70];
const FORMS = ['open log', 'closed log', 'probe', 'series', 'series'] as const;

/** @param needsCounts whether a harm only shows in how many requests come, which takes more of them */
export function randomShape(seed: number, needsCounts: boolean): Shape {
  const random = createRandom(seed + 1);
  const form = pick(random, FORMS);
  const perS = pick(random, form === 'probe' ? [2, 2.5, 4, 20] : [2, 5, 20, 200, 2000]);
  const isRandom = form !== 'probe' && form !== 'closed log' && random() < 0.6;
  const stepS = form === 'series' ? pick(random, perS > 200 ? [0.1, 1] : [0.1, 0.5, 1, 2, 10]) : 1;
  const unitS = Math.max(1, stepS, isRandom || needsCounts ? Math.ceil(30 / perS) : 0);
  return { form, perS, isRandom, stepS, unitS, seed };
}

interface Request {
  dueS: number;
  latencyS: number;
  outcome: 'ok' | 'error' | 'dropped';
}

function outcomeOf({ failed = 0, dropped = 0 }: Service, chance: number): Request['outcome'] {
  if (chance < dropped) return 'dropped';
  return chance < failed ? 'error' : 'ok';
}

function requestsOf(shape: Shape, serviceAt: (time: number) => Service): Request[] {
  const { form, perS, isRandom, unitS, seed } = shape;
  const random = createRandom(seed + 2);
  const requests: Request[] = [];
  for (let dueS = 0.01; dueS < DURATION * unitS;) {
    const service = serviceAt(dueS / unitS);
    const { pace = 1, stalledUntil = Infinity, slower = 1 } = service;
    const waitS = stalledUntil === Infinity ? 0 : stalledUntil * unitS - dueS;
    const latencyS = waitS + (slower * (0.9 + 0.2 * random())) / Math.max(250, 2 * perS);
    if (pace > 0) requests.push({ dueS, latencyS, outcome: outcomeOf(service, random()) });
    const spacing = isRandom ? -Math.log(1 - random()) : 0.98 + 0.04 * random();
    dueS += spacing / (perS * (pace || 1)) + (form === 'open log' ? 0 : waitS);
  }
  return requests;
}

export function fileOf(shape: Shape, serviceAt: (time: number) => Service): Record<string, string> {
  const requests = requestsOf(shape, serviceAt);
  if (shape.form === 'series') return { 'series.csv': seriesOf(requests, shape) };
  if (shape.form === 'probe') {
    const lines = requests.map(
      ({ dueS, outcome }) => `${(1.71e9 + dueS).toFixed(3)} ${outcome === 'ok' ? 200 : 503}\n`,
    );
    return { 'probe.log': lines.join('') };
  }
  const rows = requests.map(({ dueS, latencyS, outcome }) =>
    outcome === 'dropped'
      ? `${dueS.toFixed(6)},,dropped,\n`
      : `${dueS.toFixed(6)},${(1000 * latencyS).toFixed(3)},${outcome},write\n`,
  );
  return {
    'log.csv': `${shape.form === 'open log' ? 'due_s' : 'sent_s'},latency_ms,outcome,kind\n${rows.join('')}`,
  };
}

function seriesOf(requests: readonly Request[], { stepS, unitS }: Shape): string {
  const steps = Array.from({ length: Math.round((DURATION * unitS) / stepS) }, () => ({
    ok: 0,
    error: 0,
    dropped: 0,
  }));
  for (const { dueS, latencyS, outcome } of requests) {
    const step = steps[Math.floor((dueS + latencyS) / stepS)];
    if (step) step[outcome]++;
  }
  const rows = steps.map(({ ok, error }, i) => `${(i * stepS).toFixed(1)},${ok / stepS},${error / stepS}\n`);
  return `time_s,throughput_per_s,failed_per_s\n${rows.join('')}`;
}
