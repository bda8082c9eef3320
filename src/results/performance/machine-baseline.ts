import { NO_FAULT } from '../../vocabulary/faults.js';
import { baselineOf } from '../derived/baseline.js';
import type { MeasuredConfiguration } from '../derived/counted-runs.js';

/**
 * Finds the baseline of a configuration, which must come from the same campaign and machine. It prefers the
 * baseline of the same session, and otherwise takes the one with the most trials.
 */
export function baselineOnSameMachine<T extends MeasuredConfiguration>(
  configuration: MeasuredConfiguration,
  candidates: readonly T[],
): T | undefined {
  if (configuration.fault === NO_FAULT) return undefined;
  const sameMachine = candidates.filter(
    ({ fault, machine }) => fault === NO_FAULT && machine === configuration.machine,
  );
  const sameSession = sameMachine.filter(({ session }) => session === configuration.session);
  const ofSession = baselineOf(configuration, sameSession);
  if (ofSession) return ofSession;
  const mostTrialsFirst = sameMachine.toSorted((a, b) => b.trials.length - a.trials.length);
  return baselineOf(configuration, mostTrialsFirst);
}
