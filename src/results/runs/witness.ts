import type { Row } from '../../dataset/schema.js';
import type { ClientOp } from '../../vocabulary/attempts.js';
import { MissingData, type Queryable } from '../core/query.js';
import { allRuns, runByName, splitRunNames } from './run.js';

/** One of the operations that prove an inconsistency. Seconds are from the start of the workload. */
export interface WitnessOperation
  extends Pick<Row<'attempts'>, 'key' | 'argument' | 'result' | 'outcome' | 'node'> {
  op: ClientOp;
  operation: string;
  client: number;
  sent_s: number;
  /** Null if no answer came. */
  done_s: number | null;
}

type StoredOp = Omit<WitnessOperation, 'sent_s' | 'done_s'> & { sent_ns: number; done_ns: number | null };

export type Witness = Awaited<ReturnType<typeof witnessOf>>;

/**
 * Finds the operations that prove an inconsistency in a run, in the order in which they were sent.
 * @param runNames a run's name; of a comma-separated list, only the first is used. Default: the run with the shortest proof
 * @throws MissingData if there is none
 */
export async function witnessOf(data: Queryable, runNames?: string) {
  const [name] = runNames === undefined ? [] : await splitRunNames(data, runNames);
  const witnesses = (await allRuns(data)).flatMap((run) => {
    const { run_id, consistency, consistency_witness: witness } = run;
    const isCandidate = consistency === 'invalid' && (name === undefined || run_id === name);
    return isCandidate && witness !== null ? [{ run_id, stored: JSON.parse(witness) as StoredOp[] }] : [];
  });
  const [chosen] = witnesses.sort((a, b) => a.stored.length - b.stored.length);
  if (!chosen && name) await runByName(data, name); // throws if there is no such run
  if (!chosen)
    throw new MissingData(name ? `no verdict “invalid” on run ${name}` : 'no run with the verdict “invalid”');
  const run = await runByName(data, chosen.run_id);
  // as a JavaScript number, a Unix time in ns is exact only to 256 ns, which is enough for a figure
  const secondsFromStart = (ns: number) => (ns - Number(run.start_ns)) / 1e9;
  const operations = chosen.stored.map(
    ({ sent_ns, done_ns, ...rest }): WitnessOperation => ({
      ...rest,
      sent_s: secondsFromStart(sent_ns),
      done_s: done_ns === null ? null : secondsFromStart(done_ns),
    }),
  );
  return { run, reason: run.consistency_reason!, operations };
}
