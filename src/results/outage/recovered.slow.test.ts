import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { RunRequests } from '../core/digest.js';
import { NODE_RETURN } from './node-return.js';
import { OUTAGE } from './outage.js';

/** Requests that are due in this time fail: all, or `count` of them at even distances. With `takesS`, they succeed after so long. With `isSilent`, they have no rows. */
interface Trouble {
  from: number;
  to: number;
  count?: number;
  only?: 'read' | 'write';
  takesS?: number;
  isSilent?: boolean;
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
    dueS: i / perS,
    kind: i % 2 ? 'write' : 'read',
    outcome: 0,
    takesS: 0.002,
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
    const hasRow = (s: number) => !troubles.some(({ from, to, isSilent }) => isSilent && s >= from && s < to);
    const own = requests.filter((one) => one.kind === kind && hasRow(one.dueS));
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
  OUTAGE.rowsOf(runOf(troubles, options), [{ workers: null }])[0] as Row;

const DOWN = { from: 10, to: 12 };
const before = (count: number, only?: Trouble['only']) => ({ from: 0, to: 10, count, only });
const after = (count: number, only?: Trouble['only'], to = 32) => ({ from: 12, to, count, only });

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
  // the rise is 0.8 ± 2.09 points, and then 1.0 ± 2.10
  [
    '8.8 % after 8 %',
    [before(40, 'read'), before(40, 'write'), after(88, 'read'), after(88, 'write')],
    'back',
  ],
  [
    '9 % after 8 %',
    [before(40, 'read'), before(40, 'write'), after(90, 'read'), after(90, 'write')],
    'unclear',
  ],
  ['errors that end', [{ from: 12, to: 22, count: 31 }], 'back'],
  ['errors that end 5 s before the load', [{ from: 12, to: 27, count: 61 }], 'back'],
  ['errors that end 3 s before the load', [{ from: 12, to: 29, count: 69 }], 'worse'],
  ['errors that begin late', [{ from: 66, to: 72, count: 19 }], 'worse', { endS: 72 }],
  ['errors after a burst in the baseline', [{ from: 4.9, to: 5.1 }, after(41)], 'worse'],
  ['errors after others that were over', [{ from: 0, to: 4, count: 61 }, after(61)], 'worse'],
  ['errors that began in the baseline', [{ from: 6, to: 10, count: 17 }, after(81)], 'back'],
])('after the outage: %s', ([, troubles, ending, options]) => {
  assert.equal(resultOf([DOWN, ...troubles], options)['ending'], ending);
});

test.for<[string, Trouble[], string, Options?]>([
  ['an outage that leaves 5 s', [{ from: 10, to: 27.2 }], 'back'],
  ['an outage that leaves 4.5 s', [{ from: 10, to: 27.5 }], 'too short'],
  ['a queue that has no late request in the last 5 s', [{ from: 10, to: 27, takesS: 1.5 }], 'back'],
  ['an outage that goes on', [{ from: 10, to: 32 }], 'worse'],
  ['an outage of the writes that goes on', [{ from: 10, to: 32, only: 'write' }], 'worse'],
  ['a relapse of 5 s at the end', [DOWN, { from: 27, to: 32 }], 'worse'],
  ['a relapse of 2 s at the end', [DOWN, { from: 30, to: 32 }], 'too short'],
  ['two failed probes at the end', [{ from: 31, to: 32 }], 'too short', { perS: 2 }],
  ['one failed probe at the end', [{ from: 31.5, to: 32 }], 'back', { perS: 2 }],
  ['a hiccup of 2.9 s', [DOWN, { from: 27, to: 29.9 }], 'back'],
  ['a relapse of 3.2 s', [DOWN, { from: 27, to: 30.2 }], 'too short'],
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
  [
    '1.5 % of errors of both kinds after 2 % in a baseline of 50 requests',
    [
      { from: 0, to: 1, count: 1, only: 'read' },
      { from: 4, to: 32, count: 12, only: 'read' },
      { from: 4.5, to: 32, count: 11, only: 'write' },
    ],
    'back',
    { faultS: 1, perS: 50 },
  ],
  ['two slow last seconds', [DOWN, { from: 30, to: 32, takesS: 1.3 }], 'too short'],
  ['a hiccup that the lift begins', [{ from: 28, to: 29 }], 'too short', { liftS: 27.5 }],
  ['a hiccup without an outage', [{ from: 29, to: 30 }], 'back'],
  ['an outage that begins 9 s after the fault', [{ from: 19, to: 20 }], 'too short', { endS: 22 }],
  [
    'a hiccup, and then a stray error',
    [DOWN, { from: 27, to: 28 }, { from: 31, to: 31.1 }],
    'back',
    { perS: 10 },
  ],
  ['a shallow hiccup', [DOWN, { from: 29, to: 30, count: 31 }], 'back'],
  ['a slow last second', [DOWN, { from: 31, to: 32, takesS: 1.3 }], 'back'],
  [
    'stray errors, and then a slow last second',
    [DOWN, { from: 29, to: 30, count: 3, only: 'write' }, { from: 31, to: 32, takesS: 1.3 }],
    'back',
    { perS: 50 },
  ],
  [
    'a third that fails, and then a slow last second',
    [DOWN, { from: 29, to: 31, count: 33 }, { from: 31, to: 32, takesS: 1.3 }],
    'too short',
    { perS: 50 },
  ],
  ['a last second that takes 10 s', [DOWN, { from: 31, to: 32, takesS: 10 }], 'too short'],
  [
    'a slow last second with a failure',
    [DOWN, { from: 31, to: 32, takesS: 1.3 }, { from: 31, to: 32, count: 1 }],
    'too short',
  ],
  ['a hiccup among lasting errors', [DOWN, after(41), { from: 29, to: 30 }], 'worse'],
  ['4 % of errors without a fault', [{ from: 0, to: 32, count: 129 }], 'back', { faultS: null }],
  ['8 % of errors without a fault', [{ from: 0, to: 32, count: 257 }], 'worse', { faultS: null }],
  ['a tool whose file ends with the fault', [], 'too short', { workload: 'own', faultS: 31.5 }],
  ['a tool whose file goes on for 1 s', [], 'back', { workload: 'own', faultS: 31 }],
  ['the client, with a fault at its end', [], 'back', { faultS: 31.5 }],
])('%s', ([, troubles, ending, options]) => {
  assert.equal(resultOf(troubles, options)['ending'], ending);
});

const down = (from: number, to: number, only?: Trouble['only']) => ({ from, to, only });
const silence = (from: number, to: number) => ({ from, to, isSilent: true });
const slow = (from: number, to: number, takesS = 1.3) => ({ from, to, takesS });

test.for<[string, Trouble[], string, Options?]>([
  ['a silence of under 3 s', [silence(28.1, 31)], 'back'],
  ['a silence of 3 s after 7 quiet seconds', [down(10, 20), silence(27, 30)], 'too short'],
  ['a silent last second', [silence(30.9, 32)], 'too short'],
  ['a silence that goes on', [silence(25, 32)], 'worse'],
  ['a silence that the lift ends', [silence(29.8, 31)], 'too short', { liftS: 31 }],
  ['a silence that ends 1 s before the lift', [silence(29, 31)], 'too short', { liftS: 32 }],
  ['a silence that begins 1 s after the lift', [silence(29, 31)], 'too short', { liftS: 28 }],
  ['a silence, and then slow answers', [silence(25, 26.5), slow(26.5, 28, 10)], 'too short'],
  ['a silence that ends 1 s before the load', [down(10, 27.5), silence(29, 31)], 'too short'],
  ['an outage with a silence that leaves 4.8 s', [down(10, 27.2), silence(12, 15)], 'back'],
  [
    'an outage with a silence that leaves 4.7 s',
    [down(10, 27.2), silence(12, 15)],
    'too short',
    { perS: 20 },
  ],
  ['a file of half a second without a fault', [], 'back', { faultS: null, endS: 0.5 }],
])('a load of your own has %s', ([, troubles, ending, options]) => {
  assert.equal(resultOf(troubles, { workload: 'own', ...options })['ending'], ending);
});

test.for<[string, Trouble[], string, Options?]>([
  [
    'a stray error that joins the outage',
    [down(10, 26.5), { from: 28.5, to: 29, count: 1 }],
    'back',
    { perS: 10 },
  ],
  ['most of one kind fails at the end', [{ from: 30.5, to: 32, count: 6 }], 'too short', { perS: 10 }],
  ['half of each kind fails in the last second', [{ from: 31, to: 32, count: 4 }], 'unclear', { perS: 10 }],
  ['two writes fail in the last moment', [down(31.8, 32, 'write')], 'back', { perS: 20 }],
  [
    'two stray errors, twice',
    [DOWN, down(26.2, 26.45, 'read'), { from: 30.2, to: 32, count: 2, only: 'read' }],
    'unclear',
    { perS: 10 },
  ],
  ['a quarter of a second is slow after 7 quiet seconds', [down(10, 22), slow(29, 29.25)], 'back'],
  ['a relapse of 1.5 s after 9 quiet seconds', [down(10, 18), down(27, 28.5)], 'too short'],
  [
    'a hiccup after exactly 10 quiet seconds',
    [silence(10, 19), silence(29.01, 30.01)],
    'back',
    { workload: 'own' },
  ],
  ['a hiccup whose answers take until 5 s after its start', [DOWN, slow(31, 32, 4.01)], 'back'],
  ['5 % of the last 5 s belong to the outage', [down(24, 27.2)], 'back', { perS: 20 }],
  ['exactly 5 % of the last writes and reads do', [down(24, 27.25)], 'back', { perS: 40 }],
  [
    'a tenth fails, and then the last second is slow',
    [DOWN, { from: 30, to: 31, count: 5, only: 'write' }, slow(31, 32)],
    'back',
    { perS: 50 },
  ],
  ['a slow last 1.5 s', [DOWN, slow(30.5, 32)], 'back'],
  ['the reads fail in the first of the last 5 s', [down(10, 20), down(27, 28, 'read')], 'too short'],
  ['8 % of the last reads belong to the outage', [down(24, 27.4, 'read')], 'too short'],
  [
    'exactly 5 % of errors without a fault',
    [
      { from: 0, to: 32, count: 80, only: 'read' },
      { from: 0, to: 32, count: 80, only: 'write' },
    ],
    'back',
    { faultS: null },
  ],
])('%s', ([, troubles, ending, options]) => {
  assert.equal(resultOf(troubles, options)['ending'], ending);
});

test('if an outage leaves no time to compare, the share is that of the last 5 s, and there is no latency', () => {
  const ends = [resultOf([down(28, 32)]), resultOf([down(31, 31.5)], { workload: 'own', faultS: 31.5 })];
  assert.deepEqual(
    ends.map((row) => [row['share_after'], row['latency_after_ms']]),
    [
      [0.8, null],
      [0.25, null],
    ],
  );
});

test('the time after leaves out a hiccup and the second on each side of it', () => {
  const strays = { from: 20, to: 21, count: 2 };
  // of the seconds 12 to 31, 17 are left. Without a fault, 29 of all 32 are
  assertNear(resultOf([DOWN, strays, down(27, 28)])['share_after'], 2 / 1700, 1e-6);
  assertNear(resultOf([strays, down(27, 28)], { faultS: null })['share_after'], 2 / 2900, 1e-6);
});

function assertNear(actual: unknown, expected: number, error: number): void {
  assert.ok(Math.abs(Number(actual) - expected) <= error, `expected ${expected}, received ${actual}`);
}

test('errors that last count for the disruption, although no second is bad', () => {
  const result = resultOf([DOWN, after(601)], { perS: 1000 });
  assertNear(result['disruption_s'], 22, 0.1);
  assert.deepEqual(
    [result['share_before'], result['share_after'], result['recovered']],
    [0, 601 / 20_000, false],
  );
});

test('errors that begin late only count from then on, beside the outage', () => {
  const result = resultOf([DOWN, { from: 22, to: 32, count: 301 }], { perS: 1000 });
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

test.for<[string, Trouble[], number, Options?]>([
  ['two stray errors', [{ from: 31, to: 31.5, count: 2 }], 0.4, { perS: 10 }],
  ['errors that may be chance', [down(10, 20), { from: 24, to: 32, count: 6 }], 17, { perS: 10 }],
  ['errors in only two seconds', [{ from: 28, to: 32, count: 2 }], 2.1, { perS: 20 }],
  [
    'a few errors in the first third of the time after',
    [{ from: 12, to: 15.2, count: 4, only: 'read' }],
    0.8,
    { perS: 50 },
  ],
  ['none of a few errors that only come late', [{ from: 24, to: 32, count: 6 }], 0, { perS: 20 }],
  ['errors in the last second, once', [{ from: 31, to: 32, count: 10 }], 0.9, { perS: 50 }],
  [
    'lasting errors, and the outage two seconds before them',
    [down(10, 21), { from: 22, to: 32, count: 301 }],
    22,
    { perS: 1000 },
  ],
  [
    'errors without a fault, which no baseline excuses',
    [{ from: 2, to: 32, count: 4 }],
    0.4,
    { perS: 20, faultS: null },
  ],
])('the disruption has %s', ([, troubles, lengthS, options]) => {
  assertNear(resultOf(troubles, options)['disruption_s'], lengthS, 0.1);
});

test.for<[string, Trouble[]]>([
  ['in the baseline', [before(11, 'read')]],
  ['only after the outage', [{ from: 20, to: 32, count: 4 }]],
])('with usual errors %s, a stray one does not move the start of an outage', ([, usual]) => {
  // these 4 of the 50 reads make their second bad, and the outage begins 0.9 s later
  const strays = { from: 10, to: 10.1, count: 4, only: 'read' } as const;
  assertNear(resultOf([...usual, strays, down(10.9, 14)])['disruption_s'], 3.2, 0.15);
});

test('a second without a success has no latency', () => {
  const troubles = [down(20, 21), { from: 26, to: 27, count: 6, only: 'write' } as const, slow(28, 29, 10)];
  assert.equal(resultOf(troubles, { perS: 50 })['latency_after_ms'], 2);
});

test('seconds in which most requests failed are no part of the baseline', () => {
  assert.equal(resultOf([down(2, 9), DOWN])['share_before'], 0);
});

test('a run has no disruption if over half of its requests failed even before the fault', () => {
  assert.deepEqual(resultOf([down(0, 22)]), { recovered: false, healthy_before: false });
  const half = [before(250, 'read'), before(250, 'write')];
  assert.equal(typeof resultOf(half)['disruption_s'], 'number');
});

test('among usual errors, a bad second that chance explains adds nothing to the outage', () => {
  const errors = [after(4, 'write', 22), { from: 30.8, to: 32, takesS: 2.5, count: 2 }];
  assertNear(resultOf([DOWN, ...errors], { perS: 20 })['disruption_s'], 2, 0.1);
});

test('a run without a baseline has no share before its fault', () => {
  assert.equal(resultOf([], { faultS: null })['share_before'], null);
});

test('latency is that of the successes, also in seconds with errors', () => {
  assert.equal(resultOf([before(81)])['latency_before_ms'], 2);
});

test('a hiccup counts for the disruption, and not for the share after the outage', () => {
  const result = resultOf([DOWN, { from: 29, to: 30 }]);
  assertNear(result['disruption_s'], 3, 0.05);
  assert.equal(result['share_after'], 0);
});

test('latency is of the requests in time, and one slow second does not move it', () => {
  const latencies = (to: number) => {
    const result = resultOf([DOWN, { from: 12, to, takesS: 0.8 }, after(3)]);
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
    const row = { ...OUTAGE.rowsOf(run, [input])[0], ...NODE_RETURN.rowsOf(run, [input])[0] } as Row;
    const [fault, gap, back] = ['disruption_s', 'fault_gap_s', 'return_disruption_s'].map((name) =>
      Math.round(Number(row[name])),
    );
    return [fault, gap, row['ending'], back, row['return_ending']];
  };
  assert.deepEqual(partsOf([DOWN]), [2, 2, 'back', 0, 'back']);
  assert.deepEqual(partsOf([DOWN, { from: 30, to: 38 }]), [2, 2, 'back', 8, 'back']);
  assert.deepEqual(partsOf([{ from: 10, to: 33 }]), [20, 20, 'worse', 3, 'back']);
  assert.deepEqual(
    partsOf([
      { from: 10, to: 33 },
      { from: 33, to: 50, count: 51 },
    ]),
    [20, 20, 'worse', 20, 'worse'],
  );
});

test('steady write conflicts do not hide a minute in which 1 % of the reads fail', () => {
  const conflicts = { from: 0, to: 240, count: 480, only: 'write' } as const;
  const deadBackend = { from: 100, to: 160, count: 30, only: 'read' } as const;
  const { disruption_s, ending } = resultOf([conflicts, deadBackend], { faultS: 100, endS: 240 });
  assert.equal(ending, 'back');
  assert.ok(Math.abs(Number(disruption_s) - 60) <= 3, `${disruption_s}`);
});
