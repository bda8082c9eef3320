import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { literal, openDuck, readFilesSql, runSql } from '../../dataset/duck.js';
import { addAttempts } from './write-attempts.js';

test('the attempts of logs join those of captures, in the order of their runs', async (context) => {
  const folder = temporaryFolder(context);
  const [all, more] = [join(folder, 'attempts.parquet'), join(folder, 'more.parquet')];
  using duck = await openDuck();
  const write = (path: string, runs: string) =>
    duck.connection.run(
      `COPY (SELECT unnest(${runs}) AS run_id, 0 AS operation, 1 AS attempt) TO ${literal(path)}`,
    );
  await write(all, "['a', 'c']");
  await write(more, "['b']");
  await addAttempts(duck, all, more);
  const rows = await runSql<{ run_id: string }>(duck, `FROM ${readFilesSql(all)}`);
  assert.deepEqual(
    rows.map(({ run_id }) => run_id),
    ['a', 'b', 'c'],
  );
  assert.deepEqual(readdirSync(folder), ['attempts.parquet']);
});
