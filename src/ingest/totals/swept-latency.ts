// Notices a column such as `latency` that has an injected delay, and no result.

import { groupBy } from '../../common/group.js';
import { UnclearFile } from '../unclear-file.js';
import type { Columns } from './columns.js';
import type { Grid } from './grid.js';
import { isPlainLatency, isResult } from './headings.js';
import { classifyColumns, numbersIn, type Observation } from './parameters.js';

/** @param observations one for each row. @throws UserError if the values of a latency form a sweep */
export function requireMeasuredLatency(
  { path, rows }: Grid,
  { measures }: Columns,
  observations: readonly Observation[],
  parameters: readonly string[],
): void {
  const column = measures.find((measure) => !measure.isTold && isPlainLatency(measure.heading));
  const results = measures.filter((other) => other !== column && isResult(other.name));
  if (!column || results.length === 0) return;
  const { heading } = column;
  const rateHeading = results.find(({ name }) => name === 'throughput')?.heading ?? '';
  const runs = observations.map((run, i) => ({
    ...run,
    curve: [run.curve, ...parameters.map((name) => run.values[name])].join('\n'),
    values: { latency: rows[i]?.fields[heading] ?? '', rate: rows[i]?.fields[rateHeading] ?? '' },
  }));
  if (!isSweep(runs.filter(({ values }) => values.latency && numbersIn([values.rate])[0] !== 0))) return;
  throw new UnclearFile(
    path,
    `${path}: the values of ${heading} form a sweep, as those of an injected delay do`,
  );
}

/** Chosen limits. Rounded measurements of trials lie closer together, and fewer values may be sorted by chance. */
const MIN_SPREAD = 2;
const MIN_SINGLE_LEVELS = 4;

function isSweep(runs: readonly Observation[]): boolean {
  // under a neutral name, only the values decide
  const levels = runs.map((run) => ({ ...run, values: { x: run.values['latency'] ?? '' } }));
  if (classifyColumns(levels, [{ name: 'x', isAmongResults: false }]).parameters.length === 0) return false;
  const numbersOf = (some: readonly Observation[], name: string) =>
    numbersIn(some.map(({ values }) => values[name] ?? ''));
  const sameLevels = [...groupBy(numbersOf(runs, 'latency'), (level) => level).values()];
  const areRepeated = sameLevels.every(({ length }) => length > 1);
  return [...groupBy(runs, ({ curve, load }) => `${curve}\n${load}`).values()].some((trials) => {
    const delays = numbersOf(trials, 'latency');
    const rates = numbersOf(trials, 'rate');
    const [least, most] = [Math.min(...delays), Math.max(...delays)];
    if (most < MIN_SPREAD * least || most - least <= 1) return false;
    // under a growing load, throughput rises with the latency
    const rises = (rates[delays.indexOf(most)] ?? 0) > (rates[delays.indexOf(least)] ?? 0);
    const isSeries = least === 0 || (delays.length >= MIN_SINGLE_LEVELS && delays.every(Number.isInteger));
    return areRepeated || (isSeries && !rises);
  });
}
