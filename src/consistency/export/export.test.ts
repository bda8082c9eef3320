import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { attempt, writeAttempts } from '../../../test/helpers/consistency/attempts-dataset.js';
import { simulate } from '../../../test/helpers/consistency/simulate.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { historyOf } from '../attempts.js';
import { isRegisterOperation, type Operation } from '../history.js';
import { ednHistory, jsonHistory } from './elle.js';
import { type JepsenEvent, listEvents, registerEvents } from './events.js';
import { porcupineHistory } from './porcupine.js';
import { writeHistories } from './write.js';

const operation = (fields: Partial<Operation>): Operation =>
  ({ id: 0, client: 0, key: 'a', argument: null, result: null, outcome: 'ok', ...fields }) as Operation;

const append = (value: number) =>
  ({ kind: 'txn', key: null, argument: [['append', 'a', value]], result: [['append', 'a', value]] }) as const;

const LISTS = [
  operation({ ...append(1), invoked_ns: 0, completed_ns: 10 }),
  operation({
    kind: 'txn',
    key: null,
    argument: [
      ['r', 'a', null],
      ['append', 'b', 2],
    ],
    result: [
      ['r', 'a', [1]],
      ['append', 'b', 2],
    ],
    invoked_ns: 5,
    completed_ns: 20,
  }),
  operation({ ...append(3), invoked_ns: 30, completed_ns: 40, outcome: 'fail' }),
  operation({ ...append(4), invoked_ns: 50, completed_ns: null, outcome: 'unknown' }),
  operation({ ...append(5), invoked_ns: 55, completed_ns: null, outcome: 'dropped' }),
  operation({
    ...{ kind: 'txn', key: null, argument: [['r', 'a', null]], result: [['r', 'a', [1]]] },
    ...{ invoked_ns: 60, completed_ns: 70 },
  }),
];

test('lists are exported as transactions, with one EDN map on each line', () => {
  assert.equal(
    ednHistory(listEvents(LISTS)),
    `{:index 0, :type :invoke, :f :txn, :value [[:append "a" 1]], :process 0, :time 0}
{:index 1, :type :invoke, :f :txn, :value [[:r "a" nil] [:append "b" 2]], :process 1, :time 5}
{:index 2, :type :ok, :f :txn, :value [[:append "a" 1]], :process 0, :time 10}
{:index 3, :type :ok, :f :txn, :value [[:r "a" [1]] [:append "b" 2]], :process 1, :time 20}
{:index 4, :type :invoke, :f :txn, :value [[:append "a" 3]], :process 0, :time 30}
{:index 5, :type :fail, :f :txn, :value [[:append "a" 3]], :process 0, :time 40}
{:index 6, :type :invoke, :f :txn, :value [[:append "a" 4]], :process 0, :time 50}
{:index 7, :type :invoke, :f :txn, :value [[:r "a" nil]], :process 1, :time 60}
{:index 8, :type :ok, :f :txn, :value [[:r "a" [1]]], :process 1, :time 70}
{:index 9, :type :info, :f :txn, :value [[:append "a" 4]], :process 0, :time 71}
`,
  );
});

test('the same events are exported as JSON', () => {
  const events = listEvents(LISTS);
  assert.deepEqual(JSON.parse(jsonHistory(events)), events);
});

test('each register is exported by itself, and a refused compare-and-set as failed', () => {
  const histories = registerEvents([
    operation({ kind: 'write', argument: 1, invoked_ns: 0, completed_ns: 10 }),
    operation({ kind: 'read', key: 'b', result: null, invoked_ns: 0, completed_ns: 10 }),
    operation({
      kind: 'cas',
      argument: { expect: 2, swap: 3 },
      result: false,
      invoked_ns: 10,
      completed_ns: 20,
    }),
  ]);
  assert.deepEqual([...histories.keys()], ['a', 'b']);
  assert.equal(
    ednHistory(histories.get('a')!),
    `{:index 0, :type :invoke, :f :write, :value 0, :process 0, :time -2}
{:index 1, :type :ok, :f :write, :value 0, :process 0, :time -1}
{:index 2, :type :invoke, :f :write, :value 1, :process 0, :time 0}
{:index 3, :type :invoke, :f :cas, :value [2 3], :process 1, :time 10}
{:index 4, :type :ok, :f :write, :value 1, :process 0, :time 10}
{:index 5, :type :fail, :f :cas, :value [2 3], :process 1, :time 20}
`,
  );
});

test('an unwritten register holds 0 for Knossos, which ignores a read of nil', () => {
  const cas = { kind: 'cas', argument: { expect: null, swap: 3 }, result: true } as const;
  const events = registerEvents([
    operation({ kind: 'read', result: null, invoked_ns: 0, completed_ns: 10 }),
    operation({ ...cas, invoked_ns: 20, completed_ns: 30 }),
    operation({ kind: 'read', invoked_ns: 40, completed_ns: null, outcome: 'unknown' }),
  ]).get('a')!;
  const [, , ...values] = events.map(({ value }) => value);
  assert.deepEqual(values, [null, 0, [0, 3], [0, 3], null, null]);
});

test('the answer “no such table” is exported as a read of nothing', () => {
  const told = { outcome: 'fail', error: 'no such table: it (1)', argument: null } as const;
  const history = historyOf([
    attempt({ ...told, op: 'read-list' }),
    attempt({ ...told, operation: 2, op: 'read' }),
  ]);
  assert.match(ednHistory(listEvents(history)), /:type :ok, :f :txn, :value \[\[:r 7 \[\]\]\]/);
  assert.match(ednHistory(registerEvents(history).get(7)!), /:type :ok, :f :read, :value 0/);
  const [read] = JSON.parse(porcupineHistory(history.filter(isRegisterOperation))) as { Output: object }[];
  assert.deepEqual(read!.Output, { Unknown: false, Value: null });
});

test('every operation has an end, and a process has one operation at a time and none after an unknown end', () => {
  const mix = { seed: 3, operations: 500, clients: 3, keys: 1, fail: 0.1, unknown: 0.1, dropped: 0.1 };
  const times = { overlapShare: 0.5, delay: 20 };
  const lists = simulate({ ...mix, ...times, kinds: ['append', 'read-list', 'txn'] });
  const registers = simulate({ ...mix, ...times, kinds: ['read', 'write', 'cas'] });
  for (const [history, events] of [
    [lists, listEvents(lists)],
    [registers, registerEvents(registers).get(1)!],
  ] as const) {
    const last = new Map<number, JepsenEvent['type']>();
    for (const { type, process, time } of events) {
      const [before, allowed] =
        type === 'invoke' ? ['done', ['ok', 'fail', undefined]] : ['begun', ['invoke']];
      assert.ok(allowed.includes(last.get(process)), `at ${time} process ${process} has not ${before}`);
      last.set(process, type);
    }
    const ends = [...last.values()];
    assert.ok(!ends.includes('invoke'));
    const open = history.filter(({ outcome }) => outcome === 'unknown').length;
    assert.equal(ends.filter((type) => type === 'info').length, open);
  }
});

test('all attempts of an append are one for Elle, which refuses an element that was appended twice', async (context) => {
  const folder = temporaryFolder(context);
  const tries = [
    attempt({ op: 'append', outcome: 'unknown', done_ns: null }),
    attempt({ op: 'append', attempt: 2, sent_ns: 300, done_ns: 400 }),
  ];
  await writeAttempts(folder, { run: tries });
  const [edn] = await writeHistories('elle', folder, folder);
  assert.equal(readFileSync(edn!, 'utf8').match(/:invoke/g)!.length, 1);
});

test('registers are exported with Porcupine’s fields, and unanswered operations never end', () => {
  const history = [
    operation({
      client: 4,
      kind: 'write',
      argument: 1,
      invoked_ns: 0,
      completed_ns: null,
      outcome: 'unknown',
    }),
    operation({ client: 5, kind: 'read', result: 1, invoked_ns: 20, completed_ns: 30 }),
    operation({ client: 6, kind: 'read', result: 1, invoked_ns: 40, completed_ns: 50, outcome: 'fail' }),
  ];
  const text = porcupineHistory(history.filter(isRegisterOperation));
  assert.deepEqual(JSON.parse(text), [
    {
      ClientId: 4,
      Input: { Op: 'write', Key: '"a"', Value: '1' },
      Call: 0,
      Output: { Unknown: true },
      Return: Number.MAX_SAFE_INTEGER,
    },
    {
      ClientId: 5,
      Input: { Op: 'read', Key: '"a"', Value: null },
      Call: 20,
      Output: { Unknown: false, Value: '1' },
      Return: 30,
    },
  ]);
});
