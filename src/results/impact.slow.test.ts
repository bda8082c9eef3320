import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import { packagePath } from '../common/paths.js';
import { withDataset } from '../open/dataset.js';
import { subset } from '../sharing/rewrite/subset.js';
import { impactByRun, impacts } from './derived/impacts.js';
import { leaderLosses } from './derived/leader-losses.js';
import { leftOutWarning } from './derived/left-out.js';

const of = (scenario: string, trial = 1) =>
  ({ fault: 'pause', target_role: 'leader', scenario, trial }) as const;
const outage = { fromS: 5, toS: 9 };
const data = await openDatasetOfLoads(afterFile, {
  calm: { verify: {} },
  'down-t1': { outage, unknown: 3, verify: {}, run: of('down') },
  'down-t2': { outage: { fromS: 5, toS: 15 }, verify: {}, run: of('down', 2) },
  third: { outage: { fromS: 5, toS: 5.01 }, hanging: { fromS: 5, toS: 16 }, run: of('third') },
  refused: {
    outage: { fromS: 5, toS: 5.01 },
    failing: { fromS: 6, toS: 10, only: 'write' },
    run: of('refused'),
  },
  endless: { outage: { fromS: 5, toS: 20 }, run: of('endless') },
  hiccup: { outage, failing: { fromS: 18, toS: 19 }, run: of('hiccup') },
  closed: { outage, arrivals: 'closed', run: of('closed') },
  lossy: {
    outage,
    verify: { lost: { fromS: 3, toS: 5 } },
    run: { ...of('lossy'), consistency_expected: 'serializability' },
  },
  unread: { outage, verify: { unread: 7 }, run: of('unread') },
});
const byRun = await impactByRun(data);
const near = (actual: number | null | undefined, expected: number) =>
  assert.ok(Math.abs(actual! - expected) < 0.06, `${actual}, expected ${expected}`);

test('downtime is the time in which requests were not served within 1 s', () => {
  const { downtime_s, longest_gap_s, failover_s, recovered } = byRun.get('down-t1')!;
  near(downtime_s, 3); // requests of the last second of the outage are still served in time
  near(longest_gap_s, 4);
  assert.deepEqual([failover_s, recovered], [2, true]);
});

test('ten seconds in which a third of the requests hang are 3.3 s', () =>
  near(byRun.get('third')!.downtime_s, 3.35));

test('requests that fail at once count as downtime, and as failed, but are not in doubt', () => {
  const { downtime_s, failed, in_doubt } = byRun.get('refused')!;
  assert.deepEqual([downtime_s, failed, in_doubt], [2, 200, 0]);
  assert.deepEqual([byRun.get('down-t1')!.failed, byRun.get('down-t1')!.in_doubt], [3, 3]);
});

test('service is not back if only the end of the run brought it back', () => {
  assert.equal(byRun.get('endless')!.recovered, false);
});

test('service is not back if a bad second follows the outage soon, and few good ones follow that', () => {
  assert.equal(byRun.get('hiccup')!.recovered, false);
});

test('a closed loop has a longest gap, but no downtime', () => {
  assert.deepEqual([byRun.get('closed')!.downtime_s, byRun.get('closed')!.recovered], [null, true]);
  near(byRun.get('closed')!.longest_gap_s, 4);
});

test('a run without a fault has a row, and no failover', () => {
  const { downtime_s, longest_gap_s, failover_s, lost_writes, verified_writes } = byRun.get('calm')!;
  assert.deepEqual([downtime_s, failover_s, lost_writes, verified_writes], [0, null, 0, 1000]);
  near(longest_gap_s, 0);
});

test('writes are lost, verified or unverified, and the verdict follows', async () => {
  const rows = await data.query(
    `SELECT lost_writes, verified_writes, unverified_writes, consistency FROM impact JOIN runs USING (run_id)
     WHERE run_id IN ('down-t2', 'lossy', 'unread') ORDER BY run_id`,
  );
  assert.deepEqual(rows.map(Object.values), [
    [0, 1000, 0, 'valid'],
    [100, 900, 0, 'invalid'], // serializability allows it, but dqlite promises that writes stay
    [0, 993, 7, 'unknown'],
  ]);
});

test('over trials there are the mean, its interval, the range, and whether it is a lower bound', async () => {
  const downtimeOf = async (name: string) =>
    (await impacts(data)).find(({ scenario }) => scenario === name)!.estimates.downtime_s!;
  const { value, low, high, min, max, trials, lower_bound } = await downtimeOf('down');
  for (const [actual, expected] of [
    [value, 6],
    [min, 3],
    [max, 9],
  ])
    near(actual, expected!);
  assert.ok(low! < min && high! > max);
  assert.deepEqual([trials, lower_bound, (await downtimeOf('endless')).lower_bound], [2, false, true]);
});

test('a dataset that leaves out requests keeps the table, and warns those who query them', async (context) => {
  const out = join(temporaryFolder(context), 'small');
  await subset(data.folder, out, { operationsOfRuns: ['calm'] });
  await withDataset(out, async (small) => {
    assert.deepEqual(await impactByRun(small), byRun);
    assert.match((await leftOutWarning(small, 'select count(*) from requests'))!, /only 1 of its 10 runs/);
    assert.equal(await leftOutWarning(small, 'select count(*) as requests from seconds'), undefined);
    assert.equal(
      await leftOutWarning(small, 'select kind, n as requests from errors order by kind, requests'),
      undefined,
    );
    assert.ok(await leftOutWarning(small, 'select count(*) from runs r, requests'));
  });
  assert.equal(await leftOutWarning(data, 'requests'), undefined);
});

test('show tables lists the documented tables', async () => {
  const names = (await data.query<{ name: string }>('SHOW TABLES;')).map(({ name }) => name);
  for (const name of ['runs', 'requests', 'impact', 'estimates']) assert.ok(names.includes(name), name);
  assert.deepEqual(
    names.filter((name) => /^stored_|^(availability|tallies|load_times)$/.test(name)),
    [],
  );
});

test('show tables hides what the migration of format 1 needed', () =>
  withDataset(packagePath('test/fixtures/dataset-1'), async (oldest) => {
    assert.deepEqual(await oldest.query('show tables'), await data.query('show tables'));
  }));

test('in measured runs, only another node is a new leader, and a write of the leaving leader ends no outage', () =>
  withDataset(packagePath('data/shipped/databases'), async (measured) => {
    const rows = await impactByRun(measured);
    // the watch missed the frozen leader for 4 ms, and then saw it again
    near(rows.get('frozen-registers-w08-postgres-t4')!.failover_s, 34.9);
    const losses = await leaderLosses(measured);
    assert.deepEqual(
      losses.filter(({ scenario }) => scenario === 'cpu-starved'),
      [],
    );
    const handover = losses.find((one) => one.scenario === 'handed-over' && one.database === 'postgres')!;
    assert.ok(handover.recovered.every(({ firstWrite }) => firstWrite.time > 1.9));
  }));
