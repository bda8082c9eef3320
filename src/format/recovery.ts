import { meanOf } from '../results/core/interval.js';
import { BACK_FOR_S } from '../vocabulary/recovery.js';
import { MEASURES, type RunValues } from './measures.js';
import { joinWithCommas } from './phrases.js';
import { numberText, SHORT_SECONDS, withUnit } from './units.js';

/** Latency differs much if it has grown by this factor, and by so many ms. */
const MUCH_SLOWER = { times: 3, ms: 10 };

export const percent = (share: number): string => `${Number((100 * share).toPrecision(share < 1 ? 2 : 3))} %`;

/** Returns both shares of the comparison. Empty if the requests do not show them. */
function sharesWords({ share_before: before, share_after: after }: RunValues): string {
  if (before == null || after == null || after <= before) return '';
  return `${percent(after)} of the requests failed or were too slow at the end, and ${percent(before)} before the fault`;
}

/** Undefined unless a run is known to have ended worse than it began. */
export function formatStillWorse(run: RunValues): string | undefined {
  if (run.ending !== 'worse') return undefined;
  return ['still worse when the load ended', sharesWords(run)].filter(Boolean).join(': ');
}

/** Returns why a run cannot show that service was back, and what to change. It follows “because”. */
export function whyNotShownBack(run: RunValues): string {
  if (run.ending === 'unclear')
    return `${sharesWords(run) || 'requests still failed at the end'}, which may be chance: measure at a higher rate, or for longer before the fault`;
  const advice =
    run.ending === 'too short' ? `: let the load go on for ${BACK_FOR_S} s after the outage` : '';
  return `the run ${MEASURES.disruption_s.bound?.why}${advice}`;
}

/** Undefined unless requests were in time after the outage, but much slower than before the fault. */
export function formatSlower({
  latency_before_ms: before,
  latency_after_ms: after,
}: RunValues): string | undefined {
  if (before == null || after == null) return undefined;
  if (after < MUCH_SLOWER.times * before || after - before < MUCH_SLOWER.ms) return undefined;
  return `requests took ${after} ms at the end, and ${before} ms before the fault`;
}

const seconds = (value: number, isBound: boolean, limit?: number): string =>
  withUnit(SHORT_SECONDS, numberText(SHORT_SECONDS, { value, isBound }, limit));

/** Tells what the return of its node cost a run: `disrupted for 2.1 s`. Undefined if it cost nothing, or was not watched. */
export function formatReturn(run: RunValues, limit?: number): string | undefined {
  const { return_disruption_s: lengthS, return_ending: ending } = run;
  if (lengthS == null || (lengthS === 0 && ending === 'back')) return undefined;
  const length = lengthS > 0 && `disrupted for ${seconds(lengthS, ending !== 'back', limit)}`;
  return joinWithCommas(
    length,
    ending !== 'back' && (ending === 'worse' ? 'not recovered' : 'recovery unclear'),
  );
}

/** The same over trials, for a table: `none`, `2.1 s` or `2.1 s, not back in 1 of 3`. */
export function returnCell(all: readonly RunValues[]): string {
  const runs = all.filter(({ return_ending }) => return_ending != null);
  if (runs.length === 0) return '–';
  const lengths = runs.flatMap((run) =>
    run.return_ending === 'back' ? (run.return_disruption_s ?? []) : [],
  );
  if (lengths.length === 0) return 'not recovered';
  const meanS = meanOf(lengths);
  const notBack = runs.length - lengths.length;
  return joinWithCommas(
    meanS > 0 ? seconds(meanS, false) : 'none',
    notBack > 0 && `not recovered in ${notBack} of ${runs.length}`,
  );
}
