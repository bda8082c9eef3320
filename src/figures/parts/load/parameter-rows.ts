// Turns imported runs at several values of a parameter, such as a batch size, into curves.

import { groupBy } from '../../../common/group.js';
import { naturalOrder } from '../../../common/natural-order.js';
import { faultLabel, joinWithCommas } from '../../../format/phrases.js';
import { isOwnLoad } from '../../../results/core/run-filters.js';
import { bySystem } from '../../../results/derived/systems.js';
import { loadOf } from '../../../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { type Choices, type Names, relabel } from '../choices.js';
import { drawnEstimate, scaleEstimate } from '../layout/scale-estimate.js';
import { valueAxis } from '../layout/value-axis.js';
import { type LevelRow, MIN_LEVELS } from '../levels/grid.js';
import { warningsOf } from '../levels/warnings.js';
import type { DrawnStatistic } from '../statistic.js';
import { systemLabeller } from '../text/names.js';
import { kindsIn } from '../text/operation-types.js';
import { loadText } from './panels.js';

export interface ParameterSweep {
  /** The parameter, with its unit. */
  title: string;
  /** `label` names the curve, by all else in which the means differ. */
  points: { mean: ConfigurationSummary; level: number; label: string }[];
}

/** These numbers name something, and measure nothing. */
const IDENTIFIER =
  /(^|[\W_])(id|seed|version|release|commit|build|run|scenario|campaign|machine|host|node)$/i;
const AMOUNT = /^(-?\d*\.?\d+(?:e[-+]?\d+)?) ?([\p{L}%/]*)$/iu;

/** Finds the numeric parameter that gives the longest curve. Means without a number for it have no point. */
export function parameterSweep(
  all: readonly ConfigurationSummary[],
  choices: Choices,
  faultLabelOf: (mean: ConfigurationSummary) => string = faultLabel,
): ParameterSweep | undefined {
  const means = all.filter(isOwnLoad).sort(variantOrder);
  const names = new Set(means.flatMap((mean) => [...parametersOf(mean).keys()]));
  if (names.size === 0) return undefined;
  const hasSystems = bySystem(means).length > 1;
  const hasFaults = new Set(means.map(faultLabel)).size > 1;
  const hasLoads = new Set(means.map(loadOf)).size > 1;
  const systemOf = systemLabeller(means, choices);
  const prefixOf = (mean: ConfigurationSummary) =>
    joinWithCommas(
      hasSystems && systemOf(mean),
      hasFaults && faultLabelOf(mean),
      hasLoads && loadOf(mean) > 0 && loadText(mean),
    );
  const [longest] = [...names]
    .filter((name) => !IDENTIFIER.test(name))
    .flatMap((name) => sweepOver(name, means, prefixOf) ?? [])
    .sort((a, b) => curveLength(b) - curveLength(a));
  return longest && curveLength(longest) >= MIN_LEVELS ? longest : undefined;
}

/** A row for each operation type and statistic. */
export function parameterRows(
  sweep: ParameterSweep,
  statistics: readonly DrawnStatistic[],
  choices: Choices,
): LevelRow[] {
  const levels = { title: relabel(choices, sweep.title), values: sweep.points.map(({ level }) => level) };
  return kindsIn(sweep.points.map(({ mean }) => mean)).flatMap((kind) =>
    statistics.map((statistic) => {
      const points = sweep.points
        .filter(({ mean }) => mean.kind === kind)
        .map(({ mean, level, label }) => {
          const estimate = drawnEstimate(mean, statistic);
          const warnings = warningsOf(mean, [], statistic);
          return {
            label: relabel(choices, label),
            systemNumber: mean.systemNumber,
            level,
            y: estimate && scaleEstimate(estimate),
            summary: mean,
            warnings,
          };
        });
      const values = points.flatMap(({ y }) => y ?? []);
      return {
        y: valueAxis(values, { statistic, kind, isRelative: false }, choices),
        panels: [{ levels, points }],
      };
    }),
  );
}

/** The texts that the option `labels` can replace. */
export function sweepNames(sweep: ParameterSweep | undefined): Names[] {
  return sweep ? [[sweep.title], ...sweep.points.map(({ label }): Names => [label])] : [];
}

/** Compares parameter by parameter, and numbers by their value. */
export function variantOrder(a: ConfigurationSummary, b: ConfigurationSummary): number {
  const [ofA, ofB] = [parametersOf(a), parametersOf(b)];
  for (const name of new Set([...ofA.keys(), ...ofB.keys()])) {
    const [textA, textB] = [ofA.get(name) ?? '', ofB.get(name) ?? ''];
    const difference = IDENTIFIER.test(name) ? 0 : Number(textA) - Number(textB);
    const order = difference || naturalOrder(textA, textB);
    if (order !== 0) return order;
  }
  return 0;
}

/** Reads `mode=sync, batch=8`. The label of the system has the campaign and the machine. */
function parametersOf({ variant }: ConfigurationSummary): Map<string, string> {
  const pairs = (variant?.split(/, (?=[^,=]+=)/) ?? []).map((pair): [string, string] => {
    const [name = '', ...value] = pair.split('=');
    return [name, value.join('=')];
  });
  return new Map(pairs.filter(([name]) => name !== 'campaign' && name !== 'machine'));
}

/** Undefined if the values have different units. */
function sweepOver(
  name: string,
  means: readonly ConfigurationSummary[],
  prefixOf: (mean: ConfigurationSummary) => string,
): ParameterSweep | undefined {
  const points = means.flatMap((mean) => {
    const parameters = parametersOf(mean);
    const [, amount, unit] = AMOUNT.exec(parameters.get(name) ?? '') ?? [];
    parameters.delete(name);
    const others = [...parameters].map(([other, value]) =>
      other === 'variant' ? value : `${other}=${value}`,
    );
    return amount
      ? { mean, level: Number(amount), unit, label: joinWithCommas(prefixOf(mean), ...others) }
      : [];
  });
  const [unit, ...otherUnits] = new Set(points.map((point) => point.unit));
  if (otherUnits.length > 0) return undefined;
  if (name === 'variant') return unit ? { title: unit, points } : undefined;
  return { title: unit ? `${name} (${unit})` : name, points };
}

/** The levels of the longest curve. 0 if some curve would have two values at one level. */
function curveLength({ points }: ParameterSweep): number {
  const curves = [...groupBy(points, ({ mean, label }) => `${mean.kind} ${label}`).values()];
  const isAmbiguous = curves.some((curve) => new Set(curve.map(({ level }) => level)).size < curve.length);
  return isAmbiguous ? 0 : Math.max(0, ...curves.map(({ length }) => length));
}
