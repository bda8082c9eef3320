import { groupBy } from '../common/group.js';
import { MODELS } from '../vocabulary/models.js';
import { type History, isRegisterOperation } from './history.js';
import { checkLists } from './lists/check-lists.js';
import { checkRegisters } from './registers/check-registers.js';
import type { Anomaly, Verdict } from './verdict.js';

export interface CheckOptions {
  /** How many steps the search for an order of one register's operations may take. Default: 1,000,000. */
  readonly maxSteps?: number;
}

/** Checks that each register is linearizable, and that all lists together are strictly serializable. */
export function checkHistory(history: History, { maxSteps = 1_000_000 }: CheckOptions = {}): Verdict {
  const registers = checkRegisters(history.filter(isRegisterOperation), maxSteps);
  const listAnomalies = checkLists(history.filter((operation) => !isRegisterOperation(operation)));
  const anomalies = [...registers.anomalies, ...listAnomalies];
  if (anomalies.length > 0) {
    const bestOfEachName = [...groupBy(anomalies, ({ name }) => name).values()].map(
      (group) => group.sort(compareWitnesses)[0]!,
    );
    const rank = ({ allowedBy }: Anomaly) => MODELS.indexOf(allowedBy);
    const model = MODELS[Math.max(...anomalies.map(rank))]!;
    return { verdict: 'invalid', model, anomalies: bestOfEachName.sort((a, b) => rank(b) - rank(a)) };
  }
  const { undecided } = registers;
  if (undecided.length > 0) return { verdict: 'unknown', reason: undecided.join('; ') };
  return { verdict: 'valid', model: 'strict serializability' };
}

/** Sorts anomalies by their witness, the operations that prove them. Short witnesses come first, and truncated ones come last. */
function compareWitnesses(a: Anomaly, b: Anomaly): number {
  return Number(b.isComplete) - Number(a.isComplete) || a.witness.length - b.witness.length;
}
