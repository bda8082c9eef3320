import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { toCsv } from '../../../collect/capture/write.js';
import { createRandom } from '../../../src/common/random.js';
import type { Dataset } from '../../../src/dataset/open.js';
import type { Row } from '../../../src/dataset/schema.js';
import { ingest } from '../../../src/ingest/ingest.js';
import { openShared } from './made-up-dataset.js';
import { type Cleanup, type MadeUpCapture, START_NS, toNs, writeCapture } from './made-up-runs.js';
import type { OutputFile } from './output-file.js';

/** A made-up run, and what its fault does to reads. */
export interface Plan extends Partial<Row<'runs'>> {
  run_id: string;
  scenario: string;
  workers: number;
  duration_s: number;
  trial: number;
  /** Successful reads per second, except during an outage. */
  reads_per_s: number;
  /** How long reads fail after the fault; null for no outage. */
  outage_s: number | null;
}

const READS_PER_S = 9400;

const leader = { target_role: 'leader', target_node: 'raft1' } as const;
const follower = { target_role: 'follower', target_node: 'raft3' } as const;
/** The leader is unavailable for eight seconds, and clients get no answer for the first four. */
const leaderUnavailable = { ...leader, inject_at_s: 10, lift_at_s: 18, outage_s: 4 };
const crashFault = { fault: 'crash', inject_at_s: 10 };
const leaderCrash = { ...leader, ...crashFault, scenario: 'crash-leader', driver_role: 'follower' } as const;
const cpuHogs = { ...leader, scenario: 'slow-cpu-leader', fault: 'cpu-contention', severity_unit: 'burners' };
const memoryLimit = { fault: 'memory-limit', severity_unit: 'MB' };
const leaderMemory = { ...leader, ...memoryLimit, scenario: 'memory-leader' };
const cpuLimit = { fault: 'cpu-limit', severity: 0.25, severity_unit: 'cpus' };
const diskThrottle = { fault: 'disk-throttle', severity: 1e6, severity_unit: 'bytes_per_s' };

const CASES: readonly (Partial<Plan> & { scenario: string })[] = [
  ...Array.from({ length: 16 }, (_, i) => {
    const reads_per_s = READS_PER_S * Math.min(1, (i + 1) / 7) * (1 - Math.max(0, i - 8) * 0.012);
    return { scenario: 'baseline', workers: i + 1, reads_per_s };
  }),
  { ...cpuHogs, severity: 1, reads_per_s: 0.46 * READS_PER_S },
  { ...cpuHogs, severity: 2, reads_per_s: 0.3 * READS_PER_S },
  { ...cpuHogs, severity: 3, reads_per_s: 0.12 * READS_PER_S },
  { ...follower, ...cpuLimit, scenario: 'slow-cpu-follower', reads_per_s: 0.95 * READS_PER_S },
  { ...leaderMemory, severity: 30, reads_per_s: 0.68 * READS_PER_S },
  { ...leaderMemory, severity: 50, reads_per_s: 0.88 * READS_PER_S },
  { ...leaderMemory, severity: 100, reads_per_s: 0.99 * READS_PER_S },
  { ...follower, ...memoryLimit, scenario: 'memory-follower', severity: 50, reads_per_s: 0.97 * READS_PER_S },
  { ...follower, ...crashFault, scenario: 'crash-follower', reads_per_s: 0.92 * READS_PER_S },
  { ...leaderCrash, debian_release: 'trixie', outage_s: 9 },
  { ...leaderCrash, debian_release: 'bookworm', outage_s: 5 },
  { ...leaderUnavailable, scenario: 'pause-leader', fault: 'pause' },
  { ...leaderUnavailable, scenario: 'network-cut-leader', fault: 'network-cut' },
  { ...follower, ...diskThrottle, scenario: 'disk-follower', fault_confirmed: false },
];

/** Returns three trials of each case, or five if the case has an outage. Rates and outages differ slightly between trials. */
export function defaultPlans(): Plan[] {
  return CASES.flatMap((one) => {
    const { workers = 9, debian_release = 'trixie', outage_s = null } = one;
    const severity = one.severity == null ? '' : `-${one.severity}`;
    return Array.from({ length: outage_s ? 5 : 3 }, (_, i) => {
      const offsetFromMiddle = i - (outage_s ? 2 : 1);
      return {
        fault: 'none',
        duration_s: 30,
        ...(one.fault && { inject_at_s: 0, fault_confirmed: true }),
        ...one,
        run_id: `${one.scenario}-${debian_release}-w${workers}${severity}-t${i + 1}`,
        workers,
        debian_release,
        trial: i + 1,
        reads_per_s: (one.reads_per_s ?? READS_PER_S) * (1 + 0.02 * offsetFromMiddle),
        outage_s: outage_s && outage_s + 0.4 * offsetFromMiddle,
      };
    });
  });
}

export interface SyntheticOptions {
  /** The approximate number of operations in the whole dataset. Default: 150,000. */
  operations?: number;
  /** The runs to make. Default: `defaultPlans()`. */
  plans?: readonly Plan[];
  keep?: (plan: Plan) => boolean;
  change?: (plan: Plan) => Plan;
}

/** Writes a made-up dataset of the 2022 benchmark, in which faults have known effects. Each call writes the same rows. */
export async function writeSyntheticDataset(dir: string, options: SyntheticOptions = {}): Promise<void> {
  const runs = selectPlans(options);
  const reads = runs.reduce((sum, plan) => sum + plan.reads_per_s * plan.duration_s, 0);
  const captures = `${dir}-captures`;
  const share = (options.operations ?? 150_000) / reads;
  for (const [position, plan] of runs.entries())
    writeCapture(join(captures, plan.run_id), captureOf(plan, position, share));
  await ingest({ paths: [captures], out: dir, title: 'A made-up dataset' });
  await rm(captures, { recursive: true });
}

function selectPlans({ keep = () => true, change = (plan) => plan, ...options }: SyntheticOptions): Plan[] {
  // runs are made block by block, as in a campaign
  return (options.plans ?? defaultPlans())
    .filter(keep)
    .map(change)
    .sort((a, b) => a.trial - b.trial);
}

/** Opens a dataset that `writeSyntheticDataset` makes. Tests with the same options share it, so no test may change it. */
export function openSynthetic(context: Cleanup, options: SyntheticOptions): Promise<Dataset> {
  const inputs = [options.operations, selectPlans(options)];
  return openShared(context, inputs, (out) => writeSyntheticDataset(out, options));
}

/** Makes the capture of a run. To keep the dataset small, only a `share` of the planned reads is written. */
function captureOf({ reads_per_s, outage_s, ...run }: Plan, position: number, share: number): MadeUpCapture {
  const { workers, duration_s, fault, target_node: node } = run;
  const start = START_NS + toNs(position * 60);
  const atNs = (s: number) => start + toNs(s);
  const random = createRandom(position);
  const latency = (factor: number) => BigInt(Math.round((factor * workers * 1e9) / reads_per_s));
  const faultAtS = run.inject_at_s ?? duration_s;
  const outageEndS = Math.min(faultAtS + (outage_s ?? 0), duration_s);
  const gapS = workers / (reads_per_s * share);

  const results: Record<string, OutputFile> = {};
  for (let worker = 0; worker < workers; worker++) {
    const firstS = run.workload === 'kvreadwrite' ? 0 : 2 + worker / 100;
    const reads = Array.from({ length: Math.floor(duration_s / gapS) }, (_, i) => (i + random()) * gapS);
    const successTimesS = reads.filter((s) => s >= firstS && (s < faultAtS || s >= outageEndS));
    // Outages are measured from the last success. One more read succeeds 0.1 ms after the injection, so that the outage starts then.
    if (outage_s !== null) successTimesS.push(faultAtS + 1e-4);
    const outageErrors = Array.from({ length: Math.floor(4 * (outageEndS - faultAtS)) }, (_, i) => {
      return [atNs(faultAtS + i / 4), i === 0 ? 'EOF' : 'no available dqlite leader server found'] as const;
    });
    const finalError = [atNs(duration_s) - 1000n, 'context deadline exceeded'] as const;
    results[`${worker}-query-1700000060`] = {
      measurements: successTimesS
        .sort((a, b) => a - b)
        .map(
          (s) => [atNs(s), latency((0.7 - 0.3 * Math.log(random())) * (random() > 0.999 ? 8 : 1))] as const,
        ),
      errors: worker === 0 ? [...outageErrors, finalError] : outageErrors,
    };
    const lockErrorTimes = Array.from({ length: workers > 1 ? 32 : 0 }, (_, i) => atNs(i / 16));
    results[`${worker}-exec-1700000060`] = {
      measurements: Array.from({ length: 20 }, (_, i) => [atNs(i / 10), latency(1.5 + random())] as const),
      errors: lockErrorTimes.map((start) => [start, 'database is locked'] as const),
    };
  }

  const events = [
    { s: 0, event: 'workload_started', node: 'raft1' },
    { s: run.inject_at_s, event: 'fault_injected', node, detail: fault },
    { s: fault === 'crash' ? faultAtS : null, event: 'node_exited', node },
    { s: outage_s && faultAtS + outage_s - 0.4, event: 'leader_changed', node: 'raft2' },
    { s: run.lift_at_s, event: 'fault_lifted', node, detail: fault },
    { s: duration_s, event: 'workload_ended', node: 'raft1' },
  ];
  const eventRows = events.flatMap(({ s, ...event }) => (s == null ? [] : [{ time_ns: atNs(s), ...event }]));
  const exitEvidence = { fault_no: 1, metric: 'exit_code', node, during: 137, threshold: 0, unit: 'code' };
  const samples = Array.from({ length: 2 * duration_s }, (_, i) =>
    ['raft1', 'raft2', 'raft3'].map((name) => ({
      time_ns: atNs(i / 2),
      node: name,
      cpu_ns: i * (name === 'raft1' ? 4.5e8 : 1.5e8),
      cpu_throttled_ns: name === node && fault === 'cpu-limit' ? i * 3e8 : 0,
      memory_bytes: name === node && fault === 'memory-limit' ? run.severity! * 1e6 : 6e7,
    })),
  );
  return {
    run: {
      ...run,
      campaign: 'synthetic',
      block: run.trial,
      position: position + 1,
      started_at: new Date(Number(start / 1_000_000n)).toISOString(),
      rows_found: workers * 20,
      other_cpu_fraction: 0.01,
      dqlite_version: run.debian_release === 'bookworm' ? '1.11.1-1' : '1.18.1-1',
      runtime: 'compose',
    },
    results,
    events: toCsv('events', eventRows),
    evidence: toCsv('evidence', fault === 'crash' ? [exitEvidence] : []),
    samples: toCsv('samples', samples.flat()),
  };
}
