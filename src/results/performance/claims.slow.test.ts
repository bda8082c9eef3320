import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openSynthetic, type Plan } from '../../../test/helpers/data/synthetic-dataset.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { claims, judgeClaims } from './claims.js';

/** A part that claims a ratio of at most 1. */
const part = (value: number, pValue: number) => ({
  ours: { value, low: null, high: null, trials: 5, method: 'within blocks' as const },
  ...{ pValue, direction: 'at most' as const, bound: 1 },
});
const shown = part(0.5, 0.001);
const denied = part(2, 0.001);
const open = part(0.9, 0.6);
const untested = { ...shown, ours: null, pValue: null };

test('a claim holds if all of its parts are shown, and does not hold if one is refuted', () => {
  assert.deepEqual(judgeClaims([[shown]]), ['holds']);
  assert.deepEqual(judgeClaims([[shown, shown]]), ['holds']);
  assert.deepEqual(judgeClaims([[{ ...denied, direction: 'at least' }]]), ['holds']);
  assert.deepEqual(judgeClaims([[denied]]), ['does not hold']);
  assert.deepEqual(judgeClaims([[shown, denied]]), ['does not hold']);
});

test('a claim is undecided if some of its parts are neither shown nor refuted', () => {
  assert.deepEqual(judgeClaims([[open]]), ['undecided']);
  assert.deepEqual(judgeClaims([[shown, open]]), ['undecided']);
  assert.deepEqual(judgeClaims([[{ ...open, pValue: null }]]), ['undecided'], 'one trial has no test');
});

test('a claim with an untested part is not tested, unless another part refutes it', () => {
  assert.deepEqual(judgeClaims([[untested]]), ['not tested']);
  assert.deepEqual(judgeClaims([[shown, untested]]), ['not tested']);
  assert.deepEqual(judgeClaims([[denied, untested]]), ['does not hold']);
});

test('more claims need more certainty for each', () => {
  const fair = part(0.9, 0.03);
  assert.deepEqual(judgeClaims([[fair]]), ['holds']);
  assert.deepEqual(judgeClaims([[fair], [fair]]), ['undecided', 'undecided']);
  assert.deepEqual(
    judgeClaims([[shown], [fair]]),
    ['holds', 'holds'],
    'Holm: the surest first, the rest by what is left',
  );
});

test('a claim that was tested counts, however large its p-value is', () => {
  const fair = part(0.9, 0.03);
  assert.deepEqual(judgeClaims([[fair], [part(0.9, 1)]]), ['undecided', 'undecided']);
  assert.deepEqual(judgeClaims([[fair], [shown, part(1.1, 0.6)]]), ['undecided', 'undecided']);
  assert.deepEqual(judgeClaims([[fair], [untested]]), ['holds', 'not tested']);
});

const isOfFollowerOrBaseline = ({ scenario, workers }: Plan) =>
  scenario.endsWith('follower') || (scenario === 'baseline' && workers === 9);

test('if the severity of 2022 was not confirmed, a harder one takes its place, and is named', async (context) => {
  const data = await openSynthetic(context, {
    operations: 20_000,
    keep: isOfFollowerOrBaseline,
    change: (plan) => {
      if (plan.scenario === 'slow-cpu-follower') return { ...plan, fault_confirmed: false };
      if (plan.scenario !== 'memory-follower') return plan;
      return { ...plan, scenario: 'met', fault: 'cpu-limit', severity: 0.02, severity_unit: 'cpus' };
    },
  });
  const judged = await claims(data);
  const part = (words: string) => judged.find(({ claim }) => claim.includes(words))!.parts[0]!;
  const cpu = part('follower is short of CPU');
  assert.deepEqual(
    cpu.substitutes.map(({ severity }) => severity),
    [0.02],
  );
  assert.ok(Math.abs(cpu.ours!.value - 0.97) < 0.01);
  assert.equal(part('follower has little memory').ours, null);
  assert.deepEqual(part('follower crashes').substitutes, []);
});

test('if two scenarios have the same fault, the one with more confirmed runs counts', async (context) => {
  const data = await openSynthetic(context, {
    operations: 20_000,
    keep: isOfFollowerOrBaseline,
    change: (plan) => {
      if (plan.scenario === 'crash-follower' && plan.trial === 1) return { ...plan, fault_confirmed: false };
      if (plan.scenario !== 'memory-follower') return plan;
      return {
        ...plan,
        scenario: 'met',
        fault: 'crash',
        severity: null,
        severity_unit: null,
        inject_at_s: 10,
      };
    },
  });
  const judged = await claims(data);
  const [crash] = judged.find(({ claim }) => claim.includes('follower crashes'))!.parts;
  assert.ok(Math.abs(crash!.ours!.value - 0.97) < 0.01, 'that of “met”, not 0.92');
});

test('a severity is not tested if only half of its runs were confirmed', async (context) => {
  const data = await openSynthetic(context, {
    operations: 20_000,
    keep: (plan) => isOfFollowerOrBaseline(plan) && plan.trial < 3,
    change: (plan) =>
      plan.scenario === 'crash-follower' && plan.trial === 1 ? { ...plan, fault_confirmed: false } : plan,
  });
  const judged = await claims(data);
  const crash = judged.find(({ claim }) => claim.includes('follower crashes'))!;
  assert.equal(crash.verdict, 'not tested');
  const memory = judged.find(({ claim }) => claim.includes('follower has little memory'))!;
  assert.notEqual(memory.verdict, 'not tested');
});

test('a severity that stands for two of 2022 is not compared with itself', async (context) => {
  const data = await openSynthetic(context, {
    operations: 20_000,
    keep: ({ fault, workers }) => fault === 'memory-limit' || (fault === 'none' && workers === 9),
    change: (plan) => (plan.fault === 'memory-limit' ? { ...plan, severity: 24 } : plan),
  });
  const { parts } = (await claims(data)).find(({ claim }) => claim.includes('100 MB'))!;
  const ours = Object.fromEntries(parts.map((one) => [one.words, one.ours]));
  assert.equal(ours['30 MB, compared with 50'], null);
  assert.ok(Object.values(ours).some((ratio) => ratio !== null));
});

test('the cost of a harder severity does not refute that a milder one costs nothing', async (context) => {
  const data = await openSynthetic(context, {
    operations: 20_000,
    keep: ({ scenario, severity, fault, workers }) =>
      (scenario === 'memory-leader' && severity === 30) || (fault === 'none' && workers === 9),
    change: (plan) => (plan.fault === 'memory-limit' ? { ...plan, severity: 24 } : plan),
  });
  const { parts, verdict } = (await claims(data)).find(({ claim }) => claim.includes('100 MB'))!;
  assert.ok(parts[0]!.ours!.high! < 0.95, '24 MB, in place of 100 MB, cost reads');
  assert.equal(verdict, 'not tested');
});

test('the cost of 8 CPU hogs, in place of 1, 2 and 3, does not show that each further one costs reads', async (context) => {
  const data = await openSynthetic(context, {
    operations: 20_000,
    keep: ({ fault, severity, workers }) =>
      (fault === 'cpu-contention' && severity === 3) || (fault === 'none' && workers === 9),
    change: (plan) => (plan.fault === 'cpu-contention' ? { ...plan, severity: 8 } : plan),
  });
  const { parts, verdict } = (await claims(data)).find(({ claim }) => claim.includes('each core'))!;
  assert.ok(parts[0]!.ours!.high! < 0.95, '8 CPU hogs cost reads');
  assert.equal(verdict, 'undecided');
});

test('that throughput falls with more workers is an artefact: the raw files of 2022 do not show it', async () => {
  const [falls, ...others] = await withDataset(packagePath('data/shipped/2022'), claims);
  assert.equal(falls!.verdict, 'an artefact');
  assert.equal(falls!.parts[1]!.recomputed?.toFixed(3), (10_211 / 10_147).toFixed(3));
  assert.ok(others.every(({ verdict }) => verdict !== 'an artefact'));
});
