import { indent } from '../common/say.js';
import { textTable } from '../common/table.js';
import { EXPECTED_MODEL } from '../vocabulary/models.js';
import type { CheckedRun } from './check-dataset.js';
import type { WitnessOperation } from './judge.js';

/** Formats a run's verdict as one line, followed by the reason and the witness, if any. Times are in ms since the run's first request. */
export function formatVerdict({ run_id, model, expected, verdict, reason, witness }: CheckedRun): string {
  const expectation = verdict === 'invalid' || expected !== EXPECTED_MODEL ? `, expected ${expected}` : '';
  const line = `${run_id}  ${model}  ${verdict}${expectation}\n`;
  if (reason === null) return line;
  const table = witness.length === 0 ? '' : indent(indent(witnessTable(witness)));
  return `${line}  ${reason}\n${table}`;
}

function witnessTable(witness: readonly WitnessOperation[]): string {
  const rows = witness.map(({ operation, client, node, op, key, argument, result, outcome, ...times }) => ({
    operation,
    client,
    node,
    op,
    key,
    argument: tailOf(argument),
    result: tailOf(result),
    outcome,
    sent_ms: times.sent_ns / 1e6,
    done_ms: times.done_ns === null ? null : times.done_ns / 1e6,
  }));
  return textTable(Object.keys(rows[0]!) as 'op'[], rows);
}

/** Keeps only the end of a long list, because that is where two reads of a list differ. */
function tailOf(json: string | null): string | null {
  return json !== null && json.length > 40 ? `… ${json.slice(-38)}` : json;
}
