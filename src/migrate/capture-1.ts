import { COLUMNS_FROM_INGEST } from '../../collect/capture/format.js';
import type { Row } from '../dataset/schema.js';

/** Converts the description of a run from capture format 1 to the current format. */
export function upgradeRun1(run: Record<string, unknown>): Record<string, unknown> {
  const { fault_proven, fault_evidence: _, flags, ...rest } = run;
  for (const name of COLUMNS_FROM_INGEST) delete rest[name];
  const wasKilled = String(flags ?? '').includes('driver_killed_for_memory');
  return { ...rest, fault_confirmed: fault_proven ?? null, failure: wasKilled ? 'killed_for_memory' : null };
}

export function upgradeEvent1(event: string): string {
  return event === 'fault_proven' ? 'fault_confirmed' : event;
}

/** If a leader is first observed within this time after the start of the workload, it is taken to have led from the start. */
const MAX_DELAY_NS = 400_000_000n;

/** Corrects the column `driver_role`. Format 1 wrongly says `follower` if the leader was first observed just after the start. */
export function driverRole1(run: Row<'runs'>, events: readonly Row<'events'>[]): Row<'runs'>['driver_role'] {
  const start = events.find(({ event }) => event === 'workload_started')?.time_ns;
  if (start === undefined) return run.driver_role;
  const changes = events.filter(({ event }) => event === 'leader_changed');
  const lastBeforeStart = changes.findLast(({ time_ns }) => time_ns <= start);
  const first = changes.find(({ node, time_ns }) => node !== null && time_ns <= start + MAX_DELAY_NS);
  const leader = lastBeforeStart?.node ?? first?.node;
  if (!leader) return run.driver_role;
  return leader === run.driver_node ? 'leader' : 'follower';
}
