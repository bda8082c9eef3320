import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeCaptures } from '../../../collect/study/capture.js';
import type { OperationType, StudyConfiguration } from '../../../collect/study/configurations.js';
import type { MeasuredRun } from '../../../collect/study/measure-clusters.js';
import type { Use } from '../../../collect/study/usage.js';
import { packagePath } from '../../../src/common/paths.js';
import { CONTROL_FAULT, FAULTS, NO_FAULT } from '../../../src/vocabulary/faults.js';

export interface MadeUpSetting {
  readonly setting: StudyConfiguration;
  readonly severity?: number;
  /** How long a request takes that begins so many ms into a slice of that round. Null: it gets no answer within a second. */
  latencyMs(kind: OperationType, atMs: number, round: number, worker: number): number | null;
  readonly loadCores?: number;
  readonly serverCores?: number | undefined;
  /** The CPUs to which the run is confined, such as `0,2`. */
  readonly cpus?: string | undefined;
  /** A worker waits so long between an answer and its next request. */
  readonly idleMs?: number;
  /** This part of a latency passes before the request is sent. */
  readonly queuedMs?: number;
  readonly sliceMs?: number;
  /** Default: reads and writes in one run. */
  readonly only?: OperationType;
  /** In place of slices of one type, every fourth request of a worker is a write. */
  readonly isMixed?: boolean;
  /** Those of every slice. */
  readonly samples?: Use['samples'];
  readonly replacesLeader?: boolean;
  readonly lacksEvidence?: boolean;
  readonly failure?: MeasuredRun['failure'];
}

const SLICE_MS = 100;
const ROUNDS = 3;
/** Longer than any outage that results would ignore. */
const PAUSE_MS = 5000;
const MANIFEST = 'test/fixtures/small-campaign/load-registers-20s-w02-bookworm-t1/manifest.json';
const HEADER =
  'operation,attempt,client,op,key,argument,result,intended_ns,sent_ns,done_ns,outcome,reason,error,node,final';

/** Writes the captures of a trial with interleaved configurations, into `folder/captures`. */
export async function writeStudyTrial(
  folder: string,
  all: readonly MadeUpSetting[],
  columns: Record<string, unknown> & { trial: number },
): Promise<void> {
  const { database = 'dqlite', trial } = columns;
  const source = join(folder, 'clusters', `${database}-${trial}`);
  for (const name of ['results', 'logs']) mkdirSync(join(source, name), { recursive: true });
  const lines = [HEADER];
  const [leader, follower] = ['raft1', 'raft3'].map((name) => ({ name, address: { host: name, port: 1 } }));
  const slices = all.map((): MeasuredRun['slices'][number][] => []);
  let nowMs = 0;
  for (const kind of ['read', 'write'] as const)
    for (let round = 1; round <= ROUNDS; round++)
      for (const [
        i,
        { setting, latencyMs, loadCores = 0.1, idleMs = 0, queuedMs = 0, sliceMs = SLICE_MS },
      ] of all.entries()) {
        if ((all[i]?.only ?? kind) !== kind) continue;
        const isMixed = all[i]?.isMixed;
        const first_operation = lines.length - 1;
        let endMs = 0;
        for (let worker = 0; worker < setting.workers; worker++)
          for (let atMs = 0, request = 1; atMs < sliceMs; request++) {
            const ofMix = request % 4 === 0 ? 'write' : 'read';
            const op = isMixed ? ofMix : kind;
            const ms = latencyMs(op, atMs, round, worker);
            const sent = Math.round((nowMs + atMs) * 1e6);
            const ending = ms === null ? ',unknown,lost,timeout' : `${Math.round(sent + ms * 1e6)},ok,,`;
            lines.push(
              `${lines.length - 1},1,${worker},${op},1,,,${sent},${sent + queuedMs * 1e6},${ending},,1`,
            );
            atMs += (ms ?? 1000) + idleMs;
            endMs = Math.max(endMs, atMs);
          }
        const operations = lines.length - 1 - first_operation;
        const use = {
          coresOf: () => loadCores,
          memoryOf: () => 1e6,
          majorFaultsOf: () => 0,
          serverCores: all[i]?.serverCores ?? 0.3,
          samples: all[i]?.samples ?? [],
        };
        const times = { start_ns: nowMs * 1e6, end_ns: (nowMs + endMs) * 1e6 };
        slices[i]?.push({
          kind: isMixed ? 'mixed' : kind,
          round,
          ms: sliceMs,
          warmUpMs: sliceMs / 5,
          report: { ...times, first_operation, operations, ok: 0, empty_reads: 0, use },
        });
        nowMs += PAUSE_MS;
      }
  writeFileSync(join(source, 'results/attempts.csv'), `${lines.join('\n')}\n`);
  const anchor = `{ "reading_ns": 0, "unix_ns": ${1_800_000_000 + 1000 * trial}000000001 }`;
  writeFileSync(
    join(source, 'results/client.json'),
    `{ "format": 1, "config": { "addresses": ["raft1:1", "raft2:1", "raft3:1"] }, "anchor": ${anchor}, "started_ns": 0 }`,
  );
  const runs = all.map(
    ({ setting, severity = null, lacksEvidence, failure, replacesLeader, cpus }, i): MeasuredRun => {
      const target = setting.fault && (setting.fault.role === 'leader' ? leader : follower);
      const evidence =
        target && !lacksEvidence
          ? [{ metric: 'exit_code', node: target.name, before: null, during: 137, threshold: 0 } as const]
          : [];
      return {
        configuration: setting,
        severity,
        roles: { leader, follower },
        target,
        slices: slices[i] ?? [],
        evidence,
        failure,
        newLeader: replacesLeader ? follower : undefined,
        cpus,
        otherCpuFraction: 0,
        folder: source,
      };
    },
  );
  const { run } = JSON.parse(readFileSync(packagePath(MANIFEST), 'utf8'));
  await writeCaptures(
    runs,
    join(folder, 'captures'),
    ({ configuration: { name, scenario, workers, fault }, severity }) => ({
      ...run,
      client_settings: JSON.stringify({ keys: 10_000, value_bytes: 1024, policy: 'one-writer' }),
      ...columns,
      run_id: `${name}-w${workers}-${database}-t${trial}`,
      scenario,
      workers,
      block: trial,
      arrivals: 'closed',
      offered_per_s: null,
      fault: fault?.kind ?? (scenario === CONTROL_FAULT ? CONTROL_FAULT : NO_FAULT),
      target_role: fault?.role ?? 'none',
      severity,
      severity_unit: fault ? FAULTS[fault.kind].unit : null,
      inject_at_s: fault ? 0 : null,
    }),
  );
}
