import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { scenarioNames } from '../../../collect/reading/read-scenario.js';
import {
  closeCommitted,
  countRuns,
  IS_CONFIRMED_AND_CHECKED,
  openCommitted,
  queryNumber,
  ratesDuringFault,
} from '../../../test/helpers/data/committed-datasets.js';
import { packagePath } from '../../common/paths.js';

// Holds the answers to users' questions in data/OPERATORS.md against the data. Their numbers are on the pages of the datasets.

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

const FOLLOWER_BACK = "scenario IN ('crash-restart-follower', 'network-cut-follower')";

test.each([
  ["fault = 'power-cut'", 1],
  ["scenario LIKE 'all-stopped%' OR scenario = 'quorum-lost'", 1],
  ["fault = 'upgrade'", 0],
])('of the runs with %s, %i are not consistent', async (where, wrong) => {
  const judged = `${IS_CONFIRMED_AND_CHECKED} AND (${where})`;
  assert.ok((await countRuns('verdicts', judged)) > 10);
  assert.equal(await countRuns('verdicts', `${judged} AND consistency <> 'valid'`), wrong);
});

test.each([
  ['cpu-limit', 'leader', 'read', 1 / 10],
  ['cpu-limit', 'leader', 'write', 1 / 4],
  ['network-delay', 'leader', 'write', 1 / 10],
  ['network-delay', 'follower', 'write', 7 / 8],
  ['memory-limit', 'leader', 'read', 1 / 2],
])('in the study, %s on the %s leaves a %s throughput of about %f', async (fault, role, kind, share) => {
  const least = `SELECT min(ratio) FROM performance_summary
    WHERE metric = 'throughput_per_s' AND fault = '${fault}' AND target_role = '${role}' AND kind = '${kind}'`;
  assert.ok(Math.abs((await queryNumber('shipped/study', least)) - share) < 0.035);
});

test('faults that the page calls harmless cost nothing', async () => {
  const spared = {
    sweeps: "target_role = 'follower' AND fault = 'network-loss'",
    releases: "scenario = 'network-cut-link-out-leader'",
  };
  for (const [name, where] of Object.entries(spared))
    assert.equal((await ratesDuringFault(name, `(${where})`)).minShareInTime, 1, name);
  const [whole] = await (await openCommitted('releases')).query<{ least: number }>(
    `SELECT min(within_1s / offered) AS least FROM service_levels JOIN runs USING (run_id)
     WHERE from_s = 0 AND to_s = duration_s AND ${FOLLOWER_BACK}`,
  );
  assert.equal(whole!.least, 1);
  const others = "scenario = 'removed-node-returns' AND consistency <> 'valid'";
  assert.equal(await countRuns('leader-lost', others), 0);
  assert.equal(
    await countRuns('partial-failures', "scenario = 'partition-constrained' AND new_leader_s < 30"),
    0,
  );
});
