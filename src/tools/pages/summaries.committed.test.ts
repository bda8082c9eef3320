import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import {
  closeCommitted,
  countRuns,
  openCommitted,
  queryNumber,
  ratesDuringFault,
} from '../../../test/helpers/data/committed-datasets.js';
import { groupBy } from '../../common/group.js';
import { packagePath } from '../../common/paths.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { NOT_REPLACED } from '../../results/core/run-filters.js';
import { claims } from '../../results/performance/claims.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';
import { versions } from './numbers/readme.js';

// Checks each number in the written summary of a dataset against its data.

afterAll(closeCommitted);

const RUNS = `FROM impact JOIN runs USING (run_id) WHERE ${NOT_REPLACED}`;

function ofRuns(dataset: string, aggregate: string, where = 'true'): Promise<number> {
  return queryNumber(dataset, `SELECT ${aggregate} ${RUNS} AND (${where})`);
}

/** Returns the one value that these runs have. */
function sharedValue(dataset: string, value: string, where = 'true'): Promise<number> {
  return ofRuns(dataset, `DISTINCT ${value}`, where);
}

/** Selects the fraction of writes that succeeded within 1 s during a fault on the leader. */
const WRITES_IN_TIME = `SELECT severity, lift_at_s - inject_at_s AS length_s, avg(within_1s / offered) AS in_time
  FROM service_levels JOIN runs USING (run_id)
  WHERE kind = 'write' AND target_role = 'leader' AND from_s = inject_at_s AND to_s = lift_at_s`;

/** For each dataset, the phrases of its summary that have numbers, with the numbers of the data. */
const PHRASES: Readonly<Record<string, (name: string) => Promise<string[]>>> = {
  async faults(name) {
    const reads = await ratesDuringFault(name, "kind = 'read' AND target_role = 'follower'");
    assert.equal(reads.minShareInTime, 1);
    return ['every read succeeded within 1 s'];
  },
  async 'leader-lost'(name) {
    const runs = await countRuns(name, "scenario = 'frozen'");
    const waiting = await countRuns(name, "scenario = 'frozen' AND coalesce(first_write_s > 20, true)");
    return [`after 20 s in ${waiting} of ${runs} runs`];
  },
  async lengths(name) {
    const data = await openCommitted(name);
    const rows = await data.query<{ severity: number; length_s: number; in_time: number }>(
      `${WRITES_IN_TIME} GROUP BY ALL ORDER BY ALL`,
    );
    for (const [severity, byLength] of groupBy(rows, (row) => row.severity)) {
      const [short = 0, medium = 0, long = 0] = byLength.map((row) => row.in_time);
      assert.ok(severity === 200 ? short + medium + long === 0 : short > medium && medium > long);
    }
    const [short, medium, long] = new Set(rows.map((row) => row.length_s));
    return [
      `for ${short}, ${medium} or ${long} s`,
      'within 1 s, because they queue up; at 200 ms, none',
      `end ${await sharedValue(name, 'duration_s - lift_at_s', "fault <> 'none'")} s after`,
    ];
  },
  async library(name) {
    const means = `SELECT campaign, dqlite_version, avg(disruption_s) AS mean_s ${RUNS} GROUP BY ALL`;
    const bestOfEachRelease = `SELECT arg_min(campaign, mean_s) AS best FROM (${means}) GROUP BY dqlite_version`;
    const data = await openCommitted(name);
    const libraries = await data.query<{ version: string }>(
      `SELECT DISTINCT split_part(go_dqlite_version, '-', 1) AS version
       FROM runs JOIN (${bestOfEachRelease}) ON best = 'library-' || debian_release`,
    );
    return [`shortest with go-dqlite ${libraries.map(({ version }) => version)}.`];
  },
  async reference(name) {
    const verdicts = (await claims(await openCommitted(name))).map(({ verdict }) => verdict);
    const count = (wanted: string): number => verdicts.filter((verdict) => verdict === wanted).length;
    assert.equal(count('an artefact'), 1);
    return [
      'the 2022 evaluation',
      `its ${verdicts.length} claims, ${count('holds')} hold in direction, and ${count('undecided')} are undecided`,
    ];
  },
  async settings(name) {
    const meanOutage = (where: string) =>
      ofRuns(name, 'avg(disruption_s)', `scenario = 'frozen' AND ${where}`);
    const short = await meanOutage("campaign LIKE '%short-timeouts'");
    const others = "scenario = 'frozen' AND campaign NOT LIKE '%short-timeouts'";
    assert.equal(await ofRuns(name, 'count_if(recovered)', others), 0);
    return [
      'MicroK8s',
      `mean outage of ${short.toFixed(1)} s`,
      `after ${await sharedValue(name, 'round(disruption_s)', others)} s`,
    ];
  },
  async 'silent-loss'(name) {
    const minutes = await sharedValue(
      name,
      'round(disruption_s / 60)',
      "scenario = 'silent-loss-leader-long'",
    );
    assert.ok((await ofRuns(name, 'avg((disruption_s < 30)::INT)', "scenario LIKE '%retries-client'")) > 0.8);
    assert.equal(await ofRuns(name, 'count_if(recovered)', "scenario LIKE '%retries'"), 0);
    return [`lasted ${minutes} minutes`, 'tcp_retries2 usually cut it to under 30 s'];
  },
  async 'slow-follower'(name) {
    assert.equal((await ratesDuringFault(name, "kind = 'write'")).minShareInTime, 1);
    return [`up to ${await ofRuns(name, 'max(severity)')} ms`, 'all writes succeeded within 1 s'];
  },
  async sweeps(name) {
    for (const fault of ['network-delay', 'network-loss']) {
      const mildest = `${WRITES_IN_TIME} AND fault = '${fault}' AND severity = 1 GROUP BY ALL`;
      assert.ok((await queryNumber(name, `SELECT in_time FROM (${mildest})`)) < 0.5);
    }
    assert.equal(await ofRuns(name, 'max(disruption_s)', "target_role = 'follower'"), 0);
    return [
      '1 ms of network delay or 1% packet loss',
      `end ${await sharedValue(name, 'duration_s - lift_at_s', "fault <> 'none'")} s after`,
    ];
  },
  async verdicts(name) {
    const affected = await versions(name, "consistency = 'invalid'");
    return [
      `dqlite ${affected.replace(/\.\d+$/, '')} node`,
      `last ${await sharedValue(name, 'duration_s')} s`,
    ];
  },
  async 'verdicts-limits'(name) {
    assert.equal(await countRuns(name, "consistency <> 'valid'"), 0);
    return [`last ${await sharedValue(name, 'duration_s')} s`];
  },
  async 'shipped/example'(name) {
    const crash = "fault = 'crash' AND target_role = 'leader'";
    assert.equal(await ofRuns(name, 'count_if(NOT recovered)', crash), 3);
    return [
      `runs of only ${await sharedValue(name, 'duration_s', `${crash} AND NOT recovered`)} s`,
      `a run of ${await sharedValue(name, 'duration_s', `${crash} AND recovered`)} s recovered`,
    ];
  },
  async 'shipped/databases'(name) {
    const short = "scenario = 'killed' AND node_settings LIKE '%short%'";
    assert.ok((await ofRuns(name, 'max(failover_s)', `${short} AND database NOT LIKE 'postgres%'`)) < 1);
    const frozen = `SELECT avg(disruption_s) AS mean_s ${RUNS} AND scenario = 'frozen' AND recovered GROUP BY database`;
    assert.ok((await queryNumber(name, `SELECT min(mean_s) FROM (${frozen})`)) > 30);
    return ['crashed leader in under 1 s', 'mean outage of over 30 s'];
  },
  async 'shipped/failover'(name) {
    const data = await openCommitted(name);
    const losing = await data.query<{ database: string }>(
      `SELECT DISTINCT database ${RUNS} AND lost_writes > 0 ORDER BY database`,
    );
    assert.deepEqual(
      losing.map(({ database }) => database),
      ['mongodb-w1', 'postgres', 'valkey', 'valkey-detector'],
    );
    return ['Valkey, asynchronous PostgreSQL, and MongoDB with w=1'];
  },
  async 'shipped/disks'(name) {
    const seconds = await queryNumber(name, 'SELECT mode(round(seconds)) FROM performance');
    return [`mostly of ${seconds} s`];
  },
};

test.for(COMMITTED_DATASETS)('the numbers in the summary of data/%s are those of the data', async (name) => {
  const { summary = '' } = await readDataPackage(packagePath('data', name));
  let unchecked = summary;
  for (const phrase of (await PHRASES[name]?.(name)) ?? []) {
    assert.ok(summary.includes(phrase), `expected “${phrase}” in: ${summary}`);
    unchecked = unchecked.replace(phrase, '');
  }
  assert.doesNotMatch(unchecked, /\d/);
});
