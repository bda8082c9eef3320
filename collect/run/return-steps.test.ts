import assert from 'node:assert/strict';
import { test } from 'vitest';
import { initState, type Observation } from './state.js';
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
const whole = (s: number) =>
  ({ type: 'done', command: { do: 'await_whole', node: 'a' }, hadEffect: true, at: 1000 * s }) as const;

test.for<[string, Observation[], number]>([
  ['at the next whole second', [whole(33.2)], 34],
  ['as soon, if the leader only answered late', [leads(null, 25), leads('b', 26), whole(33.2)], 34],
  ['later, if the node takes the lead again', [leads('a', 25), whole(33.2)], 60],
  ['later, if it does so at the last moment', [whole(33.2), leads('a', 33.5)], 69],
  ['at its limit', [leads('a', 80), whole(90)], 100],
])('once the cluster is whole, the load ends %s', ([, later, endS]) => {
  const earlier: Observation[] = [
    leads('a', 0),
    { type: 'began', at: 0 },
    { type: 'time', at: 10_000 },
    leads('b', 15),
  ];
  const { endAt } = [...earlier, ...later].reduce((state, one) => step(state, one).state, initState(plan, 0));
  assert.equal(endAt, 1000 * endS);
});
