// A study file states a fault as a scenario does, or with the shorthand `kind:level`.

import { UserError } from '../../src/common/errors.js';
import { type FaultLevel, formatFaultLevel, parseFaultLevel, STUDY_FAULTS } from './fault-table.js';

export interface FaultFields {
  readonly kind: string;
  /** Default: the leader and a follower. */
  readonly target?: readonly NonNullable<FaultLevel['target']>[];
  /** Amounts, or percentages of normal usage. Default: the fault's default level. */
  readonly severity?: readonly (number | string)[];
}

export type StatedFault = string | FaultFields;

/** Returns each combination of target and severity. @throws UserError if a study cannot hold the fault steady */
export function levelsOf(stated: StatedFault): FaultLevel[] {
  if (typeof stated === 'string') return [parseFaultLevel(stated)];
  const { kind, target: targets, severity } = stated;
  const texts = severity?.map((amount) => `${kind}:${amount}`) ?? [kind];
  const levels = texts.map(parseFaultLevel);
  if (!targets) return levels;

  if (targets.includes('leader') && levels.some((level) => STUDY_FAULTS[level.kind].onlyOn === 'follower'))
    throw new UserError(
      `${kind} on the leader causes an outage, and no steady rate: choose the target follower. ` +
        'The field crash measures a leader crash, and a scenario other outages',
    );
  return levels.flatMap((level) => targets.map((target) => ({ ...level, target })));
}

/** The inverse of `levelsOf`. */
export function statedFaultOf(level: FaultLevel): StatedFault {
  const text = formatFaultLevel(level);
  if (!level.target) return text;
  const [, percentage] = text.split(':');
  const severity = level.amount ?? percentage;
  return { kind: level.kind, target: [level.target], ...(severity && { severity: [severity] }) };
}
