import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { scenarioNames } from '../../../collect/reading/read-scenario.js';
import {
  closeCommitted,
  countRuns,
  countRunsReadingNewLeader,
  downtimeRange,
  IS_CONFIRMED_AND_CHECKED,
  medianWriteMs,
  openCommitted,
  ratesDuringFault,
  recoveryRange,
} from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in docs/questions.md with the data.

const PAGE = 'docs/questions.md';
afterAll(closeCommitted);

const rows = passagesOf(PAGE)
  .filter((part) => /^\| .*\? \|/.test(part))
  .map((row) => row.split(' | '));

test('the scenarios that a question names exist', () => {
  const named = rows.flatMap((cells) => [...cells[3]!.matchAll(/`([^`]+)`/g)].map(([, name]) => name!));
  assert.ok(rows.length > 15 && named.length > 20);
  const known = scenarioNames();
  assert.deepEqual(
    named.filter((name) => !known.includes(name)),
    [],
  );
});

const ONE_WAY = "scenario IN ('network-cut-in-leader', 'network-cut-out-leader')";
const CHOSEN = "scenario IN ('partition-chained-leader', 'partition-quorum-loss-follower')";
const FOLLOWER_BACK = "scenario IN ('crash-restart-follower', 'network-cut-follower')";
const FULL = "scenario = 'disk-full-leader-busy' AND new_leader_s IS NOT NULL";

/** Writes a second while the leader has a fault: how many succeeded, and how many were requested. */
const writes = (name: string, fault: string, severity: number, where = 'true') =>
  ratesDuringFault(
    name,
    `kind = 'write' AND target_role = 'leader' AND fault = '${fault}' AND severity = ${severity} AND ${where}`,
  );
const delayed = async (severity: number) =>
  Math.round(
    await medianWriteMs(
      'faults',
      `target_role = 'leader' AND fault = 'network-delay' AND severity = ${severity}`,
    ),
  );

// the expected numbers of each answer, by a scenario in its row
testNumbersOnPage(
  PAGE,
  rows.map((cells) => `${cells[1]} ${cells[3]}`),
  {
    'silent-loss-leader-long': async () => [
      await downtimeRange('silent-loss', "scenario = 'silent-loss-leader-long'"),
      await downtimeRange('silent-loss', "scenario = 'cut-off-long'"),
      '10 s',
      await downtimeRange('leader-lost', "scenario = 'cut-off'"),
    ],
    'lost-leader/killed': async () => [
      await downtimeRange('leader-lost', "scenario = 'killed'"),
      await downtimeRange('leader-lost', "scenario = 'host-gone'"),
    ],
    'lost-leader/stopped': async () => [await downtimeRange('leader-lost', "scenario = 'stopped'")],
    'lost-leader/handed-over': async () => [
      '0.3 s',
      await countRuns('leader-lost', "scenario = 'handed-over' AND first_write_s < 0.3"),
      await countRuns('leader-lost', "scenario = 'handed-over'"),
      await countRuns('leader-lost', "scenario = 'handed-over' AND unknown_writes > 0"),
    ],
    'lost-leader/frozen': async () => [
      await countRuns('leader-lost', "scenario = 'frozen' AND (first_write_s IS NULL OR first_write_s > 20)"),
      await countRuns('leader-lost', "scenario = 'frozen'"),
      '20 s',
      '0.5 s',
      await downtimeRange('settings', "scenario = 'frozen' AND campaign = 'leader-lost-short-timeouts'"),
    ],
    'network-cut-in-leader': async () => [
      await recoveryRange('releases', 'new_leader_s', ONE_WAY),
      `${(await downtimeRange('releases', ONE_WAY)).split(' ')[0]} s`,
    ],
    'partition-quorum-loss': async () => [await recoveryRange('partial-failures', 'new_leader_s', CHOSEN)],
    'crash-restart-follower': async () => [await countRuns('releases', FOLLOWER_BACK), '1 s'],
    'removed-node-returns': async () => [await countRuns('leader-lost', "scenario = 'removed-node-returns'")],
    'sweep-cpu-limit': async () => {
      const { served, offered } = await writes('sweeps', 'cpu-limit', 0.05);
      return ['0.05 CPU', served, offered, '0.01 CPU'];
    },
    'disk-slow-leader': async () => [
      '5 ms',
      (await writes('faults', 'disk-slow', 5)).served,
      '100 ms',
      (await writes('faults', 'disk-slow', 100)).served,
      (await writes('releases', 'disk-slow', 100, "debian_release = 'bookworm'")).served,
    ],
    'sweep-network-delay': async () => [
      `${await delayed(10)} ms`,
      '10 ms',
      (await writes('faults', 'network-delay', 10)).served,
      `${await delayed(100)} ms`,
      '100 ms',
      Math.round(1000 / (await delayed(100))),
      '100 ms',
    ],
    'sweep-network-loss': async () => {
      const [few, many] = [
        await writes('sweeps', 'network-loss', 1),
        await writes('sweeps', 'network-loss', 10),
      ];
      return ['1 %', few.served, few.offered, many.served, '10 %', '70 %'];
    },
    '`memory`': async () => [
      '24 MB',
      await countRuns(
        'releases',
        "fault = 'memory-limit' AND run_id IN (SELECT run_id FROM evidence WHERE metric = 'memory_kills')",
      ),
    ],
    'disk-full-leader-busy': async () => [
      await recoveryRange('partial-failures', 'new_leader_s', FULL),
      await recoveryRange('partial-failures', 'without_service_s', FULL),
    ],
    'lists-crash-leader': async () => [
      await countRunsReadingNewLeader(),
      await countRuns('verdicts', `${IS_CONFIRMED_AND_CHECKED} AND consistency <> 'valid'`),
      (await countRuns('verdicts', IS_CONFIRMED_AND_CHECKED)).toLocaleString('en-US'),
    ],
    'known/stale-leader': async () => [
      await countRuns('known-bugs', "scenario = 'stale-leader' AND consistency = 'invalid'"),
    ],
    'lists-power-cut': () => judged("fault = 'power-cut'", 1),
    'all-stopped-leader-first': () => judged("scenario LIKE 'all-stopped%' OR scenario = 'quorum-lost'", 1),
    'rolling-upgrade': () => judged("fault = 'upgrade'", 0),
    '`replace`': () => judged("fault IN ('replace', 'join')", 0),
  },
);

/** Returns how many runs were judged, and checks how many of them are not consistent. */
async function judged(where: string, wrong: number): Promise<number[]> {
  assert.equal(
    await countRuns('verdicts', `${IS_CONFIRMED_AND_CHECKED} AND (${where}) AND consistency <> 'valid'`),
    wrong,
  );
  return [await countRuns('verdicts', `${IS_CONFIRMED_AND_CHECKED} AND (${where})`)];
}

test('faults that the page calls harmless cost nothing', async () => {
  const spared = {
    faults: "target_role = 'follower' AND fault = 'network-delay'",
    sweeps:
      "target_role = 'follower' AND kind = 'write' OR kind = 'read' AND fault = 'cpu-limit' AND severity = 0.05",
    releases: `scenario = 'network-cut-link-out-leader' OR kind = 'read' AND fault = 'disk-slow'`,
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
