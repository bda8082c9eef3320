import assert from 'node:assert/strict';
import { test } from 'vitest';
import { continueReturn, withLeaderSeen } from './return-steps.js';
import { type Command, initState, type Observation } from './state.js';
import { step } from './step.js';

const plan = {
  nodes: ['a', 'b', 'c'],
  roles: ['voter', 'voter', 'voter'],
  driver: 'client',
  durationS: 100,
  nodeReturn: { atS: 20, afterElectionS: 35, endsWhenWhole: true },
  faults: [{ kind: 'crash', target: 'leader', severity: null, unit: null, injectAtS: 10, liftAtS: null }],
} as const;

const leads = (node: string | null, s: number) => ({ type: 'leader', node, at: 1000 * s }) as const;
const done = (command: string, s: number) =>
  ({ type: 'done', command: { do: command, node: 'a' } as Command, hadEffect: true, at: 1000 * s }) as const;
const whole = (s: number) => done('await_whole', s);

/** The leader a crashes at 10 s, and b takes over. */
function stateAfter(later: Observation[]) {
  const earlier: Observation[] = [
    leads('a', 0),
    { type: 'began', at: 0 },
    { type: 'time', at: 10_000 },
    leads('b', 15),
  ];
  return [...earlier, ...later].reduce((state, one) => step(state, one).state, initState(plan, 0));
}

test.for<[string, Observation[], number]>([
  ['at the next whole second', [whole(33.2)], 34],
  ['as soon, if the leader only answered late', [leads(null, 25), leads('b', 26), whole(33.2)], 34],
  ['later, if the node takes the lead again', [leads('a', 25), whole(33.2)], 60],
  ['later, if it does so at the last moment', [whole(33.2), leads('a', 33.5)], 69],
  ['as soon, if the leader changed just as the return began', [leads('c', 20), whole(33.2)], 34],
  ['at its limit', [leads('a', 80), whole(90)], 100],
])('once the cluster is whole, the load ends %s', ([, later, endS]) => {
  assert.equal(stateAfter(later).endAt, 1000 * endS);
});

test('until the cluster is whole, no leader ends the load', () => {
  const { endAt } = stateAfter([leads('b', 25), done('restart', 26)]);
  assert.equal(endAt, 100_000);
});

test('after the lift, the node is started again, and then awaited', () => {
  const next = (command: string, endsWhenWhole = true) => {
    const state = { ...stateAfter([]), plan: { ...plan, nodeReturn: { ...plan.nodeReturn, endsWhenWhole } } };
    return continueReturn(state, done(command, 21).command, 21_000).commands;
  };
  assert.deepEqual(
    [next('lift'), next('restart'), next('restart', false)],
    [[{ do: 'restart', node: 'a' }], [{ do: 'await_whole', node: 'a' }], []],
  );
});

test('before the return, and after the load, nothing moves its end', () => {
  const fresh = initState(plan, 0);
  assert.deepEqual(continueReturn(fresh, done('lift', 1).command, 1000).commands, []);
  assert.equal(continueReturn(stateAfter([]), done('resume', 21).command, 21_000).state.endAt, 100_000);
  const ended = { ...stateAfter([whole(33.2)]), phase: 'ending' } as const;
  assert.equal(withLeaderSeen(ended, 'a', 35_000).endAt, 34_000);
});
