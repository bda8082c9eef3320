import { UserError } from '../../common/errors.js';
import { type Duck, literal, runSql } from '../../dataset/duck.js';
import type { OfDatabase } from '../../vocabulary/databases.js';
import { cached } from './query.js';

const DATABASES_SQL = `SELECT DISTINCT coalesce(database, 'dqlite') AS name FROM runs ORDER BY name`;

export const databasesOf = cached((data) =>
  data.query<OfDatabase>('SELECT DISTINCT database, database_label FROM runs ORDER BY ALL'),
);

/**
 * Hides the runs of all other databases. Outputs find their runs in the table `runs`, so they then show only this database, or those of a list with commas.
 * Returns their names.
 * @throws UserError if no run has this database
 */
export async function restrictToDatabase(duck: Duck, database: string): Promise<string[]> {
  const names = (await runSql<{ name: string }>(duck, DATABASES_SQL)).map(({ name }) => name);
  // the name of a user's system may have a comma
  const chosen = names.includes(database) ? [database] : database.split(',').map((name) => name.trim());
  const unknown = chosen.find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new UserError(`unknown database: ${unknown}\nThe dataset has runs of: ${names.join(', ')}`);
  // DuckDB looks for a name among the temporary tables first
  await duck.connection.run(
    `CREATE TEMP TABLE runs AS FROM runs WHERE coalesce(database, 'dqlite') IN (${chosen.map((name) => literal(name)).join(', ')})`,
  );
  return chosen;
}
