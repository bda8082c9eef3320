// Makes the rows of a dataset for runs that only have totals.

import { basename } from 'node:path';
import { checksum } from '../../common/checksum.js';
import { groupBy } from '../../common/group.js';
import { NOT_KNOWN, type Row } from '../../dataset/schema.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import type { Flag } from '../../vocabulary/flags.js';
import { OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { findSettings, type Mapping } from '../mapping.js';
import { IMPORTED_COLUMNS, type RunToIngest } from '../run.js';
import type { RunSettings } from '../told-run.js';
import { meansNoFault } from './fault-words.js';
import type { TotalsLocation } from './find.js';

/** A mapping counts before the run's file, and the file before the options. */
export function describeTotalsRun(
  location: TotalsLocation,
  mapping: Mapping,
  options: { shared: RunSettings; unmapped: RunSettings },
): RunToIngest {
  const { settings: own, totals, tool, problem } = location.run;
  const mapped = findSettings(location, mapping);
  const told = { ...options.shared, ...(!mapped && options.unmapped), ...own, ...mapped };
  // one row of a mapping cannot tell the faults of all rows of a table
  if (own.fault) Object.assign(told, own, { scenario: undefined });
  if (told.fault && meansNoFault(told.fault)) Object.assign(told, { fault: NO_FAULT, target_role: 'none' });
  if (own.fault && told.target_role === NOT_KNOWN)
    told.target_role = options.unmapped.target_role ?? NOT_KNOWN;
  told.facts = { ...own.facts, ...mapped?.facts };
  const { stated, facts, faultDetails, hasOnlySettings, ...columns } = told;
  const isUnknown = !told.fault && mapping.size > 0;
  const isPartOfRun = stated?.lift || stated?.inject?.some(({ text }) => !/^[0.]+\D*$/.test(text));
  const note = isPartOfRun ? 'of the whole run, although the fault lasted only for a part of it' : null;
  return {
    folder: location.folder,
    row: {
      ...IMPORTED_COLUMNS,
      run_id: location.name,
      fault: isUnknown ? NOT_KNOWN : NO_FAULT,
      target_role: isUnknown ? NOT_KNOWN : 'none',
      run_flags: isUnknown ? ('not_mapped' satisfies Flag) : null,
      workload: OWN_WORKLOAD,
      duration_s: Math.max(0, ...totals.map(({ seconds }) => seconds ?? 0)),
      driver_node: 'client',
      driver_role: 'client',
      database: NOT_KNOWN,
      client_version: tool ?? null,
      ...columns,
      scenario: location.name,
      ...(problem && { status: 'failed', status_reason: problem }),
    },
    told,
    totals: totals.map((one) => ({
      ...one,
      seconds: one.seconds ?? told.duration_s ?? null,
      note: one.note ?? note,
    })),
    benchmarkFiles: [],
    clientFolder: null,
    checksums: new Map(),
    events: [],
    evidence: [],
    samples: [],
    problems: [],
    notes: isUnknown ? ['no mapping describes this run (see --mapping), so its fault is unknown'] : [],
  };
}

export function totalsRows(runs: readonly RunToIngest[]): Row<'run_totals'>[] {
  return runs.flatMap(({ row: { run_id }, totals = [] }) => totals.map((one) => ({ run_id, ...one })));
}

/** The counts of lines are those of files of requests, so they are 0. */
export async function totalsSources(runs: readonly RunToIngest[]): Promise<Row<'sources'>[]> {
  const sources: Row<'sources'>[] = [];
  const lines = { lines: 0, lines_kept: 0, lines_layout: 0, lines_cut: 0, lines_refused: 0 };
  for (const [path, own] of groupBy(
    runs.filter(({ totals }) => totals),
    ({ folder }) => folder,
  )) {
    const file = { file: basename(path), worker: null, op: null, ...(await checksum(path)), ...lines };
    for (const { row } of own) sources.push({ run_id: row.run_id, ...file });
  }
  return sources;
}
