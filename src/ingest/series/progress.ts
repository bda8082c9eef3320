// Makes series of the progress lines that load tools print.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import type { Summary } from '../totals/summaries/summary.js';
import { MIN_ROWS, usualStep } from './groups.js';
import { intervalsOf, toMicroseconds } from './intervals.js';
import { at, differencesOf } from './numbers.js';
import { OPTIONAL_MEASURES, type OptionalMeasure, type Series } from './run.js';

export interface Progress extends Partial<Record<OptionalMeasure, number | null>> {
  /** The end of its interval: seconds since the start, or Unix time. */
  endS: number;
  throughput_per_s: number;
  /** How many requests failed, if the tool prints no rate of them. */
  failures?: number | null;
  /** Whether its throughput includes an unknown number of failed requests. */
  includesFailures?: boolean;
}

/** Gives a run its series. Where the clock starts again, another run begins; a summary is that of the last. */
export function withProgress(summary: Summary, lines: readonly Progress[]): Summary[] {
  const ends = lines.map(({ endS }) => endS);
  const starts = [...ends.keys()].filter((i) => i === 0 || at(ends, i) < at(ends, i - 1));
  const runs = starts.map((start, i) => lines.slice(start, starts[i + 1]));
  const hasSummary = summary.totals.length > 0 || summary.failure !== undefined;
  const found = (hasSummary ? runs.slice(-1) : runs).flatMap((own) => seriesOf(own, summary) ?? []);
  return found.length > 0 ? found.map((series) => ({ ...summary, series })) : [summary];
}

function seriesOf(lines: readonly Progress[], { totals }: Summary): Series | undefined {
  const ends = lines.map(({ endS }) => endS);
  const step = usualStep(differencesOf(ends));
  if (lines.length < MIN_ROWS || !step) return undefined;
  const isUnix = at(ends, 0) > 1e9;
  const zeroS = isUnix ? at(ends, 0) - step : 0;
  const valuesOf = (name: Exclude<keyof Progress, 'includesFailures'>) =>
    lines.map((line) => line[name] ?? Number.NaN);
  const readings = [
    ...(['throughput_per_s', ...OPTIONAL_MEASURES] as const).map((measure) => ({
      measure,
      values: valuesOf(measure),
    })),
    { measure: 'failed_per_s', form: 'count', values: valuesOf('failures') } as const,
  ].filter(({ values }) => values.some(Number.isFinite));
  const kind = (totals.length === 1 && totals[0]?.kind) || ANY_REQUEST;
  const times = ends.map((end) => toMicroseconds(end - zeroS));
  return {
    clock: { zeroNs: BigInt(Math.round(zeroS * 1e6)) * 1000n, isUnix },
    kinds: [intervalsOf({ kind, times, readings }, 'end', step)],
    includesFailures: lines.some((line) => line.includesFailures),
  };
}
