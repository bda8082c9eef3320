import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { RunRequests } from '../core/digest.js';
import { DISRUPTION } from './disruption.js';
import { NODE_RETURN } from './node-return.js';
import { chanceOf } from './steady.js';

/** Requests that are due in this time fail: all, or `count` of them at even distances. With `takesS`, they succeed after so long. */
interface Trouble {
  from: number;
  to: number;
  count?: number;
  only?: 'read' | 'write';
  takesS?: number;
}

interface Options {
  perS?: number;
  endS?: number;
  faultS?: number | null;
  workload?: string;
  liftS?: number;
}

/** An open loop in which reads and writes take turns, and usually take 2 ms. */
function runOf(
  troubles: Trouble[],
  { perS = 100, endS = 32, faultS = 10, workload = 'registers', liftS }: Options = {},
) {
  const requests = Array.from({ length: perS * endS }, (_, i) => ({
    ...{ dueS: i / perS, kind: i % 2 ? 'write' : 'read' },
    ...{ outcome: 0, takesS: 0.002 },
  }));
  for (const { from, to, count, only, takesS } of troubles) {
    const due = requests.filter(({ dueS, kind }) => dueS >= from && dueS < to && (only ?? kind) === kind);
    const length = count ?? due.length;
    for (let i = 0; i < length; i++)
      Object.assign(
        due[Math.floor(((i + 0.5) * due.length) / length)]!,
        takesS ? { takesS } : { outcome: 1 },
      );
  }
  const kinds = ['read', 'write'].map((kind) => {
    const own = requests.filter((one) => one.kind === kind);
    const due = Float64Array.from(own, ({ dueS }) => Math.round(dueS * 1e9));
    return {
      ...{ kind, length: own.length, due, sent: due, causes: [{ reason: null, error_class: null }] },
      done: Float64Array.from(own, ({ dueS, takesS }) => Math.round((dueS + takesS) * 1e9)),
      outcome: Uint8Array.from(own, ({ outcome }) => outcome),
      ...{
        cause: new Uint16Array(own.length),
        client: new Int32Array(own.length),
        attempts: new Int32Array(own.length),
      },
    };
  });
  return {
    ...{
      workload,
      arrivals: 'open',
      start_ns: 0n,
      endNs: endS * 1e9,
      liftNs: liftS ? liftS * 1e9 : null,
      lateAfterNs: 1e9,
    },
    ...{ faultNs: faultS && faultS * 1e9, kinds, scratch: new Float64Array(requests.length) },
  } as unknown as RunRequests;
}

type Row = Record<string, number | string | null>;
const resultOf = (troubles: Trouble[], options?: Options) =>
  DISRUPTION.rowsOf(runOf(troubles, options), [{ workers: null }])[0] as Row;

const OUTAGE = { from: 10, to: 12 };
const before = (count: number, only?: Trouble['only']) => ({ from: 0, to: 10, count, only });
const after = (count: number, only?: Trouble['only'], to = 32) => ({ from: 12, to, count, only });

test('the chance of a rise is the tail of the binomial distribution', () => {
  // of 4 late requests, 3 or 4 fall into a quarter of all: 4 × 3 + 1 of 256 ways
  const chance = chanceOf({ offered: 100, late: 3 }, { offered: 300, late: 1 });
  assert.ok(Math.abs(chance - 13 / 256) < 1e-6, String(chance));
});

// with 1,000 requests before and 2,000 after, k errors all come after with the chance (2/3)^k: 0.026, 0.017, 0.00102 and 0.0007 below
test.for<[string, Trouble[], string, Options?]>([
  ['no error', [], 'back'],
  ['9 errors', [after(9)], 'back'],
  ['10 errors', [after(10)], 'unclear'],
  ['17 errors', [after(17)], 'unclear'],
  ['18 errors', [after(18)], 'worse'],
  ['0.17 % of many requests', [after(35)], 'back', { perS: 1000 }],
  ['0.22 % of many requests', [after(45)], 'worse', { perS: 1000 }],
  ['3.1 % after 2 %', [before(201), after(621)], 'back', { perS: 1000 }],
  ['3.4 % after 2 %', [before(201), after(681)], 'worse', { perS: 1000 }],
  ['errors that move from the reads to the writes', [before(20, 'read'), after(40, 'write')], 'worse'],
  ['2 errors in 100 requests', [after(2)], 'back', { perS: 5 }],
  ['3 errors in 200 requests', [after(3)], 'unclear', { perS: 10 }],
  ['6 errors in 400 requests', [after(3, 'read', 52), after(3, 'write', 52)], 'back', { perS: 10, endS: 52 }],
  [
    '7 errors in 400 requests',
    [after(3, 'read', 52), after(4, 'write', 52)],
    'unclear',
    { perS: 10, endS: 52 },
  ],
  [
    '4 errors in 200 writes, and none in the reads',
    [after(4, 'write', 52)],
    'unclear',
    { perS: 10, endS: 52 },
  ],
  [
    '5 % after 3 %',
    [before(6, 'read'), before(6, 'write'), after(20, 'read'), after(20, 'write')],
    'back',
    { perS: 40 },
  ],
  [
    '5 % after 2.5 %',
    [before(5, 'read'), before(5, 'write'), after(20, 'read'), after(20, 'write')],
    'unclear',
    { perS: 40 },
  ],
  [
    '6 % after 5 %',
    [before(10, 'read'), before(10, 'write'), after(24, 'read'), after(24, 'write')],
    'unclear',
    { perS: 40 },
  ],
  ['6 % after 5 % of many requests', [before(101), after(241)], 'back', { perS: 200 }],
  ['errors that end', [{ from: 12, to: 22, count: 31 }], 'back'],
  ['errors that end 5 s before the load', [{ from: 12, to: 27, count: 61 }], 'back'],
  ['errors that end 3 s before the load', [{ from: 12, to: 29, count: 69 }], 'worse'],
  ['errors that begin late', [{ from: 66, to: 72, count: 19 }], 'worse', { endS: 72 }],
  ['errors after a burst in the baseline', [{ from: 4.9, to: 5.1 }, after(41)], 'worse'],
  ['errors after others that were over', [{ from: 0, to: 4, count: 61 }, after(61)], 'worse'],
  ['errors that began in the baseline', [{ from: 6, to: 10, count: 17 }, after(81)], 'back'],
])('after the outage: %s', ([, troubles, ending, options]) => {
  assert.equal(resultOf([OUTAGE, ...troubles], options)['ending'], ending);
});

test.for<[string, Trouble[], string, Options?]>([
  ['an outage that leaves 5 s', [{ from: 10, to: 27.2 }], 'back'],
  ['an outage that leaves 4.5 s', [{ from: 10, to: 27.5 }], 'too short'],
  ['a queue that has no late request in the last 5 s', [{ from: 10, to: 27, takesS: 1.5 }], 'back'],
  ['an outage that goes on', [{ from: 10, to: 32 }], 'worse'],
  ['an outage of the writes that goes on', [{ from: 10, to: 32, only: 'write' }], 'worse'],
  ['a relapse of 5 s at the end', [OUTAGE, { from: 27, to: 32 }], 'worse'],
  ['a relapse of 2 s at the end', [OUTAGE, { from: 30, to: 32 }], 'too short'],
  ['two failed probes at the end', [{ from: 31, to: 32 }], 'too short', { perS: 2 }],
  ['one failed probe at the end', [{ from: 31.5, to: 32 }], 'back', { perS: 2 }],
  ['a hiccup of 2.9 s', [OUTAGE, { from: 27, to: 29.9 }], 'back'],
  ['a relapse of 3.2 s', [OUTAGE, { from: 27, to: 30.2 }], 'too short'],
  [
    'a hiccup after 11 quiet seconds',
    [
      { from: 10, to: 18 },
      { from: 29, to: 30 },
    ],
    'back',
  ],
  [
    'a relapse after 9 quiet seconds',
    [
      { from: 10, to: 20 },
      { from: 29, to: 30 },
    ],
    'too short',
  ],
  [
    'a blip of 0.3 s after 7 quiet seconds',
    [
      { from: 10, to: 22 },
      { from: 29, to: 29.3 },
    ],
    'back',
  ],
  [
    'a blip of 0.4 s after 7 quiet seconds',
    [
      { from: 10, to: 22 },
      { from: 29, to: 29.4 },
    ],
    'too short',
  ],
  ['a stall that only the lift ends', [{ from: 31, to: 32, takesS: 1.3 }], 'too short', { liftS: 32.1 }],
  ['a hiccup long after the lift', [{ from: 31, to: 32, takesS: 1.3 }], 'back', { liftS: 15 }],
  ['a hiccup long before the lift', [{ from: 28, to: 29 }], 'back', { liftS: 32.1 }],
  ['three failures at the fault', [{ from: 10, to: 10.15 }], 'back', { perS: 20, endS: 16 }],
  [
    'stalls of 0.1 s every 2 s, also before the fault',
    Array.from({ length: 16 }, (_, i) => ({ from: 2 * i, to: 2 * i + 0.1 })),
    'back',
  ],
  [
    '1 % of errors after 2 % in a baseline of 50 requests',
    [
      { from: 0, to: 1, count: 1, only: 'read' },
      { from: 4, to: 32, count: 7, only: 'read' },
    ],
    'back',
    { faultS: 1, perS: 50 },
  ],
  ['two slow last seconds', [OUTAGE, { from: 30, to: 32, takesS: 1.3 }], 'too short'],
  ['a hiccup that the lift begins', [{ from: 28, to: 29 }], 'too short', { liftS: 27.5 }],
  ['a hiccup without an outage', [{ from: 29, to: 30 }], 'back'],
  ['an outage that begins 9 s after the fault', [{ from: 19, to: 20 }], 'too short', { endS: 22 }],
  [
    'a hiccup, and then a stray error',
    [OUTAGE, { from: 27, to: 28 }, { from: 31, to: 31.1 }],
    'back',
    { perS: 10 },
  ],
  ['a shallow hiccup', [OUTAGE, { from: 29, to: 30, count: 31 }], 'back'],
  ['a slow last second', [OUTAGE, { from: 31, to: 32, takesS: 1.3 }], 'back'],
  ['a last second that takes 10 s', [OUTAGE, { from: 31, to: 32, takesS: 10 }], 'too short'],
  [
    'a slow last second with a failure',
    [OUTAGE, { from: 31, to: 32, takesS: 1.3 }, { from: 31, to: 32, count: 1 }],
    'too short',
  ],
  ['a hiccup among lasting errors', [OUTAGE, after(41), { from: 29, to: 30 }], 'worse'],
  ['4 % of errors without a fault', [{ from: 0, to: 32, count: 129 }], 'back', { faultS: null }],
  ['8 % of errors without a fault', [{ from: 0, to: 32, count: 257 }], 'worse', { faultS: null }],
  ['a tool whose file ends with the fault', [], 'too short', { workload: 'own', faultS: 31.5 }],
  ['a tool whose file goes on for 1 s', [], 'back', { workload: 'own', faultS: 31 }],
  ['the client, with a fault at its end', [], 'back', { faultS: 31.5 }],
])('%s', ([, troubles, ending, options]) => {
  assert.equal(resultOf(troubles, options)['ending'], ending);
});

function assertNear(actual: unknown, expected: number, error: number): void {
  assert.ok(Math.abs(Number(actual) - expected) <= error, `expected ${expected}, received ${actual}`);
}

test('errors that last count for the disruption, although no second is bad', () => {
  const result = resultOf([OUTAGE, after(601)], { perS: 1000 });
  assertNear(result['disruption_s'], 22, 0.1);
  assert.deepEqual(
    [result['share_before'], result['share_after'], result['recovered']],
    [0, 601 / 20_000, false],
  );
});

test('errors that begin late only count from then on, beside the outage', () => {
  const result = resultOf([OUTAGE, { from: 22, to: 32, count: 301 }], { perS: 1000 });
  assertNear(result['disruption_s'], 12, 0.1);
  assertNear(result['requests_hit'], (2 + 0.3) / 12, 0.01);
});

test('errors that the short baseline did not show, and that go on, are no disruption', () => {
  const result = resultOf([{ from: 10, to: 50, count: 7 }], { perS: 20, endS: 50 });
  assert.deepEqual([result['ending'], result['disruption_s']], ['back', 0]);
});

test('a few errors that only follow the fault are its disruption', () => {
  assert.ok(Number(resultOf([{ from: 10, to: 16, count: 5 }], { perS: 20, endS: 50 })['disruption_s']) > 4);
});

test('a hiccup counts for the disruption, and not for the share after the outage', () => {
  const result = resultOf([OUTAGE, { from: 29, to: 30 }]);
  assertNear(result['disruption_s'], 3, 0.05);
  assert.equal(result['share_after'], 0);
});

test('latency is of the requests in time, and one slow second does not move it', () => {
  const latencies = (to: number) => {
    const result = resultOf([OUTAGE, { from: 12, to, takesS: 0.8 }, after(3)]);
    return [result['latency_before_ms'], result['latency_after_ms']];
  };
  assert.deepEqual(
    [latencies(13), latencies(32)],
    [
      [2, 2],
      [2, 800],
    ],
  );
});

test('the fault and the return of its node each have their own disruption, ending and gap', () => {
  const partsOf = (troubles: Trouble[]) => {
    const [run, input] = [runOf(troubles, { endS: 50 }), { workers: null, return_at_s: 30 }];
    const row = { ...DISRUPTION.rowsOf(run, [input])[0], ...NODE_RETURN.rowsOf(run, [input])[0] } as Row;
    const [fault, gap, back] = ['disruption_s', 'fault_gap_s', 'return_disruption_s'].map((name) =>
      Math.round(Number(row[name])),
    );
    return [fault, gap, row['ending'], back, row['return_ending']];
  };
  assert.deepEqual(partsOf([OUTAGE]), [2, 2, 'back', 0, 'back']);
  assert.deepEqual(partsOf([OUTAGE, { from: 30, to: 38 }]), [2, 2, 'back', 8, 'back']);
  assert.deepEqual(partsOf([{ from: 10, to: 33 }]), [20, 20, 'worse', 3, 'back']);
  assert.deepEqual(
    partsOf([
      { from: 10, to: 33 },
      { from: 33, to: 50, count: 51 },
    ]),
    [20, 20, 'worse', 20, 'worse'],
  );
});
