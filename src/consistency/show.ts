import { counted } from '../common/counted.js';
import { rowWidth } from '../common/output.js';
import { indent } from '../common/say.js';
import { splitTable } from '../common/split-table.js';
import { EXPECTED_MODEL } from '../vocabulary/models.js';
import type { CheckedRun } from './check-dataset.js';
import type { RunVerdict, WitnessOperation } from './judge.js';

/** Formats a run's verdict as one line, then the reason, and the operations that prove it. Times are in ms since the first request. */
export function formatVerdict(run: CheckedRun): string {
  const { run_id, reason, witness, writes } = run;
  const loss = writes.lost_writes > 0 ? `, ${counted(writes.lost_writes, 'write')} LOST` : '';
  const line = `${verdictLine(run_id, run)}${loss}\n`;
  if (reason === null) return line;
  const table = witness.length === 0 ? '' : indent(indent(witnessTable(witness)));
  return `${line}  ${reason}\n${table}`;
}

export function verdictLine(name: string, { model, expected, verdict }: RunVerdict): string {
  const expectation = verdict === 'invalid' || expected !== EXPECTED_MODEL ? `, expected ${expected}` : '';
  return `${name}  ${model}  ${verdict}${expectation}`;
}

function witnessTable(witness: readonly WitnessOperation[]): string {
  const rows = witness.map((one) => ({
    ...one,
    argument: tailOf(one.argument),
    result: tailOf(one.result),
    sent_ms: one.sent_ns / 1e6,
    done_ms: one.done_ns === null ? null : one.done_ns / 1e6,
  }));
  const requestColumns = ['operation', 'client', 'node', 'op', 'key', 'argument'] as const;
  const indentedWidth = rowWidth() - 4;
  return splitTable([...requestColumns, 'result', 'outcome', 'sent_ms', 'done_ms'], rows, {
    width: indentedWidth,
  });
}

/** Keeps only the end of a long list, because that is where two reads of a list differ. */
function tailOf(json: string | null): string | null {
  return json !== null && json.length > 40 ? `… ${json.slice(-38)}` : json;
}
