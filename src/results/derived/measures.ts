import { cached, orEmpty } from '../core/query.js';
import { isOwnLoad } from '../core/setting.js';
import type { Wait } from '../core/waits.js';
import { type Configuration, confirmedConfigurations } from './configurations.js';
import { KINDS, type Kind, serviceLevelFinder } from './find-service-levels.js';
import { impactByRun } from './impacts.js';
import { causesLeaderLoss, leaderLosses, losesLeaderOrPeer } from './leader-losses.js';
import type { Trial } from './trials.js';

type TimeMeasure =
  | 'disruption_s'
  | 'downtime_s'
  | 'longest_gap_s'
  | 'median_ms'
  | 'p99_ms'
  | 'first_write_s'
  | 'back_s';

/**
 * How well the reads, or the writes, of a run were served during its fault. Without a fault, the whole run counts.
 *
 * `first_write_s` is the time from the fault until a write succeeded, and `back_s` until service was back. Only writes have these times,
 * and only if the fault took the leader away. `disruption_s`, `downtime_s` and `lost_writes` are those of the table `impact`, and also stand with the writes.
 * An own load has its disruption, and its downtime or else its `longest_gap_s`, whatever the fault. They stand with the last kind of request that it has.
 */
export interface MeasuredValues extends Record<TimeMeasure, number | null> {
  configuration: Configuration;
  run_id: string;
  block: string;
  kind: Kind;
  /** In an open loop: the share of requests that succeeded within 1 s of when they were due. In a closed loop: successes per second. */
  served: number;
  lost_writes: number | null;
  /** The times that are only lower bounds, because the fault or the run ended before the wait did. */
  censored: readonly TimeMeasure[];
}

/** Returns the measures by which `npm run compare` judges two releases, builds or datasets. */
export const measures = cached(async (data): Promise<MeasuredValues[]> => {
  const serviceLevelOf = await serviceLevelFinder(data);
  const recoveries = (await orEmpty(leaderLosses(data))).flatMap((one) => one.recovered);
  const byRun = new Map(recoveries.map((one) => [one.run, one]));
  const impacts = await impactByRun(data);
  const measureRun = (configuration: Configuration, trial: Trial, kind: Kind): MeasuredValues | [] => {
    const isOpen = configuration.arrivals === 'open';
    const level = serviceLevelOf(trial, kind);
    // in an open loop, a run says nothing about a kind of request that was never due in its window
    // an own load may have stopped for the whole window, which its downtime tells
    const isOwn = isOwnLoad(trial);
    if (!level || (isOpen && !level.offered && !isOwn)) return [];
    const latency = (ms: number | null): Wait | null => {
      // a closed loop sends nothing during an outage, so its latency would mislead
      if ((!isOpen && causesLeaderLoss(configuration)) || (ms === null && !level.offered)) return null;
      // requests that never succeeded count as if they had waited for the whole window
      return { time: ms ?? 1000 * level.seconds, censored: ms === null };
    };
    const { firstWrite, back } = (kind === 'write' ? byRun.get(trial.run_id) : undefined) ?? {};
    const [median, p99] = [latency(level.p50_due_ms), latency(level.p99_due_ms)];
    const impactKind = isOwn ? KINDS.findLast((one) => serviceLevelOf(trial, one)) : 'write';
    const impact = kind === impactKind ? impacts.get(trial.run_id) : undefined;
    const outage = (time: number | null | undefined) =>
      time == null ? null : { time, censored: impact?.recovered === false };
    const hasOutage = firstWrite || isOwn || losesLeaderOrPeer(configuration);
    const waits = {
      disruption_s: hasOutage ? outage(impact?.disruption_s) : null,
      downtime_s: hasOutage ? outage(impact?.downtime_s) : null,
      longest_gap_s: isOwn && !isOpen ? outage(impact?.longest_gap_s) : null,
      median_ms: median,
      p99_ms: p99,
      first_write_s: firstWrite,
      back_s: back,
    };
    const names = Object.keys(waits) as TimeMeasure[];
    const times = names.map((name) => [name, waits[name]?.time ?? null]);
    return {
      configuration,
      run_id: trial.run_id,
      block: trial.in_block,
      kind,
      ...(Object.fromEntries(times) as Record<TimeMeasure, number | null>),
      served: isOpen ? level.within_1s! / (level.offered || 1) : level.served / level.seconds,
      // that none was lost is not known of writes that could not be read
      lost_writes:
        impact?.lost_writes === 0 && impact.unreadable_writes ? null : (impact?.lost_writes ?? null),
      censored: names.filter((name) => waits[name]?.censored),
    };
  };
  return (await confirmedConfigurations(data)).flatMap((one) =>
    one.trials.flatMap((trial) => KINDS.flatMap((kind) => measureRun(one, trial, kind))),
  );
});
