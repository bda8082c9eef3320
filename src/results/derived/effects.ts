import { isLimit, NO_FAULT } from '../../vocabulary/faults.js';
import { fitBlocks } from '../core/block-model.js';
import type { Ratio } from '../core/interval.js';
import { cached } from '../core/query.js';
import { baselineOf } from './baseline.js';
import {
  type Configuration,
  configurationKey,
  configurations,
  confirmedConfigurations,
  inOneSession,
  sessionOf,
} from './configurations.js';
import { type Estimates, ratioEstimates, SPEED_MEASURES, type SpeedMeasure } from './estimates.js';
import { KINDS, type Kind } from './find-service-levels.js';
import { causesLeaderLoss } from './leader-losses.js';
import { estimateRow, meanOverRuns, round, runValueFinder } from './run-values.js';
import { runsBelowLimit, type Trial, trials } from './trials.js';

type Values = Partial<Record<SpeedMeasure, Ratio | null>>;

/** What was measured of the reads, or the writes, with a fault and without it. `estimates` are the ratios within blocks. */
export interface Effect extends Estimates {
  baseline: Configuration;
  /** The means of `trials` while the fault lasted. */
  measured: Values;
  /** The means of the baseline's trials. They are the same for all faults that have this baseline. */
  unharmed: Values;
  /** In how many of the trials the node did not reach its limit. */
  belowLimit: number;
}

const MEASURES = Object.keys(SPEED_MEASURES) as SpeedMeasure[];

/**
 * The faults that have a baseline, and leave the leader in place. Unlike in the table `estimates`, a limit counts with all of its runs: to
 * keep only those that reached it would pick the fast ones.
 */
export const faultEffects = cached(async (data): Promise<Effect[]> => {
  const [valueOfRun, stored] = [await runValueFinder(data), await ratioEstimates(data)];
  // such a run is only measured as a whole, so it counts only if its limit lasted from start to end
  const below = (await runsBelowLimit(data)).filter((trial) =>
    KINDS.some((kind) => valueOfRun(trial, kind, 'answered') !== undefined),
  );
  const ofLimits = [...(await trials(data)).filter(({ fault }) => isLimit(fault)), ...below];
  const confirmed = await confirmedConfigurations(data);
  const baselines = inOneSession(confirmed.filter(({ fault }) => fault === NO_FAULT));
  const faults = [
    ...confirmed.filter(({ fault }) => fault !== NO_FAULT && !isLimit(fault)),
    ...configurations(ofLimits.sort((a, b) => (a.run_id < b.run_id ? -1 : 1))),
  ].filter((one) => !causesLeaderLoss(one));

  const valuesOf = (find: (measure: SpeedMeasure) => Ratio | null | undefined): Values =>
    Object.fromEntries(MEASURES.map((name) => [name, find(name)]).filter(([, one]) => one !== undefined));
  const meansOf = ({ trials }: Configuration, kind: Kind) =>
    valuesOf((name) =>
      meanOverRuns(
        name,
        trials.map((trial) => valueOfRun(trial, kind, name)),
      ),
    );
  const ratiosOf = (one: Configuration, baseline: Configuration, kind: Kind) =>
    valuesOf((name) => {
      const observe = (configuration: string) => (trial: Trial) => {
        const value = valueOfRun(trial, kind, name, one);
        return value == null ? [] : { configuration, block: trial.in_block, value, otherCpu: null };
      };
      const [own, other] = [one.trials.flatMap(observe('own')), baseline.trials.flatMap(observe('other'))];
      if (own.length === 0 || !other.some(({ value }) => value > 0)) return undefined;
      return fitBlocks([...own, ...other]).ratio('own', 'other');
    });

  return faults.flatMap((whole) => {
    const baseline = baselineOf(whole, [...baselines, ...faults]);
    if (!baseline) return [];
    const one = inSessionOf(baseline, whole);
    const belowLimit = one.trials.filter((trial) => below.includes(trial)).length;
    return KINDS.flatMap((kind): Effect | [] => {
      const [measured, unharmed] = [meansOf(one, kind), meansOf(baseline, kind)];
      if (!unharmed.answered?.value) return [];
      const ratios = stored.find(
        (other) =>
          belowLimit === 0 && other.kind === kind && configurationKey(other) === configurationKey(one),
      );
      const estimates = ratios?.estimates ?? ratiosOf(one, baseline, kind);
      const rowsOf = (of: Configuration, values: Values) =>
        MEASURES.flatMap((name) =>
          values[name] === undefined ? [] : estimateRow(of, kind, name, values[name]),
        );
      const ratioRows =
        ratios?.rows ??
        rowsOf(one, estimates).map((row) => ({
          ...row,
          baseline: baseline.trials[0]!.run_id,
          without: round(unharmed[row.measure as SpeedMeasure]?.value),
        }));
      const rows = [...ratioRows, ...rowsOf(one, measured), ...rowsOf(baseline, unharmed)];
      const baselineValues = ratios?.baselineValues ?? {};
      return { ...one, kind, baseline, measured, unharmed, belowLimit, estimates, baselineValues, rows };
    });
  });
});

/** The machine may change between sessions. So if a fault has runs in the session of its baseline, only these count. */
function inSessionOf(baseline: Configuration, one: Configuration): Configuration {
  const sessions = new Set(baseline.trials.map(sessionOf));
  const trials = one.trials.filter((trial) => sessions.has(sessionOf(trial)));
  return trials.length > 0 ? { ...one, trials } : one;
}
