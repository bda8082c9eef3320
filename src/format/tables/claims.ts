import { STATISTIC_NAMES } from '../../results/performance/beside-2022.js';
import { claims } from '../../results/performance/claims.js';
import { LATENCY_LABELS, levelLabel } from '../phrases.js';
import { formatRatio, ratioUnitOf } from '../ratio.js';
import type { FindingsTable } from './table.js';

export const claimsTable: FindingsTable = {
  title: 'The claims of 2022',
  about:
    'Each claim is tested by one or more ratios, such as read throughput with a fault, divided by that without it. For each ratio, we chose a limit (“holds if”). “in 2022” is what was published; “recomputed” is from its raw files, without the phase that fills the store. “here” is computed as in `performance_summary`, with its 95% confidence interval. A claim holds if the data show that all of its ratios meet their limits, and does not hold if they show that one misses its limit. If several sessions measured a ratio, the largest session is used. The verdict comes from a t-test of that ratio, corrected for multiple comparisons. So a claim can be undecided although its intervals meet the limits. It is “an artefact” if these runs do not decide it, and the recomputed ratio misses its limit. It is “not tested” if runs are missing, or if the node never reached its limit. If we used another severity than the 2022 evaluation, the column “ratio” names it.',
  rows: async (data) => {
    const judged = await claims(data);
    if (judged.every(({ verdict }) => verdict === 'not tested')) return [];
    return judged.flatMap(({ claim, parts, verdict }) =>
      parts.map((part, i) => {
        const statistic = STATISTIC_NAMES[part.measure];
        const unit = ratioUnitOf(statistic);
        const format = (value: number) => formatRatio({ value }, unit);
        return {
          claim: i === 0 ? claim : '',
          ratio: [part.words, ...part.substitutes.map(levelLabel)].join('; here '),
          metric: statistic === 'mean_ms' ? LATENCY_LABELS.mean_ms : 'throughput',
          'in 2022': [part.published, part.recomputed ?? []].flat().map(format).join('; recomputed '),
          'holds if': `${part.direction} ${format(part.bound)}`,
          here: part.ours && formatRatio(part.ours, unit),
          source: part.origin,
          verdict: i === 0 ? verdict : '',
        };
      }),
    );
  },
};
