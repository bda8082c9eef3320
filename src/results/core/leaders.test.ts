import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openDuck, runSql } from '../../dataset/duck.js';
import { LEADER_CHANGES_SQL } from './leaders.js';

/** Returns when the leader `a` was lost, after a fault at 0 s. The watch reports one of the changes each second. */
async function lostAt(fault: string, ...changes: string[]) {
  using duck = await openDuck();
  const events = ['a', ...changes].map(
    (one, s) => `(${s * 1e9}, ${one.length === 1 ? `'${one}', NULL` : `NULL, '${one}'`})`,
  );
  await duck.connection.run(`
    CREATE TABLE events AS SELECT 'run' AS run_id, 'leader_changed' AS event, * FROM (VALUES ${events}) AS _(time_ns, node, detail);
    CREATE TABLE runs AS SELECT 'run' AS run_id, '${fault}' AS fault, 'leader' AS target_role, NULL::DOUBLE AS return_at_s;
    CREATE TABLE load_times AS SELECT 'run' AS run_id, 0 AS start_ns, 0 AS fault_ns, 60e9 AS end_ns`);
  return (await runSql<{ leader_lost_s: number | null }>(duck, LEADER_CHANGES_SQL))[0]!.leader_lost_s;
}

test('a killed or frozen leader is lost from its silence on', async () => {
  assert.equal(await lostAt('crash', 'silent', 'no leader', 'b'), 1);
  assert.equal(await lostAt('pause', 'silent', 'a'), 1);
});

test('a leader that only answered late was not lost', async () => {
  assert.equal(await lostAt('disk-full', 'silent', 'a'), null);
  assert.equal(await lostAt('disk-full', 'silent', 'a', 'silent', 'no leader'), 3);
});
