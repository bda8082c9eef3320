import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ALL_TABLES, PACKED_TABLES } from '../open/tables.js';
import { releasedColumns } from '../tools/testing/released-columns.js';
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
