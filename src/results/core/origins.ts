// What identifies a run in another dataset, where it may have another ID.

import type { Queryable } from './query.js';

/** Where a run was measured or read. */
export interface Origin {
  run_id: string;
  /** Its start and the checksums of its files; empty if it has neither. */
  source: string;
  /** These stand for its machines, whose names `pack` changes. */
  cpus: string;
  /** For a row of a table, in which other trials may have equal values: its line or trial, and its configuration. */
  row: string | null;
}

/** A run that is named after its file may be renamed with it. Runs that were split from one file are named `FILE, run NAME`. */
const ORIGINS_SQL = `
  WITH named AS (SELECT *, string_split(run_id, '/')[-1] AS name FROM runs), files AS (
    SELECT run_id, list_sort(list(sha256 || regexp_extract(file, ', run .*')))::VARCHAR AS checksums,
      bool_and(lines = 0 AND NOT contains(file, name)) AS is_row
    FROM sources JOIN named USING (run_id) GROUP BY run_id
  )
  SELECT run_id, concat(started_at, checksums) AS source,
    concat(host_cpu_model, regexp_extract_all(machines, '"host_cpu_model": ?"[^"]*"')::VARCHAR) AS cpus,
    if(is_row, concat_ws(chr(10), name, database, fault, target_role, severity, workers, client_settings), NULL) AS row
  FROM named LEFT JOIN files USING (run_id)`;

export const originsOf = (data: Queryable): Promise<Origin[]> => data.query<Origin>(ORIGINS_SQL);
