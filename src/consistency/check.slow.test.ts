import assert from 'node:assert/strict';
import { test } from 'vitest';
import { simulate } from '../../test/helpers/consistency/simulate.js';
import { checkHistory } from './check.js';
import type { MicroOp, Operation } from './history.js';
import type { Anomaly } from './verdict.js';

test('a confirmed write is lost if a later read finds nothing', () => {
  const verdict = checkHistory([
    operation({ id: 1, kind: 'write', argument: 3, invoked_ns: 0, completed_ns: 10 }),
    operation({ id: 2, kind: 'read', result: null, invoked_ns: 20, completed_ns: 30 }),
  ]);
  assert.equal(verdict.verdict, 'invalid');
  assert.ok(verdict.verdict === 'invalid');
  assert.equal(verdict.model, 'serializability');
  const [anomaly] = verdict.anomalies;
  assert.equal(anomaly!.name, 'lost write');
  assert.deepEqual(
    anomaly!.witness.map(({ id }) => id),
    [1, 2],
  );
  assert.match(anomaly!.explanation, /null was met after 3 had been confirmed/);
});

test('reads that contradict each other’s order leave read uncommitted, as in Elle', () => {
  const appends = [1, 2, 3].map((id) => operation({ id, ...txn(['append', 1, id]) }));
  const modelOf = (...lists: number[][]) => {
    const reads = lists.map((list, i) => operation({ id: 10 + i, ...txn(['r', 1, list]) }));
    const verdict = checkHistory([...appends, ...reads]);
    return verdict.verdict === 'invalid' && verdict.model;
  };
  assert.equal(modelOf([1, 3], [1, 2, 3]), 'read uncommitted');
  assert.equal(modelOf([1, 3, 3]), 'none');
});

test('operations that touch at one instant overlap', () => {
  const history = [
    operation({ id: 1, kind: 'write', argument: 3, invoked_ns: 0, completed_ns: 20 }),
    operation({ id: 2, kind: 'read', result: null, invoked_ns: 20, completed_ns: 30 }),
  ];
  assert.equal(checkHistory(history).verdict, 'valid');
  const later = [history[0]!, { ...history[1]!, invoked_ns: 21 }];
  assert.equal(checkHistory(later).verdict, 'invalid');
});

test('a write without an answer may take effect at any time, but only once', () => {
  const read = (id: number, result: number | null) =>
    operation({ id, kind: 'read', result, invoked_ns: id * 100, completed_ns: id * 100 + 10 });
  const unanswered = operation({ id: 0, kind: 'write', argument: 5, outcome: 'unknown', completed_ns: null });
  const judge = (...results: (number | null)[]) =>
    checkHistory([unanswered, ...results.map((result, i) => read(i + 1, result))]).verdict;
  assert.equal(judge(null, null), 'valid');
  assert.equal(judge(null, null, 5), 'valid');
  assert.equal(judge(null, 5, null), 'invalid');
});

test('an operation that was dropped never happened', () => {
  const dropped = operation({ id: 0, kind: 'write', argument: 5, outcome: 'dropped', completed_ns: null });
  const read = operation({ id: 1, kind: 'read', result: 5, invoked_ns: 20, completed_ns: 30 });
  const verdict = checkHistory([dropped, read]);
  assert.equal(verdict.verdict === 'invalid' && verdict.anomalies[0]!.name, 'unwritten value');
});

test('the verdict after too long a search is unknown, and names the register and the steps', () => {
  const swaps = Array.from({ length: 14 }, (_, i) =>
    operation({ id: i, kind: 'write', argument: i % 7, invoked_ns: i, completed_ns: 1000 + i }),
  );
  const reads = [3, 5, 1, 6].map((result, i) =>
    operation({ id: 100 + i, kind: 'read', result, invoked_ns: 500 + 20 * i, completed_ns: 510 + 20 * i }),
  );
  const verdict = checkHistory([...swaps, ...reads], { maxSteps: 50 });
  assert.equal(verdict.verdict, 'unknown');
  assert.match(
    verdict.verdict === 'unknown' ? verdict.reason : '',
    /register 1: its search was given up after \d+ steps/,
  );
  assert.equal(checkHistory([...swaps, ...reads]).verdict, 'valid');
});

test('many writes under way at once can be searched, if few of them are read', () => {
  const writes = Array.from({ length: 30 }, (_, i) =>
    operation({ id: i, kind: 'write', argument: i, invoked_ns: i, completed_ns: 1000 + i }),
  );
  const tried = operation({ id: 50, kind: 'write', argument: 7, outcome: 'unknown', completed_ns: null });
  const read = (result: number) =>
    operation({
      id: 60 + result,
      kind: 'read',
      result,
      invoked_ns: 2000 + result,
      completed_ns: 2000 + result,
    });
  const judge = (...results: number[]) =>
    checkHistory([...writes, tried, ...results.map(read)], { maxSteps: 10_000 }).verdict;
  assert.equal(judge(3), 'valid');
  assert.equal(judge(3, 7), 'valid');
  assert.equal(judge(3, 8), 'invalid');
});

test('a history with an invalid register is invalid, even if another register is unknown', () => {
  const unclear = [1, 2, 3].map((i) =>
    operation({ id: i, kind: 'write', argument: 1, key: 2, invoked_ns: 0, completed_ns: 100 }),
  );
  const wrong = operation({ id: 9, kind: 'read', result: 7, invoked_ns: 0, completed_ns: 10 });
  const verdict = checkHistory([...unclear, wrong], { maxSteps: 0 });
  assert.equal(verdict.verdict, 'invalid');
  assert.equal(checkHistory(unclear, { maxSteps: 0 }).verdict, 'unknown');
});

test('an empty history is valid', () => {
  const verdict = checkHistory([]);
  assert.deepEqual(verdict, { verdict: 'valid', model: 'strict serializability' });
});

test('a few operations prove a stale read among thousands', () => {
  const history: Operation[] = [];
  for (let i = 0; i < 5000; i++) {
    const key = `list ${i % 10}.${Math.floor(i / 2000)}`;
    const list = Array.from({ length: Math.floor(i / 20) % 100 }, (_, j) => j);
    const step: MicroOp = i % 20 < 10 ? ['r', key, list] : ['append', key, list.length];
    history.push(operation({ id: i, invoked_ns: i * 10, completed_ns: i * 10 + 5, ...txn(step) }));
  }
  assert.equal(checkHistory(history).verdict, 'valid');
  const stale = [...history];
  const at = stale.findIndex(({ id }) => id === 1225);
  const [[, key, list]] = stale[at]!.result as [['r', string, number[]]];
  stale[at] = { ...stale[at]!, ...txn(['r', key, list.slice(0, -1)]) };
  const verdict = checkHistory(stale);
  assert.ok(verdict.verdict === 'invalid');
  assert.deepEqual(
    verdict.anomalies.map(({ name }) => name),
    ['stale read'],
  );
  assert.ok(verdict.anomalies[0]!.witness.length <= 3);
});

test('one lost append among thousands of transactions is found', () => {
  const valid = simulate({
    ...{
      seed: 1,
      operations: 5000,
      clients: 8,
      keys: 10,
      operationsPerList: 500,
      unknown: 0.005,
      fail: 0.02,
    },
    kinds: ['append', 'append', 'read-list', 'read-list', 'txn'],
  });
  const lost = valid.find(({ id, argument, outcome }) => {
    const [[f] = [], ...others] = argument as MicroOp[];
    return Number(id) > 1000 && f === 'append' && others.length === 0 && outcome === 'ok';
  })!;
  const [[, , value]] = lost.argument as [MicroOp];
  const without = (answer: unknown): unknown =>
    Array.isArray(answer) ? answer.filter((one) => one !== value).map(without) : answer;
  const verdict = checkHistory(valid.map((one) => ({ ...one, result: without(one.result) }) as Operation));
  assert.ok(verdict.verdict === 'invalid');
  const [{ name, witness }, ...others] = verdict.anomalies as [Anomaly];
  assert.deepEqual([name, others], ['lost write', []]);
  assert.ok(witness.some(({ id }) => id === lost.id));
});

function txn(...steps: MicroOp[]) {
  return { kind: 'txn', key: null, argument: steps, result: steps } as const;
}

function operation(fields: Partial<Operation>): Operation {
  const base = {
    client: 0,
    key: 1,
    argument: null,
    result: null,
    invoked_ns: 0,
    completed_ns: 10,
    outcome: 'ok',
  };
  return { ...base, ...fields } as Operation;
}

test('a register without compare-and-set is serializable, even if a retry wrote a value twice', () => {
  const write = (id: number, argument: number, more: object = {}) =>
    operation({ id, kind: 'write', argument, invoked_ns: id * 100, completed_ns: id * 100 + 10, ...more });
  const read = (id: number, result: number) =>
    operation({ id, kind: 'read', result, invoked_ns: id * 100, completed_ns: id * 100 + 10 });
  const retried = write(0, 5, { outcome: 'unknown', completed_ns: null });
  const verdict = checkHistory([retried, write(1, 5), read(2, 5), write(3, 6), write(4, 7), read(5, 6)]);
  assert.equal(verdict.verdict === 'invalid' && verdict.model, 'serializability');
});

test('a rightly refused compare-and-set does not hide a lost update that has no small witness', () => {
  const at = (id: number) => ({ id, invoked_ns: id * 100, completed_ns: id * 100 + 10 });
  const cas = (id: number, expect: number, swap: number, result: boolean) =>
    operation({ ...at(id), kind: 'cas', argument: { expect, swap }, result });
  const write = (id: number, argument: number) => operation({ ...at(id), kind: 'write', argument });
  // the last write repeats the value 1, so the operations before it are no proof on their own
  const history = [write(0, 1), cas(1, 1, 2, true), cas(2, 9, 4, false), cas(3, 1, 3, true), write(4, 1)];
  const verdict = checkHistory(history);
  assert.ok(verdict.verdict === 'invalid');
  assert.deepEqual(
    [verdict.anomalies.map(({ name }) => name), verdict.model],
    [['lost update'], 'read committed'],
  );
});
