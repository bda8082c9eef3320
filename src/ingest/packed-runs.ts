import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readTable, type TableRow } from '../common/read-table.js';
import { trueText } from '../dataset/csv-file.js';
import { PACKAGE_FILE } from '../dataset/files.js';
import { NOT_KNOWN, TABLES } from '../dataset/schema.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import type { Log } from './logs/log.js';
import type { StatedRun } from './stated-run.js';

/** Returns the name of a run in a log, without the apostrophe that `pack` puts before a name such as `=a`. */
export function trueRunName(logPath: string, cell: string): string {
  return trueText(dirname(logPath), basename(logPath), cell);
}

/** Returns the settings of a run in the requests.csv of a package, from the runs.csv beside it. Undefined for any other log. */
export function packedSettings({ files, runName: cell }: Log): StatedRun | undefined {
  const folder = dirname(files[0]!.path);
  const runName = cell && trueRunName(files[0]!.path, cell);
  const path = join(folder, TABLES.runs.file);
  if (runName === undefined || !existsSync(path) || !existsSync(join(folder, PACKAGE_FILE))) return undefined;
  const cellOf = ({ fields }: TableRow, column: string) =>
    trueText(folder, TABLES.runs.file, fields[column] ?? '');
  const row = readTable(path, ['run_id']).find((one) => cellOf(one, 'run_id') === runName);
  if (!row) return undefined;
  const text = (column: string) => (row.fields[column] !== 'none' && cellOf(row, column)) || undefined;
  const number = (column: string) => (Number.isFinite(Number(text(column))) ? Number(text(column)) : null);
  const time = (column: string) => {
    const isDuringLoad = text('fault') && (number(column) ?? Number.NaN) < (number('duration_s') ?? 0);
    return isDuringLoad ? [{ text: String(number(column)), place: row.place(column) }] : undefined;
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
