import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { filesBelow } from '../helpers/files-below.js';

/** What 2022 published is of its own benchmark, which alone counts the rows that its writes left. The setup description names the program. */
const MAY_ASK = [
  'src/format/setup/systems.ts',
  'src/format/setup/workloads.ts',
  'src/results/derived/writes.ts',
  'src/results/performance/beside-2022.ts',
];

const FOLDERS = ['src/results', 'src/figures', 'src/format', 'src/pages'];

test('no result, figure or page asks whether the 2022 benchmark or the client played a run', () => {
  const asking = FOLDERS.flatMap((folder) =>
    filesBelow(packagePath(folder))
      .map((file) => `${folder}/${file}`)
      .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
      .filter((file) => asks(readFileSync(packagePath(file), 'utf8'))),
  );
  assert.deepEqual(asking.sort(), MAY_ASK);
});

test('the question is found, however it is written', () => {
  assert.ok(asks(`runs.filter((run) => run.driver_role === 'client')`));
  assert.ok(asks(`WHERE driver_role <> 'client'`));
  assert.ok(asks('runs.filter(({ workload }) => isClientWorkload(workload))'));
  assert.ok(asks('trial.client_settings !== null'));
  assert.ok(!asks(`one.driver_role === other.driver_role && one.arrivals === 'open'`));
});

function asks(text: string): boolean {
  return /driver_role\W+'client'|\bisClientWorkload\b|client_settings (?:[!=]==|IS(?: NOT)?) null/i.test(
    text,
  );
}
