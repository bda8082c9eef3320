import { type FaultVariant, formatFaultVariant } from '../vocabulary/fault-labels.js';
import type { Catalog } from './catalog.js';
import { literal } from './duck.js';
import { type TableDef, varchar } from './schema.js';

/** A view, because labels belong to the program and may change, while `runs.fault` stays for ever. */
export const FAULT_LABELS = {
  name: 'fault_labels',
  file: 'fault_labels.csv',
  row: 'a run, with the name that figures and pages give its fault',
  sortedBy: ['run_id'],
  columns: [
    varchar('run_id', 'The run'),
    varchar(
      'fault_label',
      'Such as Freeze. Unlike runs.fault, it tells Crash, Crash and restart, and Host failure apart',
    ),
  ],
} as const satisfies TableDef;

export function declareFaultLabels(catalog: Catalog): void {
  const variants = `SELECT run_id, fault, coalesce(lift_at_s < duration_s, false) AS lifted, coalesce(node_address, '') AS node_address FROM runs`;
  catalog.declareView(FAULT_LABELS.name, async (earlier) => {
    const all = await earlier.query<Required<FaultVariant>>(
      `SELECT DISTINCT * EXCLUDE (run_id) FROM (${variants})`,
    );
    const rows = all.map(
      (one) =>
        `(${literal(one.fault)}, ${one.lifted}, ${literal(one.node_address!)}, ${literal(formatFaultVariant(one))})`,
    );
    return `SELECT run_id, fault_label FROM (${variants})
      NATURAL JOIN (VALUES ${rows.join(', ')}) AS labels (fault, lifted, node_address, fault_label) ORDER BY run_id`;
  });
}
