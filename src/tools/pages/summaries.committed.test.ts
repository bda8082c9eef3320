import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import {
  closeCommitted,
  countRuns,
  leastInTime,
  openCommitted,
  queryNumber,
} from '../../../test/helpers/data/committed-datasets.js';
import { packagePath } from '../../common/paths.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { NOT_REPLACED } from '../../results/core/run-filters.js';
import { claims } from '../../results/performance/claims.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';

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

/** For each dataset, the phrases of its summary that have numbers, with the numbers of the data. */
const PHRASES: Readonly<Record<string, (name: string) => Promise<string[]>>> = {
  async 'leader-lost'(name) {
    const runs = await countRuns(name, "scenario = 'frozen'");
    const waiting = await countRuns(name, "scenario = 'frozen' AND coalesce(first_write_s > 20, true)");
    return [`after 20 s in ${waiting} of ${runs} runs`];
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
    assert.equal(await leastInTime(name, "kind = 'write'"), 1);
    return [`up to ${await ofRuns(name, 'max(severity)')} ms`, 'all writes succeeded within 1 s'];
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
