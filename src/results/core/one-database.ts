import { UserError } from '../../common/errors.js';
import { type Duck, literal, runSql } from '../../dataset/duck.js';
import type { OfDatabase } from '../../vocabulary/databases.js';
import { cached } from './query.js';

const DATABASES_SQL = `SELECT DISTINCT coalesce(database, 'dqlite') AS name FROM runs ORDER BY name`;

export const databasesOf = cached((data) =>
  data.query<OfDatabase>('SELECT DISTINCT database, database_label FROM runs ORDER BY ALL'),
);

/**
 * Hides the runs of all other databases. Outputs find their runs in the table `runs`, so they then show only this database.
 * @throws UserError if no run has this database
 */
export async function restrictToDatabase(duck: Duck, database: string): Promise<void> {
  const names = (await runSql<{ name: string }>(duck, DATABASES_SQL)).map(({ name }) => name);
  if (!names.includes(database))
    throw new UserError(`unknown database: ${database}\nThe dataset has runs of: ${names.join(', ')}`);
  // DuckDB looks for a name among the temporary tables first
  await duck.connection.run(
    `CREATE TEMP TABLE runs AS FROM runs WHERE coalesce(database, 'dqlite') = ${literal(database)}`,
  );
}
