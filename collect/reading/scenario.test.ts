import assert from 'node:assert/strict';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { loadScenario, parseScenario } from './read-scenario.js';
import { KNOWN_NAMES } from './scenario.js';

test('the page about scenarios explains every field, and no other', () => {
  const parts = readFileSync(packagePath('docs/reference/scenarios.md'), 'utf8').split('\n## ');
  const own = parts.find((part) => part.startsWith('The fields of a scenario'))!;
  const named = parts.flatMap((part) => {
    const field = /^`(\w+)`/.exec(part)?.[1];
    return field ? [[field, part] as const] : [];
  });
  const explained = new Map([['', own], ...named]);
  for (const [place, fields] of Object.entries(KNOWN_NAMES)) {
    if (place === 'faults') continue; // the same fields as fault
    if (place === 'client.mix') continue; // its keys are kinds of requests, not fields
    const rows = explained.get(place)!.matchAll(/^\| (`[^|]*) \|/gm);
    const fieldsThere = [...rows].flatMap(([, cell]) =>
      [...cell!.matchAll(/`(\w+)`/g)].map(([, name]) => name),
    );
    assert.deepEqual(fieldsThere.toSorted(), fields.toSorted(), place || 'a scenario');
  }
});

test('a file that is no scenario is refused with the reason', (context) => {
  const folder = temporaryFolder(context);
  mkdirSync(join(folder, 'slow.yml'));
  assert.throws(() => loadScenario(join(folder, 'slow.yml')), /cannot read .*slow.yml: it is a folder/);
  assert.throws(() => loadScenario('slow.txt'), /slow.txt: expected a .yml file/);
  const path = packagePath('collect', 'scenarios', '2022', 'pause-leader.yml');
  assert.throws(() => loadScenario(path), / 2022\/pause-leader$/);
});

test('a scenario with several targets also has a name for each of them', () => {
  assert.deepEqual(loadScenario('pause').faults[0]!.target, ['leader', 'follower']);
  const { name, faults } = loadScenario('2022/pause-follower');
  assert.deepEqual([name, faults[0]!.target], ['pause-follower', ['follower']]);
  assert.throws(() => loadScenario('baseline-leader'), /unknown scenario: baseline-leader/);
});

test.for<[string, RegExp]>([
  ['fault: { kind: crash, target: leader, inject_at: 5, lift_at: 9 }', /watch_return: expected one fault/],
  ['fault: { kind: crash, target: leader, inject_at: 5, for: 4 }', /watch_return: expected one fault/],
  ['fault: { kind: all-killed, target: all, inject_at: 5 }', /watch_return: expected one fault/],
  ['', /watch_return: expected one fault/],
  [
    'faults: [{ kind: crash, target: leader, inject_at: 5 }, { kind: pause, target: follower, inject_at: 7 }]',
    /watch_return: expected one fault/,
  ],
])('the return of a node cannot be watched with “%s”', ([fault, why]) => {
  assert.throws(() => parseScenario(watching('registers', fault), 'mine.yml'), why);
});

test('the return of a node can be watched under the client’s load, but not under that of 2022', () => {
  const crash = 'fault: { kind: crash, target: leader, inject_at: 5 }';
  assert.doesNotThrow(() => parseScenario(watching('registers', crash), 'mine.yml'));
  assert.throws(() => parseScenario(watching('kvreadwrite', crash), 'mine.yml'), /watch_return: .* 2022/);
});

function watching(workload: string, fault: string): string {
  return `title: Mine\nquestion: Why?\nworkers: 8\nworkload: ${workload}\nwatch_return: true\n${fault}\n`;
}
