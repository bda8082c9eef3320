import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { scenarioNames } from '../../../collect/reading/read-scenario.js';
import { closeCommitted, countRuns, queryNumber } from '../../../test/helpers/data/committed-datasets.js';
import { packagePath } from '../../common/paths.js';

// Holds the answers to users' questions in data/OPERATORS.md against the datasets in data/.

const PAGE = 'data/OPERATORS.md';
afterAll(closeCommitted);

const rows = readFileSync(packagePath(PAGE), 'utf8')
  .split('\n')
  .filter((part) => /^\| .*\? \|/.test(part))
  .map((row) => row.split(' | '));

test('the scenarios that a question names exist', () => {
  const named = rows.flatMap((cells) => [...cells[2]!.matchAll(/`([^`]+)`/g)].map(([, name]) => name!));
  assert.ok(rows.length > 15 && named.length > 20);
  const known = scenarioNames();
  assert.deepEqual(
    named.filter((name) => !known.includes(name)),
    [],
  );
});

test.each([
  ['cpu-limit', 'leader', 'read', 1 / 10],
  ['cpu-limit', 'leader', 'write', 0.55],
  ['cpu-limit', 'follower', 'write', 1],
  ['network-delay', 'leader', 'write', 1 / 5],
  ['network-delay', 'follower', 'write', 1],
  ['memory-limit', 'leader', 'read', 1 / 3],
])('in the study, %s on the %s leaves a %s throughput of about %f', async (fault, role, kind, share) => {
  const least = `SELECT min(ratio) FROM performance_summary
    WHERE metric = 'throughput_per_s' AND fault = '${fault}' AND target_role = '${role}' AND kind = '${kind}'`;
  assert.ok(Math.abs((await queryNumber('shipped/study', least)) - share) < 0.035);
});

test('clients got consistent responses when a removed node returned', async () => {
  const others = "scenario = 'removed-node-returns' AND consistency <> 'valid'";
  assert.equal(await countRuns('leader-lost', others), 0);
});
