import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { WriteCounts } from '../dataset/checked-writes.js';
import { type Row, TABLES } from '../dataset/schema.js';
import { type CheckedRun, checkDataset } from './check-dataset.js';

/** Fills in the consistency columns of `runs`, in place. Does nothing if the dataset has no attempts. */
export async function judgeRuns(
  folder: string,
  runs: readonly Row<'runs'>[],
  writeCounts?: ReadonlyMap<string, WriteCounts>,
): Promise<void> {
  if (!existsSync(join(folder, TABLES.attempts.file))) return;
  const rows = new Map(runs.map((row) => [row.run_id, row]));
  for await (const checkedRun of checkDataset(folder, undefined, {}, writeCounts)) {
    const { run_id, verdict, model, reason } = checkedRun;
    Object.assign(rows.get(run_id)!, {
      consistency: verdict,
      consistency_model: verdict === 'unknown' ? null : model,
      consistency_reason: reason,
      consistency_witness: witnessJson(checkedRun),
    } satisfies Partial<Row<'runs'>>);
  }
}

/** Returns the operations that prove a run's anomaly (the witness) as JSON, or null if there are none. Times are Unix time in ns. */
function witnessJson({ witness, first_ns }: CheckedRun): string | null {
  // the JSON is built by hand, because JSON.stringify refuses a bigint, and a number would round Unix time to 256 ns
  const unixNs = (ns: number | null) => (ns === null ? 'null' : String(first_ns + BigInt(ns)));
  const objects = witness.map(({ sent_ns, done_ns, ...rest }) => {
    const fields = Object.entries(rest).map(([name, value]) => `"${name}":${JSON.stringify(value)}`);
    return `{${[...fields, `"sent_ns":${unixNs(sent_ns)}`, `"done_ns":${unixNs(done_ns)}`].join(',')}}`;
  });
  return objects.length > 0 ? `[${objects.join(',')}]` : null;
}
