import { meanOutcomeWords, meanTrialsWords, someLostWords } from '../../answers/impact-words.js';
import { systemAndLoadWords } from '../../answers/labels.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import { faultOnRole, isUnclear, number, onRole, round, shareWords } from '../../answers/words.js';
import { worstFirst } from '../../results/derived/impacts.js';
import { type FaultPlot, type Row, rowsOf } from './fault-rows.js';

export const measureWords = ({ statistic }: Pick<FaultPlot, 'statistic'>): string =>
  statistic === 'served' ? 'throughput' : 'latency';

/** Describes the worst bar and the worst leader loss, and names the system and the load. Lost writes come first. */
export function faultCaption(plot: FaultPlot): string {
  const rows = rowsOf(plot);
  const [loss] = rows.flatMap((row) => row.loss ?? []).sort(worstFirst);
  const outage = loss && `${faultOnRole(loss)}: ${meanOutcomeWords(loss)}${meanTrialsWords([loss])}.`;
  const findings = [worstBarWords(plot), outage];
  if (loss && someLostWords(loss.runs)) findings.reverse();
  const setting = systemAndLoadWords(rows.flatMap((row) => row.configuration ?? []));
  return [...findings, setting].filter(Boolean).join(' ');
}

/** A fault under which requests failed has no percentile, and so no bar. It is worse than any that has one. */
export function worstBarWords(plot: FaultPlot): string {
  const { role, statistic } = plot;
  const rows = rowsOf(plot);
  const all = rows.flatMap((row: Row) => (row.isBaseline ? [] : row.bars));
  const failed = all.find(({ effect, mean }) => mean === null && effect.unharmed[statistic]);
  if (failed) return `${faultOnRole(failed.effect)}: over 1 % of the ${failed.effect.kind}s failed.`;
  const bars = all.flatMap((one) => (one.share === undefined ? [] : { ...one, share: one.share }));
  if (bars.length === 0) return `${faultOnRole(all[0]!.effect)}: ${NOT_MEASURED}.`;
  const isNoise = ({ effect: { estimates } }: (typeof bars)[number]) =>
    estimates[statistic] && isUnclear(estimates[statistic]);
  if (bars.every(isNoise) && bars.length === all.length && !rows.some(({ loss }) => loss))
    return `No fault ${onRole(role)} has a clear effect on ${measureWords(plot)}.`;
  const sign = statistic === 'served' ? 1 : -1;
  const { effect, share } = bars.reduce((a, b) => (sign * b.share < sign * a.share ? b : a));
  if (statistic === 'served')
    return `${faultOnRole(effect)}: the throughput of ${effect.kind}s is ${shareWords(share)} of its value without the fault.`;
  const factor = share < 2 ? share.toFixed(2) : number(round(share, 2));
  return `${faultOnRole(effect)}: ${statistic === 'p99_ms' ? 'the slowest ' : ''}${effect.kind}s take ${factor} times as long as without the fault.`;
}
