import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { closeCommitted, openCommitted } from '../../../test/helpers/data/committed-datasets.js';
import { packagePath } from '../../common/paths.js';
import { losingSystems } from '../../format/failover/glance.js';
import { cellsOf } from '../../format/matrix/matrix.js';
import { readComparison } from './comparison-cells.js';

afterAll(closeCommitted);

const DATA = 'shipped/restarts';

/** Each key is written once, so a write is lost if the last read of its key has another value. */
const WRITES = `
  SELECT run_id, done_ns, argument IS DISTINCT FROM found AS is_lost
  FROM (FROM attempts WHERE op = 'write' AND outcome = 'ok')
  LEFT JOIN (SELECT run_id, key, arg_max_null(result, sent_ns) AS found FROM attempts WHERE op = 'read' AND outcome = 'ok' GROUP BY ALL)
    USING (run_id, key)`;

test('plain SQL finds the lost and the verified writes of each run in its requests', async () => {
  const data = await openCommitted(DATA);
  assert.deepEqual(
    await data.query(
      `SELECT run_id, count_if(is_lost)::INTEGER AS lost, count_if(NOT is_lost)::INTEGER AS kept FROM (${WRITES}) GROUP BY ALL ORDER BY ALL`,
    ),
    await data.query(
      'SELECT run_id, lost_writes::INTEGER AS lost, verified_writes::INTEGER AS kept FROM impact WHERE lost_writes IS NOT NULL ORDER BY ALL',
    ),
  );
});

type Loss = Record<'logged' | 'lost' | 'acknowledged', number> & { unit: string };

/** The trial of a driver writes two keys. The warm-up writes a third, after the disks have been synced. */
const OTHER_KEYS = { synced: 2, all: 3 };

/** How many writes are lost, by what the system tells. `acknowledged` counts until the time at which it told that. */
const LOST_BY: Readonly<Record<string, (run: Loss) => number>> = {
  'messages restored': ({ logged, acknowledged }) => acknowledged + OTHER_KEYS.synced - logged,
  'keys kept': ({ logged, acknowledged }) => acknowledged + OTHER_KEYS.all - logged,
  'rows on no node': ({ logged }) => logged,
};

test('the system’s own log or data confirms each loss, to the write', async () => {
  const runs = await (await openCommitted(DATA)).query<Loss>(
    `SELECT run_id, unit, logged::INTEGER AS logged, count_if(is_lost)::INTEGER AS lost,
       count_if(time_ns IS NULL OR done_ns <= time_ns)::INTEGER AS acknowledged
     FROM (${WRITES}) FULL JOIN read_csv($path) USING (run_id) GROUP BY ALL HAVING lost > 0 OR unit IS NOT NULL`,
    { path: packagePath('data', DATA, 'losses-in-logs.csv') },
  );
  assert.deepEqual(new Set(runs.map(({ unit }) => unit)), new Set(Object.keys(LOST_BY)));
  assert.deepEqual(
    runs.filter((run) => LOST_BY[run.unit]!(run) !== run.lost),
    [],
  );
});

test('the comparison takes a cell from here wherever there is one, and its first picture shows who loses writes', async () => {
  const { matrix, glance, datasetOf } = await readComparison();
  const taken = cellsOf(matrix).filter((one) => datasetOf(one) === 'restarts');
  const measured = await (await openCommitted(DATA)).query<{ cell: string }>(
    `SELECT DISTINCT database || ' ' || scenario AS cell FROM runs WHERE campaign <> 'restarts' ORDER BY ALL`,
  );
  assert.deepEqual(
    taken.map(({ database, scenario }) => `${database} ${scenario}`).sort(),
    measured.map(({ cell }) => cell),
  );
  assert.equal(glance.cells.length, glance.systems.length * glance.faults.length);
  assert.deepEqual(losingSystems(glance), ['NATS JetStream', 'Valkey with Sentinel', 'PostgreSQL']);
});
