import { createTable } from '../dataset/append.js';
import { type Duck, runSql } from '../dataset/duck.js';
import { parameterRows } from '../dataset/run-values.js';
import { type Row, TABLES } from '../dataset/schema.js';

type ImportedRun = Pick<Row<'runs'>, 'run_id' | 'arrivals'> & { client_settings: string };

/** Up to format 5, a dataset has no table `run_values`. The parameters in which its imported runs differ are in `client_settings`. */
export async function deriveRunValues(duck: Duck): Promise<void> {
  const runs = await runSql<ImportedRun>(
    duck,
    `SELECT run_id, arrivals, client_settings FROM runs WHERE source = 'imported' AND client_settings IS NOT NULL`,
  );
  if (runs.length === 0) return;
  const rows = parameterRows(runs.map((row) => ({ row, parameters: parametersIn(row.client_settings) })));
  await duck.connection.run('DROP VIEW run_values');
  await createTable(duck, TABLES.run_values, 'run_values', rows);
}

function parametersIn(json: string): Record<string, string> {
  const settings = Object.entries(JSON.parse(json));
  return Object.fromEntries(settings.map(([name, value]) => [name, String(value)]));
}
