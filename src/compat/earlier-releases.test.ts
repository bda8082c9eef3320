import assert from 'node:assert/strict';
import { test } from 'vitest';
import { releasedColumns, TABLES } from '../../test/helpers/data/released-columns.js';
import { ALL_TABLES, PACKED_TABLES } from '../open/tables.js';
import { EARLIER_RELEASES, isUpTo, unknownTo } from './earlier-releases.js';

test.for(EARLIER_RELEASES)(
  'every column and value that %s did not declare is listed as unknown to it',
  (release) => {
    const unknown = unknownTo(release);
    const tables = isUpTo(release, '0.5.0') ? ALL_TABLES : PACKED_TABLES;
    for (const { name: table, file, columns } of tables) {
      const released = releasedColumns(release, file);
      if (!file.startsWith('results/')) assert.equal(unknown.table(table), !released, table);
      // packages for these releases have no estimates
      if (!released || (table === 'estimates' && isUpTo(release, '0.3.0'))) continue;
      for (const { name, oneOf = [], optional } of columns) {
        const column = released.get(name);
        assert.equal(unknown.column(table, name), !column, `${table}.${name}`);
        if (!column) continue;
        // only runs with the workload `own` have the operation type `request`
        const values = oneOf.filter(
          (value) => value !== 'request' || !unknown.value('runs', 'workload', 'own'),
        );
        for (const value of optional ? ['', ...values] : values)
          assert.equal(
            unknown.value(table, name, value),
            !column.accepts(value),
            `${table}.${name} = ${value}`,
          );
      }
    }
  },
);

/** The columns added since a release whose names another table with `run_id` has. Each makes a join of the two ambiguous. */
function clashesSince(release: string): string[] {
  const tables = PACKED_TABLES.filter(({ columns }) => columns.some(({ name }) => name === 'run_id'));
  return tables.flatMap((table) => {
    const released = TABLES[release]?.[table.file]?.split(',').map((text) => text.replace(/[?=].*/, ''));
    const others = tables.filter((other) => other !== table).flatMap(({ columns }) => columns);
    return table.columns
      .filter(
        ({ name }) => released && !released.includes(name) && others.some((other) => other.name === name),
      )
      .map(({ name }) => `${table.name}.${name}`);
  });
}

test('no new column has a name that exists in a table that joins on run_id', () => {
  assert.ok(TABLES['0.8.0']);
  assert.deepEqual(clashesSince('0.8.0'), []);
});

test('the columns of 0.8.0 that made joins ambiguous are found', () => {
  const percentiles = ['p90_ms', 'p95_ms', 'p999_ms'];
  assert.deepEqual(clashesSince('0.7.0').sort(), [
    ...[...percentiles, 'source'].map((name) => `performance.${name}`),
    ...percentiles.map((name) => `run_totals.${name}`),
    'stated_outages.recovered',
  ]);
});
