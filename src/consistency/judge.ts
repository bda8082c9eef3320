import { EXPECTED_MODEL, isAtLeastAsStrong, type Model } from '../vocabulary/models.js';
import { historyOf, type View } from './attempts.js';
import { type CheckOptions, checkHistory } from './check.js';
import { type AttemptRow, mayHaveHappened, type Operation } from './history.js';

export interface RunVerdict {
  /** The strongest model that was found to hold. If the verdict is unknown, this is the expected one. */
  readonly model: Model;
  /** The weakest acceptable model. The run is invalid if its history violates this model. */
  readonly expected: Model;
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  /** Describes the anomalies, even those that the expected model allows, or says why the verdict is unknown. Otherwise null. */
  readonly reason: string | null;
  /** At most ten operations that show what is wrong, in the order in which they were sent. If the proof needs more, `reason` says so. */
  readonly witness: readonly WitnessOperation[];
}

/** An operation of a witness, as recorded. After a retry, `node` is where the last attempt was sent. */
export interface WitnessOperation
  extends Pick<AttemptRow, 'op' | 'key' | 'argument' | 'result' | 'outcome' | 'node'> {
  /** The number of the operation, such as "7", or of one of its attempts, such as "7.2" for the second. */
  readonly operation: string;
  /** The number of the worker. */
  readonly client: number;
  /** In ns since the run's first request. `done_ns` is null if the outcome is unknown or no end was recorded. */
  readonly sent_ns: number;
  readonly done_ns: number | null;
}

export interface JudgeOptions extends CheckOptions {
  /** The weakest acceptable model. Default: {@link EXPECTED_MODEL}. */
  readonly expected?: Model | null | undefined;
  /** With `operations`, a retried request that wrote twice is an anomaly. With `attempts` (the default), it is not. */
  readonly view?: View;
  /** Whether the caller left out operations that it has proven linearizable. If so, the run can be valid even if `rows` is empty. */
  readonly hasProvenOperations?: boolean | undefined;
}

export const PARTIAL_WITNESS = 'the witness has only some of the operations that prove this';

/** Judges a run by the attempts that its client recorded, in any order. */
export function judgeRun(rows: readonly AttemptRow[], options: JudgeOptions = {}): RunVerdict {
  const expected = options.expected ?? EXPECTED_MODEL;
  const history = historyOf(rows, options.view ?? 'attempts');
  const verdict = checkHistory(history, options);
  const defaults = { model: expected, expected, reason: null, witness: [] };
  if (verdict.verdict === 'unknown') return { ...defaults, verdict: 'unknown', reason: verdict.reason };
  if (!options.hasProvenOperations && !history.some(mayHaveHappened)) {
    const reason = 'no operation had an effect: all failed, or were never sent';
    return { ...defaults, verdict: 'unknown', reason };
  }
  if (!options.hasProvenOperations && !history.some(({ outcome }) => outcome === 'ok'))
    return { ...defaults, verdict: 'unknown', reason: 'no operation succeeded, so no answer can be judged' };
  const { model } = verdict;
  if (verdict.verdict === 'valid') return { ...defaults, model, verdict: 'valid' };
  const worst = verdict.anomalies.find(({ isComplete }) => isComplete) ?? verdict.anomalies[0]!;
  const otherNames = verdict.anomalies.filter((anomaly) => anomaly !== worst).map(({ name }) => name);
  // `historyOf` turns the error “no such table” into a successful read that found nothing. No other row with an error gets the outcome ok
  const noTableRead = worst.witness.find(({ row, outcome }) => row!.error !== null && outcome === 'ok');
  return {
    model,
    expected,
    verdict: isAtLeastAsStrong(model, expected) ? 'valid' : 'invalid',
    reason: [
      `${worst.name}${worst.key === null ? '' : ` of ${worst.key}`}: ${worst.explanation}`,
      ...(noTableRead ? [`${noTableRead.id} was told “${noTableRead.row!.error}”`] : []),
      ...(otherNames.length > 0 ? [`also ${otherNames.join(', ')}`] : []),
      ...(worst.isComplete ? [] : [PARTIAL_WITNESS]),
    ].join('; '),
    witness: worst.witness.map(toWitnessOperation),
  };
}

function toWitnessOperation({ id, client, invoked_ns, completed_ns, outcome, row }: Operation) {
  const { op, key, argument, result, node } = row!;
  const times = { sent_ns: invoked_ns, done_ns: completed_ns };
  return { operation: String(id), client, op, key, argument, result, ...times, outcome, node };
}
