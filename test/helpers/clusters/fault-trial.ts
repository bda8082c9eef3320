import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { MECHANICS } from '../../../collect/faults/index.js';
import { RUNTIME_KINDS } from '../../../collect/runtimes/index.js';
import { setUp } from '../../../src/setup/setup.js';
import type { EventName } from '../../../src/vocabulary/events.js';
import { confirmsFault, type EvidenceMetric } from '../../../src/vocabulary/evidence.js';
import type { FaultKind } from '../../../src/vocabulary/faults.js';
import type { Target } from '../../../src/vocabulary/targets.js';
import { type RecordedRun, runScenarios } from './run-scenarios.js';

type Fault = readonly [
  kind: FaultKind,
  target: Target,
  severity?: number,
  liftAtS?: number,
  injectAtS?: number,
];

/** Where the nodes run: in a runtime on this machine, or on the machines that a file such as hosts.yml lists. */
type Placement = keyof typeof RUNTIME_KINDS | { hosts: string };

export async function runFault(where: Placement, ...fault: Fault): Promise<RecordedRun> {
  const load = MECHANICS[fault[0]].needsClientWorkload ? CLIENT_LOAD : BENCHMARK_LOAD;
  const [run] = await runFaults(where, [fault], load);
  return run;
}

const CLIENT_LOAD = { workload: 'registers', client: { rate: 60 } };
const BENCHMARK_LOAD = { workload: 'kvreadwrite', driver: 'follower' };
/** Workers send requests without a pause (a closed loop), so that nodes are busy enough to hit a fault's limit, such as one on CPU. */
const FULL_LOAD = { workload: 'registers', workers: 16, client: { arrivals: 'closed' } };

/** How long the workload continues after the fault is lifted. A restart, as after a crash, needs more time on a busy machine. */
const AFTER_LIFT_S = { withoutRestart: 3, withRestart: 9 };

/** Makes a run for each fault. The runs belong to one campaign and share clusters. */
export async function runFaults<const Faults extends readonly Fault[]>(
  where: Placement,
  faults: Faults,
  load: object = FULL_LOAD,
): Promise<{ -readonly [I in keyof Faults]: RecordedRun }> {
  const [runtime, hosts] = typeof where === 'string' ? [where] : (['hosts', where.hosts] as const);
  const scenarios = faults.map(([kind, target, severity, liftAtS = 5, injectAtS = 2]) => ({
    scenario: {
      title: `${kind}-${target}`,
      question: 'Does it take effect, and does it end?',
      workers: 4,
      ...load,
      // the fourth node is the newcomer, which joins during the run. Up to five nodes may be voters, so the newcomer becomes one too
      ...(target === 'newcomer' && { nodes: { count: 4, voters: 5, newcomers: 1 } }),
      fault: { kind, target, severity, inject_at: injectAtS, lift_at: liftAtS },
    },
    durationS: liftAtS + AFTER_LIFT_S[MECHANICS[kind].liftStartsNode ? 'withRestart' : 'withoutRestart'],
  }));
  // an upgrade needs the base image of Debian sid. No other test needs that image, so it is built here
  if (runtime === 'compose' && faults.some(([kind]) => kind === 'upgrade')) await setUp('collect', ['sid']);
  const opened = RUNTIME_KINDS[runtime].open(TEST_CAMPAIGN, () => {}, { hosts });
  const folder = await mkdtemp(join(tmpdir(), 'trial-'));
  const runs = await runScenarios(folder, opened, scenarios).finally(() => rm(folder, { recursive: true }));
  return runs as { [I in keyof Faults]: RecordedRun };
}

export const TEST_CAMPAIGN = `test-faults-${process.pid}`;

export function timeOf({ events }: RecordedRun, event: EventName): bigint {
  const lastRow = events.findLast((row) => row.event === event);
  assert.ok(lastRow, `expected ${event} among ${events.map((row) => row.event).join(', ')}`);
  return lastRow.time_ns;
}

/** The expected events of a run, in order: `LIFT_EVENTS` if the fault is lifted, `KILL_EVENTS` if a memory limit kills the node. */
const LIFT_EVENTS = ['fault_injected', 'fault_confirmed', 'fault_lifted', 'recovered'] as const;
const KILL_EVENTS = ['fault_injected', 'fault_confirmed', 'node_started'] as const;

export function assertConfirmedAndEnded(result: RecordedRun, ...metrics: readonly EvidenceMetric[]): void {
  assert.equal(result.run.status, 'complete', result.run.status_reason ?? '');
  const confirmation = result.evidence.find((row) => metrics.includes(row.metric) && confirmsFault(row));
  assert.ok(confirmation, `expected ${metrics.join(' or ')} among ${JSON.stringify(result.evidence)}`);
  const events = confirmation.metric === 'memory_kills' ? KILL_EVENTS : LIFT_EVENTS;
  const timesNs = events.map((event) => timeOf(result, event));
  assert.deepEqual(
    timesNs,
    timesNs.toSorted((a, b) => (a < b ? -1 : 1)),
  );
}

type Counter = 'cpu_ns' | 'cpu_throttled_ns' | 'sent_bytes';

export function increaseOf(result: RecordedRun, column: Counter, from: EventName, to: EventName): number {
  const [start, end] = [timeOf(result, from), timeOf(result, to)];
  const values = result.samples
    .filter(({ node, time_ns }) => node === result.run.target_node && time_ns >= start && time_ns <= end)
    .map((row) => Number(row[column]));
  assert.ok(values.length > 3, 'expected samples between the events');
  return values.at(-1)! - values[0]!;
}
