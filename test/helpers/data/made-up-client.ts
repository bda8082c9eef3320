import { csv } from '../../../src/common/csv.js';
import { TABLES } from '../../../src/dataset/schema.js';
import { type MadeUpCapture, START_NS, toNs } from './made-up-runs.js';

export interface MadeUpLoad {
  /** Further events. */
  events?: readonly { atS: number; event: string; detail?: string; node?: string; fault_no?: number }[];
  samples?: MadeUpCapture['samples'];
  durationS?: number;
  perS?: number;
  arrivals?: 'open' | 'closed';
  /** Requests that are due in this interval are answered at `toS`. The event `fault_injected` is at `faultS`, by default at `fromS`. */
  outage?: { fromS: number; toS: number; faultS?: number };
  /** Every third request that is due in this interval is not answered until `toS`. */
  hanging?: { fromS: number; toS: number };
  /** Requests that are due in this interval are refused at once, and so have the outcome `fail`. With `only`, the other kind succeeds. */
  failing?: { fromS: number; toS: number; only?: 'read' | 'write' };
  /** How many of the first writes in the outage are never answered. */
  unknown?: number;
  /** How many of the last operations are dropped. */
  dropped?: number;
  /** An operation number n, a multiple of 10. Operation n reads the latest value, and operation n + 2 an older one (a stale read). */
  stale?: number;
  /** How long a write takes, in ms. Reads are five times as fast. */
  writeMs?: number;
  /** How many reads follow after the end of the load. */
  finalReads?: number;
  /**
   * Gives each write a key of its own, and reads each key after the load. The writes that were due in `lost` are gone then. The last
   * `unread` of these reads are never answered.
   */
  verify?: { lost?: { fromS: number; toS: number }; unread?: number };
  /** Makes it the load of a stack. The fault hits the first node, and the second then leads, unless the role is `node`. */
  stack?: { nodes: readonly string[]; lagMs?: number; recordedNode?: string };
  run?: MadeUpCapture['run'];
}

const WORKERS = 8;
const REFUSAL_NS = 500_000n;
const CLOCK_AT_START_NS = 5_000_000n;

interface MadeUpOperation {
  operation: number;
  due: bigint;
  sent: bigint | null;
  done: bigint | null;
  outcome: 'ok' | 'fail' | 'unknown' | 'dropped';
  /** Default: one of ten keys, and reads find nothing. */
  key?: number;
  found?: number | undefined;
}

/** Returns a made-up capture of the client. Reads and writes alternate at equal intervals, so that tests can predict the results. */
export function madeUpClient(load: MadeUpLoad = {}): MadeUpCapture {
  const { durationS = 20, perS = 100, arrivals = 'open', outage, run, stack } = load;
  const [target = 'raft1', successor = 'raft2'] = stack?.nodes ?? [];
  const loadRows = makeOperations(durationS, perS, load);
  const rows = load.verify ? withVerifyingReads(loadRows, durationS, load.verify) : loadRows;
  const counts = { offered: rows.length, ok: 0, fail: 0, unknown: 0, dropped: 0 };
  for (const { outcome } of rows) counts[outcome] += 1;
  const events: object[] = [{ time_ns: START_NS, event: 'workload_started', node: 'client', detail: '' }];
  const addEvent = (atS: number, event: string, node: string, detail = '') =>
    events.push({ time_ns: START_NS + toNs(atS), event, node, detail });
  if (outage) {
    addEvent(outage.faultS ?? outage.fromS, 'fault_injected', target, run?.fault ?? 'pause');
    if (!stack || run?.target_role !== 'node') {
      addEvent(outage.fromS + 0.5, 'leader_changed', '', 'no leader');
      addEvent(outage.fromS + 2, 'leader_changed', successor);
    }
    if (run?.lift_at_s) addEvent(run.lift_at_s, 'fault_lifted', target, 'as planned');
  }
  for (const { atS, ...event } of load.events ?? [])
    events.push({ time_ns: START_NS + toNs(atS), node: target, ...event });
  addEvent(durationS, 'workload_ended', 'client');
  const hasNumbers = load.events?.some(({ fault_no }) => fault_no);
  return {
    run: {
      workload: 'registers',
      driver_node: 'client',
      driver_role: 'client',
      workers: WORKERS,
      duration_s: durationS,
      arrivals,
      offered_per_s: arrivals === 'open' ? perS : null,
      capacity_per_s: arrivals === 'open' ? 2 * perS : null,
      client_settings: JSON.stringify({
        arrivals,
        rate: '50%',
        policy: stack ? 'bare' : 'one-writer',
        ...(load.verify && { final_reads: true }),
      }),
      ...(outage ? { fault_confirmed: true, target_node: target, inject_at_s: outage.fromS } : {}),
      ...run,
    },
    results: {
      'attempts.csv': attemptsCsv(rows, stack ? stack.recordedNode : 'a:1', load.stale),
      'client.json': clientJson(counts, durationS, stack),
    },
    events: csv(['time_ns', 'event', ...(hasNumbers ? ['fault_no'] : []), 'node', 'detail'], events),
    ...(load.samples && { samples: load.samples }),
  };
}

function makeOperations(durationS: number, perS: number, load: MadeUpLoad): MadeUpOperation[] {
  const { arrivals, outage, hanging, failing, unknown = 0, dropped = 0, writeMs = 5, finalReads = 0 } = load;
  const [from, to] = [toNs(outage?.fromS ?? 0), toNs(outage?.toS ?? 0)];
  const rows: MadeUpOperation[] = [];
  const total = durationS * perS;
  let blockedWorkers = 0;
  for (let i = 0; i < total; i++) {
    const due = toNs(i / perS);
    const latencyNs = toNs(writeMs / 1000) / (isRead(i) ? 5n : 1n);
    const isInOutage = outage !== undefined && due >= from && due < to;
    if (arrivals === 'closed' && isInOutage && blockedWorkers++ >= WORKERS) continue; // all workers wait
    const row = { operation: i, due, sent: due, done: due + latencyNs, outcome: 'ok' as const };
    const isHanging = hanging && i % 3 === 0 && i >= hanging.fromS * perS && i < hanging.toS * perS;
    const isSpared = failing?.only === (isRead(i) ? 'write' : 'read');
    const isFailing = failing && !isSpared && i >= failing.fromS * perS && i < failing.toS * perS;
    if (i >= total - dropped) rows.push({ ...row, sent: null, done: null, outcome: 'dropped' });
    else if (isFailing) rows.push({ ...row, done: due + REFUSAL_NS, outcome: 'fail' });
    else if (isHanging) rows.push({ ...row, done: toNs(hanging.toS) + latencyNs });
    else if (!isInOutage) rows.push(row);
    else if (!isRead(i) && i < outage.fromS * perS + 2 * unknown)
      rows.push({ ...row, done: null, outcome: 'unknown' });
    else rows.push({ ...row, sent: arrivals === 'closed' ? due : to, done: to + latencyNs });
  }
  for (let i = 0; i < finalReads; i++) {
    const due = toNs(durationS + 1 + i / 1000);
    rows.push({ operation: total + 2 * i, due, sent: due, done: due + 900_000n, outcome: 'ok' });
  }
  return rows;
}

function withVerifyingReads(
  rows: readonly MadeUpOperation[],
  durationS: number,
  { lost, unread = 0 }: NonNullable<MadeUpLoad['verify']>,
): MadeUpOperation[] {
  const keyed = rows.map((row) => (isRead(row.operation) ? row : { ...row, key: 10 + row.operation }));
  const writes = keyed.filter(({ operation, outcome }) => !isRead(operation) && outcome === 'ok');
  const first = 2 * Math.ceil((rows.at(-1)!.operation + 1) / 2);
  const reads = writes.map((write, i): MadeUpOperation => {
    const due = toNs(durationS + 2 + i / 1000);
    const read = { operation: first + 2 * i, key: write.key, due, sent: due };
    if (i >= writes.length - unread) return { ...read, done: null, outcome: 'unknown' };
    const isLost = lost && write.due >= toNs(lost.fromS) && write.due < toNs(lost.toS);
    return { ...read, done: due + 900_000n, outcome: 'ok', found: isLost ? undefined : write.operation + 1 };
  });
  return [...keyed, ...reads];
}

const isRead = (i: number) => i % 2 === 0;

function attemptsCsv(rows: readonly MadeUpOperation[], node?: string, stale?: number): string {
  // Three reads of register 1 stage the stale read. The first returns the latest value, the second an older value, and the third a new
  // value. Values rise with time, because each write stores its own number plus 1. All other reads find no value.
  const valuesRead = new Map<number, number>();
  if (stale !== undefined)
    for (const [i, offset] of [-8, -18, 2].entries()) valuesRead.set(stale + 2 * i, stale + offset);
  const toClientClock = (at: bigint | null) => (at === null ? null : at + CLOCK_AT_START_NS);
  const attempts = rows.map(({ operation, due, sent, done, outcome, key: ownKey, found }) => {
    const key = ownKey ?? (valuesRead.has(operation) ? 1 : operation % 10);
    const wasSent = outcome !== 'dropped';
    return {
      operation,
      attempt: Number(wasSent),
      client: Math.floor(operation / 2) % WORKERS,
      key,
      outcome,
      ...(isRead(operation) ? { op: 'read' } : { op: 'write', argument: operation + 1 }),
      ...(isRead(operation) && outcome === 'ok' && { result: found ?? valuesRead.get(operation) ?? 'null' }),
      intended_ns: toClientClock(due),
      sent_ns: toClientClock(sent),
      done_ns: toClientClock(done),
      ...(outcome === 'fail' && { reason: 'busy', error: 'database is locked' }),
      ...(outcome === 'unknown' && { reason: 'lost', error: 'read: timeout, after "10 s"' }),
      ...(wasSent && { node }),
      final: 1,
    };
  });
  const [, ...columns] = TABLES.attempts.columns.map(({ name }) => name);
  return `${csv(columns, attempts)}#flushed,1,${rows.length},${rows.length}\n`;
}

function clientJson(totals: object, durationS: number, stack: MadeUpLoad['stack']): string {
  const started = Number(CLOCK_AT_START_NS);
  return JSON.stringify({
    format: 1,
    program: stack ? 'node v20.19.2' : 'dqlite-client',
    config: { addresses: stack?.nodes ?? ['a:1', 'b:1', 'c:1'] },
    ...(stack && { dispatch_lag_ns: { median: 6e5, p99: (stack.lagMs ?? 2) * 1e6, max: 9e8 } }),
    anchor: { reading_ns: started, unix_ns: 0, monotonic_ns: 0, uncertainty_ns: 500 },
    started_ns: started,
    ended_ns: started + durationS * 1e9,
    totals,
  }).replace('"unix_ns":0', `"unix_ns":${START_NS}`);
}
