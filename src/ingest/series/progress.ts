// Makes series of the progress lines that load tools print.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import type { Summary } from '../totals/summaries/summary.js';
import { intervalsOf, toMicroseconds } from './intervals.js';
import { at, differencesOf, usualStep } from './numbers.js';
import { MIN_ROWS, OPTIONAL_MEASURES, type OptionalMeasure, type Series } from './run.js';

export interface Progress extends Partial<Record<OptionalMeasure, number | null>> {
  /** The end of its interval: seconds since the start, or Unix time. */
  endS: number;
  throughput_per_s: number;
  /** How many requests failed, if the tool prints no rate of them. */
  failures?: number | null;
  /** Whether its throughput includes an unknown number of failed requests. */
  includesFailures?: boolean;
  /** Whether the clients only connected or closed. Such a line is no measurement. */
  isIdle?: boolean;
  /** Why the tool gave up, if it printed that before its next line. */
  stop?: string | undefined;
}

/** Gives a run its series. Where the clock starts again, another run begins; a summary is that of the last. */
export function withProgress(summary: Summary, lines: readonly Progress[]): Summary[] {
  const runs = splitAtRestarts(lines);
  const hasSummary = summary.totals.length > 0 || summary.failure !== undefined;
  const found = (hasSummary ? runs.slice(-1) : runs).flatMap((own) => {
    const series = seriesOf(own, summary);
    // one more line may come while the tool ends
    const failure = !hasSummary && own.slice(-2).find(({ stop }) => stop)?.stop;
    const loadEndS = own.at(-1)?.isIdle && own.findLast(({ isIdle }) => !isIdle)?.endS;
    return series ? { ...summary, series, ...(failure && { failure }), ...(loadEndS && { loadEndS }) } : [];
  });
  return found.length > 0 ? found : [summary];
}

export function splitAtRestarts<Line extends Progress>(lines: readonly Line[]): Line[][] {
  const ends = lines.map(({ endS }) => endS);
  const starts = [...ends.keys()].filter((i) => i === 0 || at(ends, i) < at(ends, i - 1));
  return starts.map((start, i) => lines.slice(start, starts[i + 1]));
}

function seriesOf(lines: readonly Progress[], { totals }: Summary): Series | undefined {
  const ends = lines.map(({ endS }) => endS);
  const step = usualStep(differencesOf(ends));
  if (lines.length < MIN_ROWS || !step) return undefined;
  const isUnix = at(ends, 0) > 1e9;
  const zeroS = isUnix ? at(ends, 0) - step : 0;
  const valuesOf = (name: OptionalMeasure | 'throughput_per_s' | 'failures') =>
    lines.map((line) => (line.isIdle ? null : line[name]) ?? Number.NaN);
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
    kinds: [intervalsOf({ kind, times, readings, isGapless: true }, 'end', step)],
    includesFailures: lines.some((line) => line.includesFailures),
  };
}
