import { groupBy } from '../../common/group.js';
import { type Duck, runSql } from '../../dataset/duck.js';

/** A chosen limit. No tool that is running sends nothing for so long, unless it seldom sends. */
export const PAUSE_S = 60;
/** A silence stands out if it is so many times as long as the usual time between requests. */
const MIN_TIMES_USUAL = 10;

/** The requests of a run that were due within a few seconds. */
export interface Stretch {
  firstNs: bigint;
  lastNs: bigint;
  /** When the last of them ended. */
  endNs: bigint;
  /** Whether one of them has no end, and may have been under way for any time. */
  isOpenEnded: boolean;
  requests: number;
  /** A sum over the requests, in which a request that is there twice counts twice. */
  checksum: number;
}

/** A time in which no request was under way. */
export interface Silence {
  fromNs: bigint;
  toNs: bigint;
  lengthS: number;
}

/** Sums up requests by run and time. `requests` is SQL with the columns `run`, `due_ns` and `latency_ns`. Sorting them would take longer. */
export async function stretchesOf(duck: Duck, requests: string, widthS = 4): Promise<Map<number, Stretch[]>> {
  const rows = await runSql<Stretch & { run: number }>(
    duck,
    `SELECT run::INTEGER AS run, min(due_ns) AS "firstNs", max(due_ns) AS "lastNs", max(due_ns + coalesce(latency_ns, 0)) AS "endNs",
       count(latency_ns) < count(*) AS "isOpenEnded", count(*)::DOUBLE AS requests, sum((hash(due_ns) >> 44)::INTEGER)::DOUBLE AS checksum
     FROM (${requests}) WHERE due_ns IS NOT NULL GROUP BY run, due_ns // ${Math.ceil(widthS * 1e9)} ORDER BY 1, 2`,
  );
  return groupBy(rows, ({ run }) => run);
}

/** Returns the silences of at least `minS` that stand out, in the order of time. */
export function silencesOf(stretches: readonly Stretch[], minS: number): Silence[] {
  const gapsS = stretches.slice(1).map(({ firstNs }, i) => Number(firstNs - stretches[i]!.lastNs) / 1e9);
  // most requests of a load share their stretch with others, and then there is no usual wait
  const isSparse = stretches.reduce((sum, { requests }) => sum + requests, 0) < 2 * stretches.length;
  const usualS =
    isSparse || gapsS.length > 4 ? (gapsS.toSorted((a, b) => a - b)[(gapsS.length - 1) >> 1] ?? 0) : 0;
  const silences: Silence[] = [];
  let fromNs = stretches[0]?.endNs ?? 0n;
  for (const [i, { firstNs: toNs, endNs }] of stretches.entries()) {
    const lengthS = Number(toNs - fromNs) / 1e9;
    const mayHaveWaited = stretches[i - 1]?.isOpenEnded && lengthS < 10 * PAUSE_S;
    if (lengthS >= Math.max(minS, MIN_TIMES_USUAL * usualS) && !mayHaveWaited)
      silences.push({ fromNs, toNs, lengthS });
    if (endNs > fromNs) fromNs = endNs;
  }
  return silences;
}
