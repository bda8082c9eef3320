import { slopeWeights } from '../../results/core/block-fit.js';
import { sumOf } from '../../results/core/interval.js';
import { repeats2022 } from '../../results/core/setting.js';
import { claims, measuredClaimParts } from '../../results/derived/claims.js';
import { type Configuration, sessionOf } from '../../results/derived/configurations.js';
import { STATISTIC_NAMES } from '../../results/performance/beside-2022.js';
import { type Mean, performanceMeans, shareOf } from '../../results/performance/means.js';
import type { Statistic } from '../../results/performance/table.js';
import { allRuns } from '../../results/runs/run.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { LATENCY_LABELS, severityWords, shareWords } from '../words.js';
import { shareAndInterval } from './performance.js';
import type { FindingsTable } from './table.js';

export const claimsTable: FindingsTable = {
  title: 'The claims of 2022',
  about:
    'Each claim is tested by one or more shares, such as the throughput of reads with a fault, divided by that without it. For each share, we chose a limit (“holds if”). “in 2022” is what was published; “recomputed” is from its raw files, without the phase that fills the store. “here” is from the table `performance`, with its 95 % interval. A claim holds if the data show that all of its shares meet their limits, and does not hold if they show that one misses its limit. If several sessions measured a share, it is of the largest. The verdict comes from a test within the blocks of all sessions, which allows for testing many claims at once. So a claim can be undecided although its intervals meet the limits. It is “an artefact” if these runs do not decide it, and the recomputed share misses its limit. It is “not tested” if runs are missing, or if the node never reached its limit. If we used another severity than the 2022 evaluation, the column “share” names it.',
  rows: async (data) => {
    const judged = await claims(data);
    const runs = await allRuns(data);
    if (judged.every(({ verdict }) => verdict === 'not tested') || !runs.some(repeats2022)) return [];
    const reads = (await performanceMeans(data)).filter(({ kind }) => kind === 'read');
    const measuredParts = await measuredClaimParts(data);
    return judged.flatMap(({ claim, parts, verdict }) =>
      parts.map((part, i) => {
        const measured = measuredParts.find((one) => one.claim === `${claim} ${part.words}`);
        const statistic = STATISTIC_NAMES[part.measure];
        return {
          claim: i === 0 ? claim : '',
          share: [part.words, ...part.substitutes.map(severityWords)].join('; here '),
          of: statistic === 'mean_ms' ? LATENCY_LABELS.mean_ms : 'throughput',
          'in 2022': [part.published, part.recomputed ?? []].flat().map(shareWords).join('; recomputed '),
          'holds if': `${part.direction} ${shareWords(part.bound)}`,
          here: shareCell(comparedMeans(measured?.configurations ?? [], reads), statistic),
          verdict: i === 0 ? verdict : '',
        };
      }),
    );
  },
};

/** Finds the setting of each configuration, all of one session if there is such a one. A fault has its own baseline, as in the plots. */
function comparedMeans(configurations: readonly Configuration[], all: readonly Mean[]): Mean[] {
  const candidates = configurations.map(({ trials }) =>
    all
      .filter(({ rows }) => rows.some((row) => trials.some(({ run_id }) => run_id === row.run_id)))
      .sort((a, b) => b.rows.length - a.rows.length),
  );
  const inSession = (session: string) =>
    candidates.flatMap((some) => some.find(({ trials }) => trials.map(sessionOf).includes(session)) ?? []);
  const sessions = new Set(candidates.at(-1)?.flatMap(({ trials }) => trials.map(sessionOf)));
  const together = [...sessions].map(inSession).find(({ length }) => length === configurations.length);
  const means = together ?? candidates.flatMap(([largest]) => largest ?? []);
  if (means.length < configurations.length) return [];
  return means.map((one) => (one.fault === NO_FAULT && means.at(-1)?.baseline) || one);
}

/** Two settings give the share of the second. More give the average share of each in the one before. */
function shareCell(compared: readonly Mean[], statistic: Statistic): string | null {
  const [first, second, third] = compared;
  if (!first || !second) return null;
  if (!third) {
    const share = shareOf(second, first, statistic);
    return share && shareAndInterval(share);
  }
  const logs = compared.map(({ means }) => Math.log(means[statistic]?.value ?? 0));
  const slope = sumOf(slopeWeights([...logs.keys()]).map((weight, i) => weight * logs[i]!));
  return Number.isFinite(slope) ? shareWords(Math.exp(slope)) : null;
}
