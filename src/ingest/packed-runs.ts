import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readTable } from '../common/read-table.js';
import { PACKAGE_FILE } from '../dataset/files.js';
import { NOT_KNOWN, TABLES } from '../dataset/schema.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import type { Log } from './logs/log.js';
import type { RunSettings } from './told-run.js';

/** Returns the settings of a run in the requests.csv of a package, from the runs.csv beside it. Undefined for any other log. */
export function packedSettings({ files, runName }: Log): RunSettings | undefined {
  const folder = dirname(files[0]!.path);
  const path = join(folder, TABLES.runs.file);
  if (runName === undefined || !existsSync(path) || !existsSync(join(folder, PACKAGE_FILE))) return undefined;
  const row = readTable(path, ['run_id']).find(({ fields }) => fields['run_id'] === runName);
  if (!row) return undefined;
  const text = (column: string) => (row.fields[column] !== 'none' && row.fields[column]) || undefined;
  const number = (column: string) => (Number.isFinite(Number(text(column))) ? Number(text(column)) : null);
  const time = (column: string) => {
    const isDuringLoad = text('fault') && (number(column) ?? Number.NaN) < (number('duration_s') ?? 0);
    return isDuringLoad ? { text: String(number(column)), place: row.place(column) } : undefined;
  };
  return {
    scenario: text('scenario') ?? runName,
    database: text('database') ?? NOT_KNOWN,
    fault: text('fault') ?? NO_FAULT,
    target_role:
      (['none', 'leader', 'follower'] as const).find((role) => role === row.fields['target_role']) ??
      NOT_KNOWN,
    severity: number('severity'),
    severity_unit: text('severity_unit') ?? null,
    workers: number('workers'),
    duration_s: number('duration_s') ?? Number.NaN,
    arrivals: text('arrivals') === 'open' ? 'open' : 'closed',
    stated: { inject: time('inject_at_s'), lift: time('lift_at_s') },
  };
}
