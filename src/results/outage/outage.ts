import jstat from 'jstat';
import { groupBy } from '../../common/group.js';
import { BACK_FOR_S, type Ending } from '../../vocabulary/recovery.js';
import { type Digest, digestColumns } from '../core/digest.js';
import { sumOf } from '../core/interval.js';
import { type Before, beforeFault, isSlowThroughout, withUsualErrors } from './before.js';
import { type Cell, type Load, loadOf } from './load.js';
import { compareEnd, MAX_STRAYS } from './recovered.js';
import { withoutRoutineStalls } from './routine.js';
import { isAroundLift, MAX_LATE_SHARE, shareOf, tallyOf } from './rules.js';
import { lengthOf, type Span, spansOf } from './spans.js';
import { type Stretch, stretchesOf, withLastingErrors } from './stretches.js';
import { sustainedErrors } from './sustained.js';
import { windowOf } from './window.js';

/** The columns of `impact` that tell for how long a run was disrupted, how deeply, and how that ended. */
export const OUTAGE_COLUMNS = digestColumns({
  disruption_s: 'DOUBLE',
  reads_hit: 'DOUBLE',
  writes_hit: 'DOUBLE',
  requests_hit: 'DOUBLE',
  longest_down_s: 'DOUBLE',
  back_s: 'DOUBLE',
  recovered: 'BOOLEAN',
  healthy_before: 'BOOLEAN',
  until_lift: 'BOOLEAN',
  ending: 'VARCHAR',
  share_before: 'DOUBLE',
  share_after: 'DOUBLE',
  latency_before_ms: 'DOUBLE',
  latency_after_ms: 'DOUBLE',
});

export const OUTAGE: Digest<{ workers: number | null; return_at_s?: number | null }> = {
  name: 'digest_disruption',
  columns: [...OUTAGE_COLUMNS, { name: 'intervals', type: 'STRUCT(from_s DOUBLE, to_s DOUBLE)[]' }],
  inputs: 'SELECT run_id, workers::INTEGER AS workers, return_at_s FROM runs',
  rowsOf(run, [input]) {
    const returnS = input?.return_at_s;
    const ofFault = returnS ? { ...windowOf(run, 0, returnS * 1e9), liftNs: null } : run;
    const load = withoutRoutineStalls(loadOf(ofFault, input?.workers ?? null));
    return load.cells.length === 0 ? [] : [outageOf(load)];
  },
};

/** A row with the columns of `OUTAGE`. What it lacks is not known. */
type OutageRow = {
  disruption_s?: number;
  ending?: Ending;
  intervals?: { from_s: number; to_s: number }[];
} & Record<string, unknown>;

export function outageOf(load: Load, before: Before = beforeFault(load)): OutageRow {
  if (before.wasDown) return { recovered: false, healthy_before: false };
  if (isSlowThroughout(load)) return { healthy_before: false, share_before: lateShareOf(load.cells) };
  const since = load.cells.filter(({ second, kind }) => second >= before.fromSecond && before.tells(kind));
  const { spans, ending, after } = judge(load, since, before);
  // whole seconds tell that a load was silent. Its longest gap tells exactly for how long
  const gapS = spans.some(({ waits }) => waits.length > 0) ? load.longestGapS() : 0;
  const lengthS = Math.max(sumOf(spans.map(lengthOf)), gapS > load.lateAfterS ? gapS : 0);
  const recovered = ending === 'back';
  const backS = Math.max(0, (spans.at(-1)?.toS ?? 0) - (load.faultS ?? 0));
  const baseline = before.cells.filter(({ kind }) => before.tells(kind));
  const end = after.length > 0 ? after : since.filter(({ second }) => second >= load.durationS - BACK_FOR_S);
  return {
    disruption_s: round(lengthS),
    intervals: spans.map(({ fromS, toS }) => ({ from_s: fromS, to_s: toS })),
    ...depthOf(load, before, spans),
    back_s: recovered ? round(backS) : null,
    recovered,
    healthy_before: before.isHealthy,
    until_lift: recovered && lastsUntilLift(load, backS, lengthS),
    ending,
    share_before: lateShareOf(baseline),
    share_after: lateShareOf(end),
    latency_before_ms: latencyMsOf(baseline),
    latency_after_ms: latencyMsOf(after),
  };
}

/** Finds the spans, compares the time after them with the baseline, and corrects them by what that shows. */
function judge(load: Load, since: readonly Cell[], before: Before) {
  const hasErrors = since.some(({ kind }) => before.usual(kind).late > 0);
  const stretches = stretchesOf(load, since, before);
  const firstSpans = spansOf(load, stretches, hasErrors);
  const { ending, after } = compareEnd(load, since, before, firstSpans);
  const isScattered = ending === 'back' && before.cells.length > 0 && hasScatteredErrors(after);
  const lasting = [...sustainedErrors(since, before, stretches), ...(ending === 'worse' ? [after] : [])];
  let corrected: readonly Stretch[] = isScattered
    ? stretchesOf(load, since, withUsualErrors(before, after))
    : stretches;
  for (const cells of lasting) corrected = withLastingErrors(corrected, since, cells);
  const latencyS = (latencyMsOf(after) ?? 0) / 1000;
  return { ending, after, spans: spansOf(load, corrected, hasErrors || isScattered, latencyS) };
}

/** Whether errors are so rare that a baseline can miss them. Those that only came soon after the fault are the fault's. */
function hasScatteredErrors(cells: readonly Cell[]): boolean {
  if (shareOf(tallyOf(cells)) > MAX_LATE_SHARE) return false;
  const seconds = [...groupBy(cells, ({ second }) => second).values()];
  const withErrors = seconds.flatMap((ofSecond, i) => (tallyOf(ofSecond).late > 0 ? i : []));
  return withErrors.length > MAX_STRAYS && withErrors.some((i) => i >= seconds.length / 3);
}

function depthOf(load: Load, before: Before, spans: readonly Span[]): object {
  const cellsByKind = [...groupBy(load.cells, ({ kind }) => kind)].filter(([kind]) => before.tells(kind));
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
  return {
    reads_hit: meanHit(hits.filter(({ kind }) => kind === 'read')),
    writes_hit: meanHit(hits.filter(({ kind }) => kind === 'write')),
    requests_hit: meanHit(hits),
    longest_down_s: round(hits.reduce((most, one) => Math.max(most, one.share > 0.5 ? one.lengthS : 0), 0)),
  };
}

const round = (value: number): number => Number(value.toFixed(6));

function lateShareOf(cells: readonly Cell[]): number | null {
  const tally = tallyOf(cells);
  return tally.offered > 0 ? round(shareOf(tally)) : null;
}

/** The median of the seconds' means, which a queue that drains in one of them does not move. */
function latencyMsOf(cells: readonly Cell[]): number | null {
  const means = [...groupBy(cells, ({ second }) => second).values()]
    .map((ofSecond) => {
      const { offered, late } = tallyOf(ofSecond);
      return sumOf(ofSecond.map(({ waitNs = 0 }) => waitNs)) / (offered - late) / 1e6;
    })
    .filter((ms) => ms > 0);
  return means.length > 0 ? Number(jstat.median(means).toPrecision(3)) : null;
}

function lastsUntilLift({ faultS, liftS }: Load, backS: number, lengthS: number): boolean {
  if (faultS === null || liftS === null) return false;
  return isAroundLift(faultS + backS - liftS) && lengthS > (liftS - faultS) / 2;
}
