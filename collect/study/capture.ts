// Stores the runs of a trial as captures: the folders of raw files from which a dataset is made.

import { copyFile, cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { csv } from '../../src/common/csv.js';
import { groupBy } from '../../src/common/group.js';
import type { Row } from '../../src/dataset/schema.js';
import { confirmsFault, EVIDENCE_METRICS } from '../../src/vocabulary/evidence.js';
import { SLICED_WORKLOAD } from '../../src/vocabulary/workloads.js';
import { CAPTURE, type CapturedRun, type CapturedSlice, SLICE_COLUMNS } from '../capture/format.js';
import { sealCapture, toCsv } from '../capture/write.js';
import { CLIENT, CLIENT_NODE } from '../model/node.js';
import type { MeasuredRun } from './measure-clusters.js';
import { splitRequestLog } from './split-requests.js';

const REQUEST_LOG = join(CAPTURE.results, 'attempts.csv');
const CLIENT_REPORT = join(CAPTURE.results, 'client.json');

/** The columns of a run that do not depend on its result. */
export type KnownColumns = Omit<CapturedRun, keyof ReturnType<typeof measuredColumns>>;

interface PendingCapture {
  readonly run: MeasuredRun;
  readonly columns: KnownColumns;
  readonly temporaryFolder: string;
}

interface CapturedEvent {
  readonly time_ns: bigint;
  readonly event: Row<'events'>['event'];
  readonly node: string;
  readonly fault_no?: number;
  readonly detail?: string | null;
}

/** Writes a capture for each run into `folder`, with the requests of its own slices at their true times. */
export async function writeCaptures(
  runs: readonly MeasuredRun[],
  folder: string,
  columnsOf: (run: MeasuredRun) => KnownColumns,
): Promise<CapturedRun[]> {
  const rows: CapturedRun[] = [];
  for (const [clusterFolder, clusterRuns] of groupBy(runs, (run) => run.folder)) {
    const captures = clusterRuns.map((run): PendingCapture => {
      const columns = columnsOf(run);
      return { run, columns, temporaryFolder: join(folder, `${columns.run_id}.tmp`) };
    });
    await distributeClusterFiles(clusterFolder, captures);
    const clockOffsetNs = await readClockOffsetNs(clusterFolder);
    for (const capture of captures) rows.push(await completeCapture(capture, clockOffsetNs, folder));
  }
  return rows;
}

/** Gives each capture its own requests, and a copy of the cluster's other files. */
async function distributeClusterFiles(
  clusterFolder: string,
  captures: readonly PendingCapture[],
): Promise<void> {
  for (const { temporaryFolder } of captures) {
    await mkdir(join(temporaryFolder, CAPTURE.results), { recursive: true });
    await copyFile(join(clusterFolder, CLIENT_REPORT), join(temporaryFolder, CLIENT_REPORT));
    await cp(join(clusterFolder, CAPTURE.logs), join(temporaryFolder, CAPTURE.logs), { recursive: true });
  }
  const destinations = captures.map(({ run, temporaryFolder }) => ({
    path: join(temporaryFolder, REQUEST_LOG),
    slices: run.slices,
  }));
  await splitRequestLog(join(clusterFolder, REQUEST_LOG), destinations);
}

/** Returns what must be added to a time on the load generator's clock to get Unix time. */
async function readClockOffsetNs(clusterFolder: string): Promise<bigint> {
  const report = await readFile(join(clusterFolder, CLIENT_REPORT), 'utf8');
  // JSON.parse would round so large a number
  const unixNs = /"unix_ns":\s*(\d+)/.exec(report)?.[1] ?? '0';
  return BigInt(unixNs) - BigInt(JSON.parse(report).anchor.reading_ns);
}

/** Writes the tables and the manifest of a capture, and gives it its final name in `folder`. */
async function completeCapture(
  { run, columns, temporaryFolder }: PendingCapture,
  clockOffsetNs: bigint,
  folder: string,
): Promise<CapturedRun> {
  const slices = sliceRows(run, clockOffsetNs);
  const evidence = run.evidence.map((measurement) => ({
    fault_no: 1,
    ...measurement,
    unit: EVIDENCE_METRICS[measurement.metric].unit,
  }));
  await writeFile(join(temporaryFolder, CAPTURE.slices), csv(SLICE_COLUMNS, slices));
  await writeFile(join(temporaryFolder, CAPTURE.events), toCsv('events', eventRows(run, slices)));
  await writeFile(join(temporaryFolder, CAPTURE.evidence), toCsv('evidence', evidence));
  // other runs may use the same nodes between two slices
  const samples = run.slices.at(-1)?.report.use.samples ?? [];
  await writeFile(join(temporaryFolder, CAPTURE.samples), toCsv('samples', samples));

  const row = { ...columns, ...measuredColumns(run, slices[0]) };
  await sealCapture(temporaryFolder, join(folder, row.run_id), row);
  return row;
}

function sliceRows(run: MeasuredRun, clockOffsetNs: bigint): CapturedSlice[] {
  const { configuration, roles, target } = run;
  const observedNode = target ?? roles.leader ?? roles.node;
  const toUnixNs = (ns: number) => BigInt(Math.round(ns)) + clockOffsetNs;
  return run.slices.map(({ kind, round, ms, warmUpMs, report }) => ({
    kind,
    round,
    first_operation: report.first_operation,
    operations: report.operations,
    start_ns: toUnixNs(report.start_ns),
    from_ns: toUnixNs(report.start_ns + warmUpMs * 1e6),
    to_ns: toUnixNs(report.start_ns + ms * 1e6),
    end_ns: toUnixNs(report.end_ns),
    severity_share: configuration.fault?.share ?? null,
    load_cores: roundCores(report.use.coresOf(CLIENT_NODE)),
    server_cores: roundCores(report.use.serverCores),
    leader_cores: roundCores(report.use.coresOf(roles.leader)),
    target_cores: roundCores(report.use.coresOf(target)),
    memory_bytes: report.use.memoryOf(observedNode),
    major_faults: report.use.majorFaultsOf(observedNode),
  }));
}

function roundCores(cores: number | null): number | null {
  return cores === null ? null : Number(cores.toFixed(3));
}

function eventRows(run: MeasuredRun, slices: readonly CapturedSlice[]): CapturedEvent[] {
  const { roles, newLeader, target, injector = null, cpus } = run;
  const firstSlice = slices[0];
  const lastSlice = slices.at(-1);
  if (!firstSlice || !lastSlice) return [];

  const time_ns = firstSlice.start_ns;
  const events: CapturedEvent[] = [];
  if (roles.leader) events.push({ time_ns, event: 'leader_changed', node: roles.leader.name });
  events.push({ time_ns, event: 'workload_started', node: CLIENT, detail: cpus ? `CPUs ${cpus}` : null });
  if (target)
    events.push({ time_ns, event: 'fault_injected', node: target.name, fault_no: 1, detail: injector });
  // the leader is not watched during a run, so a change is recorded at the run's end
  if (newLeader) events.push({ time_ns: lastSlice.end_ns, event: 'leader_changed', node: newLeader.name });
  return events;
}

/** Its inferred return type decides which columns `KnownColumns` leaves out. */
function measuredColumns(run: MeasuredRun, firstSlice: CapturedSlice | undefined) {
  const { configuration, target, slices, evidence, failure, otherCpuFraction } = run;
  return {
    workload: SLICED_WORKLOAD,
    duration_s: slices.reduce((sum, { ms }) => sum + ms, 0) / 1000,
    target_node: target?.name ?? null,
    store_leader: null,
    driver_node: CLIENT,
    driver_role: 'client',
    started_at: firstSlice ? new Date(Number(firstSlice.start_ns / 1_000_000n)).toISOString() : null,
    status: failure ? 'failed' : 'complete',
    status_reason: failure?.reason ?? null,
    failure: failure?.kind ?? null,
    fault_confirmed: configuration.fault ? evidence.some(confirmsFault) : null,
    rows_found: null,
    other_cpu_fraction: otherCpuFraction,
  } satisfies Partial<Row<'runs'>>;
}
