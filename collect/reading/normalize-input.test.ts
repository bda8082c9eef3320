import assert from 'node:assert/strict';
import { test } from 'vitest';
import { UserError } from '../../src/common/errors.js';
import { normalizeInput } from './normalize-input.js';
import { parseScenario, scenarioWarnings } from './read-scenario.js';

const PLAIN = `title: A slow follower
question: How do reads and writes slow down when packets of a follower are late?
workload: registers
workers: 8
client: { rate: 50%, attempt_timeout_s: 2, final_reads: true }
fault: { kind: network-delay, target: follower, severity: [20, 100], inject_at: 10, lift_at: 60% }
`;
const read = (text: string) => parseScenario(text, 'slow.yml');

/** Other ways to write the same. */
const TYPED: Record<string, [plain: string, typed: string]> = {
  'a number in quotes': ['workers: 8', 'workers: "8"'],
  'a blank before the percent sign': ['60%', '60 %'],
  'an instant with its unit': ['inject_at: 10', 'inject_at: 10s'],
  'a length with its unit, and a blank': ['attempt_timeout_s: 2', 'attempt_timeout_s: 2 s'],
  'a length in a smaller unit': ['attempt_timeout_s: 2', 'attempt_timeout_s: 2000ms'],
  'severities with their unit': ['[20, 100]', '[20ms, 0.1 s]'],
  'a list without its brackets': ['severity: [20, 100]', 'severity: "20, 100"'],
  'minutes by their letter': ['inject_at: 10', 'inject_at: 0.16666666666667m'],
  'a dash of a word processor': ['kind: network-delay', 'kind: network–delay'],
  'the yes of older YAML': ['final_reads: true', 'final_reads: yes'],
  'values in another letter case': [
    'kind: network-delay, target: follower',
    'kind: Network delay, target: Follower',
  ],
  'fields in another letter case': ['workload: registers\nworkers', 'Workload: Registers\nWorkers'],
};

for (const [what, [plain, typed]] of Object.entries(TYPED)) {
  test(`a scenario is read with ${what}`, () => {
    assert.ok(PLAIN.includes(plain));
    assert.deepEqual(read(PLAIN.replace(plain, typed)), read(PLAIN));
  });
}

/** Values that are ambiguous or wrong, with the expected error. */
const REFUSED: Record<string, [plain: string, typed: string, said: RegExp]> = {
  'a share written as a fraction': [
    '50%',
    '0.5',
    /client.rate: expected .*50% of the measured capacity.*received 0\.5/,
  ],
  'a unit of something else': ['workers: 8', 'workers: 8 MB', /workers: .*received "8 MB"/],
  'a decimal comma, which may begin a list': ['[20, 100]', '"20,5"', /fault.severity: .*received "20,5"/],
  'no end': ['[20, 100]', '.inf', /fault.severity: .*received \.inf/],
  'an injection that never comes': [
    'inject_at: 10',
    'inject_at: .inf',
    /fault.inject_at: expected seconds .*received \.inf/,
  ],
  'a lift that never comes': ['60%', '.inf', /fault.lift_at: expected seconds .*received \.inf/],
  'the same severity twice': ['[20, 100]', '[20, 20]', /fault.severity: 20 .*twice/],
  'a second scenario behind the first': ['title: A', '---\ntitle: B\n---\ntitle: A', /one scenario/],
  'a colon in a title': ['A slow', 'Slow: A slow', /expected quotes/],
  'no blank after a colon': ['workers: 8', 'workers:8', /line 4: expected a space/],
};

for (const [what, [plain, typed, said]] of Object.entries(REFUSED)) {
  test(`a scenario is refused with ${what}, and the reason`, () => {
    assert.throws(
      () => read(PLAIN.replace(plain, typed)),
      (error: Error) => error instanceof UserError && said.test(error.message),
    );
  });
}

test('a rate in bytes is converted, and a rate in bits is refused', () => {
  const severityOf = (rate: string) =>
    read(PLAIN.replace('network-delay', 'network-rate').replace('[20, 100]', rate)).faults[0]!.severity;
  assert.deepEqual(severityOf('[900 B/s, 500 kB/s, 600 KB/s, 10 mb/s]'), [900, 5e5, 6e5, 1e7]);
  for (const rate of ['500 Kb/s', '10 Mb/s'])
    assert.throws(() => severityOf(rate), new RegExp(`fault.severity: .*bytes.*received "${rate}"`));
});

test('a title may be a year', () => {
  assert.equal(read(PLAIN.replace('A slow follower', '2022')).title, '2022');
});

test('a time below one second is accepted, with a note that it may be meant as a share', () => {
  const scenario = read(PLAIN.replace('inject_at: 10', 'inject_at: 0.25'));
  assert.equal(scenario.faults[0]!.inject_at, 0.25);
  assert.match(scenarioWarnings(scenario).join('\n'), /^slow: inject_at: .* 0.25 s .* 25%$/);
  assert.deepEqual(scenarioWarnings(read(PLAIN)), []);
});

test('a kind of fault may be written as its label', () => {
  const faultOf = (fault: object) => normalizeInput(fault, ['kind', 'severity']);
  assert.deepEqual(faultOf({ kind: 'freeze' }), { kind: 'pause' });
  assert.deepEqual(faultOf({ kind: 'Slow disk', severity: '1 s' }), { kind: 'disk-slow', severity: 1000 });
});
