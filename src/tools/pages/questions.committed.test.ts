import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { scenarioNames } from '../../../collect/reading/read-scenario.js';
import { packagePath } from '../../common/paths.js';
import {
  closeCommitted,
  countRuns,
  IS_CONFIRMED_AND_CHECKED,
  openCommitted,
  ratesDuringFault,
} from '../testing/committed-datasets.js';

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
  ["fault IN ('replace', 'join')", 0],
])('of the runs with %s, %i are not consistent', async (where, wrong) => {
  const judged = `${IS_CONFIRMED_AND_CHECKED} AND (${where})`;
  assert.ok((await countRuns('verdicts', judged)) > 10);
  assert.equal(await countRuns('verdicts', `${judged} AND consistency <> 'valid'`), wrong);
});

test('with a throttled disk on the leader, most requests stay in time', async () => {
  for (const name of ['faults', 'sweeps']) {
    const { minShareInTime } = await ratesDuringFault(
      name,
      "fault = 'disk-throttle' AND target_role = 'leader'",
    );
    assert.ok(minShareInTime > 0.75, name);
  }
});

test('faults that the page calls harmless cost nothing', async () => {
  const spared = {
    faults: "target_role = 'follower' AND fault = 'network-delay'",
    sweeps:
      "target_role = 'follower' AND kind = 'write' OR kind = 'read' AND fault = 'cpu-limit' AND severity = 0.05",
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
