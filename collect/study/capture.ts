import { createReadStream, createWriteStream } from 'node:fs';
import { copyFile, cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import { csv } from '../../src/common/csv.js';
import { groupBy } from '../../src/common/group.js';
import type { Row } from '../../src/dataset/schema.js';
import { confirmsFault, EVIDENCE_METRICS } from '../../src/vocabulary/evidence.js';
import { SLICED_WORKLOAD } from '../../src/vocabulary/workloads.js';
import { CAPTURE, type CapturedRun, type CapturedSlice, SLICE_COLUMNS } from '../capture/format.js';
import { sealCapture, toCsv } from '../capture/write.js';
import { CLIENT, CLIENT_NODE } from '../model/node.js';
import type { MeasuredRun } from './measure-clusters.js';

const ATTEMPTS = 'attempts.csv';
const REPORT = 'client.json';

/** The columns of a run that do not depend on how it went. */
export type KnownColumns = Omit<CapturedRun, keyof ReturnType<typeof measuredColumns>>;

/** Writes a capture for each outcome into `folder`. It has the requests of its own slices, with their true times. */
export async function writeCaptures(
  outcomes: readonly MeasuredRun[],
  folder: string,
  columnsOf: (outcome: MeasuredRun) => KnownColumns,
): Promise<CapturedRun[]> {
  const rows: CapturedRun[] = [];
  for (const [source, ofCluster] of groupBy(outcomes, (one) => one.folder)) {
    const runs = ofCluster.map((outcome) => {
      const columns = columnsOf(outcome);
      return { outcome, columns, folder: join(folder, `${columns.run_id}.tmp`) };
    });
    for (const run of runs) await mkdir(join(run.folder, CAPTURE.results), { recursive: true });
    await splitAttempts(join(source, CAPTURE.results, ATTEMPTS), runs);
    const report = join(source, CAPTURE.results, REPORT);
    const offsetNs = clockOffsetNs(await readFile(report, 'utf8'));
    for (const { outcome, columns, folder: own } of runs) {
      const slices = slicesOf(outcome, offsetNs);
      const evidence = outcome.evidence.map((one) => ({
        fault_no: 1,
        ...one,
        unit: EVIDENCE_METRICS[one.metric].unit,
      }));
      await copyFile(report, join(own, CAPTURE.results, REPORT));
      await cp(join(source, CAPTURE.logs), join(own, CAPTURE.logs), { recursive: true });
      await writeFile(join(own, CAPTURE.slices), csv(SLICE_COLUMNS, slices));
      await writeFile(join(own, CAPTURE.events), toCsv('events', eventsOf(outcome, slices)));
      await writeFile(join(own, CAPTURE.evidence), toCsv('evidence', evidence));
      const row = { ...columns, ...measuredColumns(outcome, slices) };
      await sealCapture(own, join(folder, row.run_id), row);
      rows.push(row);
    }
  }
  return rows;
}

/** Nobody watches the leader during a run, so a new one has the time of the run's end. */
function eventsOf(
  { roles, newLeader, target, injector, cpus }: MeasuredRun,
  slices: readonly CapturedSlice[],
) {
  const [first, last] = [slices[0], slices.at(-1)];
  if (!first || !last) return [];
  const time_ns = first.start_ns;
  return [
    roles.leader && { time_ns, event: 'leader_changed', node: roles.leader.name },
    { time_ns, event: 'workload_started', node: CLIENT, detail: cpus ? `CPUs ${cpus}` : null },
    target && { time_ns, event: 'fault_injected', node: target.name, fault_no: 1, detail: injector ?? null },
    newLeader && { time_ns: last.end_ns, event: 'leader_changed', node: newLeader.name },
  ].filter((event) => event !== undefined);
}

function measuredColumns(
  { setting, target, turns, evidence, failure, otherCpuFraction }: MeasuredRun,
  [first]: readonly CapturedSlice[],
) {
  return {
    workload: SLICED_WORKLOAD,
    duration_s: turns.reduce((sum, { ms }) => sum + ms, 0) / 1000,
    target_node: target?.name ?? null,
    store_leader: null,
    driver_node: CLIENT,
    driver_role: 'client',
    started_at: first ? new Date(Number(first.start_ns / 1_000_000n)).toISOString() : null,
    status: failure ? 'failed' : 'complete',
    status_reason: failure?.reason ?? null,
    failure: failure?.kind ?? null,
    fault_confirmed: setting.fault ? evidence.some(confirmsFault) : null,
    rows_found: null,
    other_cpu_fraction: otherCpuFraction,
  } satisfies Partial<Row<'runs'>>;
}

function slicesOf(
  { setting: { fault }, turns, roles, target }: MeasuredRun,
  offsetNs: bigint,
): CapturedSlice[] {
  const unixNs = (ns: number) => BigInt(Math.round(ns)) + offsetNs;
  const rounded = (cores: number | null) => cores && Number(cores.toFixed(3));
  return turns.map(
    ({ kind, round, ms, warmUpMs, report: { start_ns, end_ns, first_operation, operations, use } }) => ({
      kind,
      round,
      first_operation,
      operations,
      start_ns: unixNs(start_ns),
      from_ns: unixNs(start_ns + warmUpMs * 1e6),
      to_ns: unixNs(start_ns + ms * 1e6),
      end_ns: unixNs(end_ns),
      severity_share: fault?.share ?? null,
      load_cores: rounded(use.coresOf(CLIENT_NODE)),
      server_cores: rounded(use.serverCores),
      leader_cores: rounded(use.coresOf(roles.leader)),
      target_cores: rounded(use.coresOf(target)),
      memory_bytes: use.memoryOf(target ?? roles.leader ?? roles.node),
      major_faults: use.majorFaultsOf(target ?? roles.leader ?? roles.node),
    }),
  );
}

/** Returns what turns a time of the load's clock into Unix time. JSON.parse would round that. */
function clockOffsetNs(report: string): bigint {
  const [, unixNs = '0'] = /"unix_ns":\s*(\d+)/.exec(report) ?? [];
  return BigInt(unixNs) - BigInt(JSON.parse(report).anchor.reading_ns);
}

/** Gives each run the lines of its operations. Those of slices that do not count belong to none. */
async function splitAttempts(
  path: string,
  runs: readonly { outcome: MeasuredRun; folder: string }[],
): Promise<void> {
  const files = runs.map(({ folder }) => ({
    stream: createWriteStream(join(folder, CAPTURE.results, ATTEMPTS)),
    text: '',
  }));
  const ends = files.map(({ stream }) => finished(stream));
  const fileOf: ((typeof files)[number] | undefined)[] = [];
  const slices = runs.flatMap(({ outcome }, i) =>
    outcome.turns.map(({ report }) => ({ ...report, file: files[i] })),
  );
  for (const { first_operation, operations, file } of slices.sort(
    (a, b) => a.first_operation - b.first_operation,
  ))
    while (fileOf.length < first_operation + operations)
      fileOf.push(fileOf.length < first_operation ? undefined : file);
  let rest = '';
  for await (const chunk of createReadStream(path, { encoding: 'utf8', highWaterMark: 2 ** 20 })) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) {
      const receivers = line.startsWith('operation,') ? files : [fileOf[Number.parseInt(line, 10)]];
      for (const file of receivers) if (file) file.text += `${line}\n`;
    }
    for (const file of files) {
      file.stream.write(file.text);
      file.text = '';
    }
  }
  for (const { stream } of files) stream.end();
  await Promise.all(ends);
}
