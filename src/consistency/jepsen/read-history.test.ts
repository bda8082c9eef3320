import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { type TestContext, test } from 'vitest';
import { simulate } from '../../../test/helpers/consistency/simulate.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { checkHistory } from '../check.js';
import { ednHistory, jsonHistory } from '../export/elle.js';
import { listEvents, registerEvents } from '../export/events.js';
import { judgeHistory, witnessTable } from './judge-history.js';
import { readJepsenHistory } from './read-history.js';

function read(context: TestContext, content: string | Uint8Array) {
  const path = join(temporaryFolder(context), 'history.edn');
  writeFileSync(path, content);
  return readJepsenHistory(path);
}

const verdictOn = (context: TestContext, text: string) => judgeHistory(read(context, text)).verdict;

/** A call and its end, on two lines. */
function op(f: string, value: string, type = 'ok', result = value, process = 0): string {
  return `{:process ${process}, :type :invoke, :f :${f}, :value ${value}}\n{:process ${process}, :type :${type}, :f :${f}, :value ${result}}\n`;
}
const reads = (result: string, value = 'nil') => op('read', value, 'ok', result, 1);

const STALE = op('write', '1') + op('write', '2') + reads('1');

const LAYOUTS: Record<string, string | Uint8Array> = {
  'a map on each line': STALE,
  'a vector': `[${STALE}]`,
  'a list with comments': `; by hand [\n(${STALE.replace('1}', '1;one\n}')}) ; the end`,
  'one line': `[${STALE.replaceAll('\n', '')}]`,
  records: STALE.replaceAll('{', '#jepsen.history.Op{'),
  'other fields': STALE.replaceAll(
    '{',
    '{:a/b #{1/2 2N}, :c ##Inf, :e #object[java.lang.Object 0x1f "a \\"}"], :m #:x{:y (1.5M)}, #_ :gone ',
  ),
  'Windows’ line ends and a byte-order mark': `\ufeff${STALE.replaceAll('\n', '\r\n')}`,
  gzip: gzipSync(STALE),
  JSON: STALE.replace(/:(process|type|f|value) /g, '"$1":')
    .replace(/::(\w+)/g, ':"$1"')
    .replace('nil', 'null'),
  'lines of a log': STALE.replace(
    /\{:process (\d), :type (\S+), :f (\S+), :value (\w+)\}/g,
    'INFO  jepsen.util - $1\t$2\t$3\t$4',
  ),
};

for (const [name, content] of Object.entries(LAYOUTS))
  test(`reads a history with ${name}`, (context) => {
    const history = read(context, content);
    const requests = history.operations.map(
      ({ row }) => `${row.client} ${row.op} ${row.argument ?? row.result}`,
    );
    assert.deepEqual(requests, ['0 write 1', '0 write 2', '1 read 1']);
    assert.equal(history.cutLine, undefined);
    assert.equal(judgeHistory(history).verdict, 'invalid');
  });

test('a failed write did not happen, and one with :info or without an end may have', (context) => {
  assert.equal(verdictOn(context, op('write', '1', 'fail') + reads('1')), 'invalid');
  for (const result of ['1', 'nil']) {
    assert.equal(verdictOn(context, op('write', '1', 'info', ':timed-out') + reads(result)), 'valid');
    assert.equal(verdictOn(context, `${op('write', '1').split('\n')[0]}\n${reads(result)}`), 'valid');
  }
});

test('compare-and-set, 0, nil and values that are written twice', (context) => {
  const start = op('write', '0') + op('cas', '[0 1]') + op('cas', '[1 4]', 'fail') + op('write', '0');
  assert.equal(verdictOn(context, start + reads('0')), 'valid');
  for (const end of [reads('1'), reads('nil'), op('cas', '[1 2]')])
    assert.equal(verdictOn(context, start + end), 'invalid');
});

test('integers above 2^53 are told apart', (context) => {
  assert.equal(verdictOn(context, op('write', '9007199254740993') + reads('9007199254740992')), 'invalid');
  assert.equal(verdictOn(context, op('write', '9007199254740993') + reads('9007199254740993N')), 'valid');
});

test('independent keys are registers of their own, and the witness has the words and lines of the file', (context) => {
  const start = op('write', '[:x 1]') + op('write', '["x" 2]') + op('cas', '["x" [2 3]]');
  assert.equal(verdictOn(context, start + reads('[:x 1]', '[:x nil]')), 'valid');
  const history = read(context, start + reads('[:x nil]', '[:x nil]'));
  const verdict = judgeHistory(history);
  assert.match(verdict.reason!, /^lost write of :x:/);
  assert.equal(
    witnessTable(history, verdict),
    `line  end  process  type  f       value
   1    2        0  :ok   :write  [:x 1]
   7    8        1  :ok   :read   [:x nil]
`,
  );
  assert.equal(judgeHistory(history, 'serializability').verdict, 'valid');
});

test('a read of nil in a transaction without :f found an empty list', (context) => {
  const history = (list: string) =>
    (
      op('txn', '[[:append :x 1]]') +
      op('txn', '[[:r :x nil] [:r :y nil]]', 'ok', `[[:r :x ${list}] [:r :y nil]]`)
    ).replaceAll(':f :txn, ', '');
  assert.equal(verdictOn(context, history('[1]')), 'valid');
  assert.equal(verdictOn(context, history('nil')), 'invalid');
});

test('the order of the events decides, also where their times are equal', (context) => {
  assert.equal(verdictOn(context, STALE.replaceAll('{', '{:time 5, ')), 'invalid');
});

test('a history without a success is not valid', (context) => {
  for (const type of ['info', 'fail']) assert.equal(verdictOn(context, op('write', '1', type)), 'unknown');
  assert.equal(verdictOn(context, '{:process :nemesis, :type :info, :f :start}'), 'unknown');
});

test('a cut-off last line is told, and its operation is unknown', (context) => {
  for (const text of [STALE.slice(0, -3), `[${STALE.slice(0, -3)}`]) {
    const history = read(context, text);
    assert.deepEqual([history.cutLine, history.operations[2]!.row.outcome], [6, 'unknown']);
  }
});

test('hints at a register that began with a value', (context) => {
  assert.match(
    read(context, reads('0') + op('write', '0')).notes[0]!,
    /^line 2 finds a value before any write/,
  );
  assert.deepEqual(read(context, STALE).notes, []);
});

const REFUSALS: [string, RegExp][] = [
  [op('add', '1'), /history\.edn, line 1: :add belongs to a set or a counter/],
  [op('write', '1') + op('enqueue', '1'), /line 3: :enqueue belongs to a queue/],
  [reads('{0 10, 1 10}'), /line 2: \{0 10 1 10\} is no single value/],
  [op('write', '1') + reads('[1]'), /line 4: \[1\] is no single value/],
  [op('txn', '[[:w :x 1]]'), /line 1: the step \[:w :x 1\] belongs to transactions on registers/],
  [op('txn', '[[:r :x nil]]', 'ok', '[[:r :x 1]]'), /line 2: .*rw-register/],
  [op('txn', '[[:append 1 1]]', 'ok', '[[:append 1 2]]'), /line 2: expected the steps of line 1/],
  [op('frob', '1'), /line 1: this is an operation :frob/],
  [STALE.replace('2}', '2'), /line 3: a bracket or a quotation mark is never closed/],
  [STALE.replace('2}', '2})'), /line 3: expected EDN: a bracket closes nothing/],
  [STALE.slice(STALE.indexOf('\n')), /line 2: :ok ends no call/],
  [STALE.replace(':ok', ':invoke'), /line 2: process 0 makes a call, but its call of line 1 has not ended/],
  [
    STALE.replace('{', '{:time 5000000000 ').replaceAll('\n{', '\n{:time 1 '),
    /line 2: :time goes back by 5\.0 s/,
  ],
  ['{:valid? true}', /line 1: expected an event of a Jepsen history/],
  ['', /has no operations/],
];

test('refuses other workloads by name, and damage with its line', (context) => {
  for (const [text, message] of REFUSALS)
    assert.throws(() => read(context, text), { name: 'UserError', message });
});

test('an exported history keeps its verdict', (context) => {
  const load = { seed: 1, operations: 200, clients: 4, keys: 1, fail: 0.05, unknown: 0.02 };
  for (const kinds of [
    ['read', 'write', 'cas'],
    ['append', 'read-list', 'txn'],
  ] as const) {
    const sound = simulate({ ...load, kinds });
    // a write that was read now comes after everything else
    const seen = JSON.stringify(sound.map(({ result }) => result));
    const moved = sound.findLast(({ kind, outcome, argument }) => {
      const value =
        kind === 'write' ? argument : kind === 'txn' && argument[0]![0] === 'append' && argument[0]![2];
      return outcome === 'ok' && value && new RegExp(`\\b${value}\\b`).test(seen) && Number(value) < 50;
    });
    const broken = sound.map((one) =>
      one === moved ? { ...one, invoked_ns: 1e12, completed_ns: 1e12 + 1 } : one,
    );
    for (const [history, expected] of [
      [sound, 'valid'],
      [broken, 'invalid'],
    ] as const) {
      assert.equal(checkHistory(history).verdict, expected);
      const events = kinds[0] === 'read' ? [...registerEvents(history).values()][0]! : listEvents(history);
      for (const format of [ednHistory, jsonHistory])
        assert.equal(verdictOn(context, format(events)), expected);
    }
  }
});

test('a history whose :time steps back is judged by the order of its events, if :index shows that order', (context) => {
  const timed = (text: string) => {
    let index = 0;
    return text.replaceAll('{', () => `{:index ${index} :time ${index++ % 2 ? 1 : 9e9} `);
  };
  const fresh = op('write', '1') + reads('1');
  assert.deepEqual(
    [verdictOn(context, timed(fresh)), verdictOn(context, timed(STALE))],
    [verdictOn(context, fresh), verdictOn(context, STALE)],
  );
  assert.notDeepEqual(verdictOn(context, fresh), verdictOn(context, STALE));
});
