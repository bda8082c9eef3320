import { groupBy } from '../../common/group.js';
import { FILLING_WORKLOAD, OWN_WORKLOAD } from '../../vocabulary/workloads.js';
import { type Digest, digestColumns } from '../core/digest.js';
import { gapsOf } from '../core/gaps.js';
import { sumOf } from '../core/interval.js';
import { type Before, beforeFault } from './before.js';
import { type Cell, cellsOf, type Load } from './load.js';
import { BACK_FOR_S, isAroundLift, isTooLate, MAX_LATE_SHARE, tallyOf } from './rules.js';
import { type Span, spansOf } from './spans.js';
import { stretchesOf } from './stretches.js';

/** The columns of `impact` that tell for how long a run was disrupted, and how deeply. */
export const DISRUPTION: Digest<{ workers: number | null }> = {
  name: 'digest_disruption',
  columns: digestColumns({
    disruption_s: 'DOUBLE',
    reads_hit: 'DOUBLE',
    writes_hit: 'DOUBLE',
    requests_hit: 'DOUBLE',
    longest_down_s: 'DOUBLE',
    back_s: 'DOUBLE',
    recovered: 'BOOLEAN',
    healthy_before: 'BOOLEAN',
    until_lift: 'BOOLEAN',
  }),
  inputs: 'SELECT run_id, workers::INTEGER AS workers FROM runs',
  rowsOf(run, [input]) {
    const toS = (ns: number | null) => (ns === null ? null : ns / 1e9);
    const lateAfterS = run.lateAfterNs / 1e9;
    const cells = cellsOf(run.kinds, run.endNs / 1e9, lateAfterS);
    if (cells.length === 0) return [];
    const load: Load = {
      durationS: run.endNs / 1e9,
      faultS: toS(run.faultNs),
      liftS: toS(run.liftNs),
      lateAfterS,
      isOpen: run.arrivals === 'open',
      isOwn: run.workload === OWN_WORKLOAD,
      fillsStore: run.workload === FILLING_WORKLOAD,
      workers: input?.workers ?? null,
      cells,
      requests: run.kinds,
      longestGapS: () => gapsOf(run).longestNs / 1e9,
    };
    return [disruptionOf(load)];
  },
};

/** Returns a row with the columns of `DISRUPTION`. What it lacks is not known. */
export function disruptionOf(load: Load): object {
  const before = beforeFault(load);
  if (before.wasDown) return { recovered: false, healthy_before: false };
  const cellsByKind = [...groupBy(load.cells, ({ kind }) => kind)].filter(([kind]) => before.tells(kind));
  const since = load.cells.filter(({ second, kind }) => second >= before.fromSecond && before.tells(kind));
  const hasErrors = cellsByKind.some(([kind]) => before.usual(kind).late > 0);
  const spans = spansOf(load, stretchesOf(load, since, before), hasErrors);
  const hits = cellsByKind.flatMap(([kind, cells]) => {
    const weight = tallyOf(cells).offered;
    return spans.flatMap((span) => {
      const isFilled =
        load.fillsStore && kind === 'write' && cells.every(({ second }) => second + 1 < span.fromS);
      const share = isFilled ? undefined : span.hit(kind);
      return share === undefined
        ? []
        : { kind, share, lengthS: lengthOf(span), weight: weight * lengthOf(span) };
    });
  });
  const meanHit = (some: typeof hits) => {
    const total = sumOf(some.map(({ weight }) => weight));
    return total > 0 ? round(sumOf(some.map(({ share, weight }) => share * weight)) / total) : null;
  };
  // whole seconds tell that a load was silent. Its longest gap tells exactly for how long
  const gapS = spans.some(({ waits }) => waits.length > 0) ? load.longestGapS() : 0;
  const lengthS = Math.max(sumOf(spans.map(lengthOf)), gapS > load.lateAfterS ? gapS : 0);
  const recovered = isBack(load, since, before, spans);
  const backS = Math.max(0, (spans.at(-1)?.toS ?? 0) - (load.faultS ?? 0));
  return {
    disruption_s: round(lengthS),
    reads_hit: meanHit(hits.filter(({ kind }) => kind === 'read')),
    writes_hit: meanHit(hits.filter(({ kind }) => kind === 'write')),
    requests_hit: meanHit(hits),
    longest_down_s: round(hits.reduce((most, one) => Math.max(most, one.share > 0.5 ? one.lengthS : 0), 0)),
    back_s: recovered ? round(backS) : null,
    recovered,
    healthy_before: before.isHealthy,
    until_lift: recovered && lastsUntilLift(load, backS, lengthS),
  };
}

const lengthOf = ({ fromS, toS }: Span): number => toS - fromS;

const round = (value: number): number => Number(value.toFixed(6));

/**
 * The one rule for “service is back”: the last seconds of the load are good, taken together, and enough requests have passed since the last
 * disruption to show that it is over.
 */
function isBack(load: Load, since: readonly Cell[], before: Before, spans: readonly Span[]): boolean {
  const { durationS, faultS } = load;
  // a tool may end with its server. If its file ends with the fault, nothing shows that service was back
  if (load.isOwn && faultS !== null && durationS - faultS < 1) return false;
  const lastSeconds = since.filter(({ second }) => second >= Math.ceil(durationS) - BACK_FOR_S);
  const endsBadly = [...groupBy(lastSeconds, ({ kind }) => kind)].some(([kind, cells]) => {
    const [tally, usual] = [tallyOf(cells), before.usual(kind)];
    // a stray error is no disruption
    return tally.late > (usual.late > 0 ? 2 : 1) && isTooLate(tally, usual, 4);
  });
  const waitsLate = spans.some(
    ({ waits, toS }) => waits.length > 0 && toS > durationS - BACK_FOR_S * (1 - MAX_LATE_SHARE),
  );
  const last = spans.at(-1);
  const goesOn =
    last !== undefined && (!last.isOver || (last.toS >= durationS && tallyOf(last.bad).late > 1));
  return !endsBadly && !waitsLate && !goesOn;
}

function lastsUntilLift({ faultS, liftS }: Load, backS: number, lengthS: number): boolean {
  if (faultS === null || liftS === null) return false;
  return isAroundLift(faultS + backS - liftS) && lengthS > (liftS - faultS) / 2;
}
