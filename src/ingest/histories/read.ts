import { basename } from 'node:path';
import { checksum } from '../../common/checksum.js';
import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { describeHistory } from '../../consistency/jepsen/judge-history.js';
import { type JepsenHistory, readJepsenHistory } from '../../consistency/jepsen/read-history.js';
import { appendRows, createTable } from '../../dataset/append.js';
import { type Duck, SAME_BYTES, withSettings } from '../../dataset/duck.js';
import { NOT_KNOWN, type Row, TABLES } from '../../dataset/schema.js';
import { copyToParquet } from '../../dataset/write-table.js';
import { CLIENT_READS } from '../../vocabulary/attempts.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import type { RequestFacts } from '../complete-run.js';
import { addAttempts } from '../logs/write-attempts.js';
import { type RunToIngest, sourceRowOf } from '../run.js';
import { scheduleFaults, stateFault } from '../stated-fault.js';
import { attemptsOf } from './attempts.js';
import { faultsOf } from './nemesis.js';

/** Adds the operations of all runs that have a `history` to the attempts at `path`, and completes these runs. */
export async function readHistories(
  duck: Duck,
  allRuns: readonly RunToIngest[],
  path: string,
  signal?: AbortSignal,
) {
  const runs = allRuns.filter(({ history }) => history !== undefined);
  const facts = new Map<string, RequestFacts>();
  const sources: Row<'sources'>[] = [];
  const notes: { about: string; note: string }[] = [];
  if (runs.length === 0) return { facts, sources, notes };
  const ownPath = `${path}.histories`;
  await withSettings(duck, SAME_BYTES, async () => {
    await createTable(duck, TABLES.attempts, 'attempts');
    for (const run of runs) {
      signal?.throwIfAborted();
      const { run_id } = run.row;
      const history = readTimedHistory(run.history!);
      const { rows, notes: keyNotes } = attemptsOf(history, run_id);
      await appendRows(duck, TABLES.attempts, 'attempts', rows);
      const writes = rows.filter(
        ({ op, outcome }) => outcome === 'ok' && !CLIENT_READS.some((read) => read === op),
      );
      facts.set(run_id, { firstStartNs: 0n, acknowledgedWrites: writes.length, uncertainWrites: 0 });
      sources.push(await sourceOf(run, history));
      const { cutLine } = history;
      const cutNotes = cutLine ? [`is cut off at line ${cutLine}. Only the events before it were read`] : [];
      const all = [...completeHistoryRun(run, history), ...cutNotes, ...keyNotes, ...history.notes];
      notes.push(...all.map((note) => ({ about: run_id, note })));
    }
    const sorted = `FROM attempts ORDER BY ${TABLES.attempts.sortedBy.join(', ')}`;
    await copyToParquet(duck, sorted, ownPath);
    await duck.connection.run('DROP TABLE attempts');
  });
  await addAttempts(duck, path, ownPath);
  return { facts, sources, notes };
}

function readTimedHistory(path: string): JepsenHistory {
  const history = readJepsenHistory(path);
  if (history.operations.length === 0) throw new UserError(`${path} has no operation of a client`);
  if (history.hasTimes) return history;
  throw new UserError(
    `${path} has events without :time, so it tells no latencies, and cannot become a run\nIts verdict needs no times: npm run check -- ${path}`,
  );
}

async function sourceOf(run: RunToIngest, { operations, lineCount, cutLine }: JepsenHistory) {
  // a call counts as a line that was kept, also where several share a line, and its end counts as layout
  const [lines_kept, lines_cut] = [operations.length, cutLine === undefined ? 0 : lineCount - cutLine + 1];
  const lines = Math.max(lineCount, lines_kept + lines_cut);
  const counts = { lines, lines_kept, lines_layout: lines - lines_kept - lines_cut, lines_cut };
  const { bytes, sha256 } = await checksum(run.history!);
  return sourceRowOf(run, { worker: null, op: null, file: basename(run.history!), bytes, sha256, ...counts });
}

/** Fills in the row and the events of a run, and returns notes. */
function completeHistoryRun(run: RunToIngest, history: JepsenHistory): string[] {
  const { row } = run;
  const lastNs = history.operations.reduce(
    (max, { row }) => Math.max(max, row.done_ns ?? row.intended_ns),
    0,
  );
  // the load ends just after its last event, so that this one still belongs to it
  if (Number.isNaN(row.duration_s)) row.duration_s = Math.floor(lastNs / 1e6 + 1) / 1000;
  row.arrivals = 'closed';
  row.client_version = 'Jepsen';
  row.workers ??= threadCount(history);
  stateFault(run, { startNs: 0n, zeroNs: 0n, isUnix: false });
  const summary = `Jepsen, ${describeHistory(history)}`;
  if (run.stated?.inject) return [summary, 'the stated times of the fault take the place of its nemesis'];
  return [summary, ...stateNemesis(run, history)];
}

/** After an `:info`, a thread goes on as a new process. So a thread is a process that did not end so, or one of several at a time. */
function threadCount({ operations }: JepsenHistory): number {
  const crashed = new Set(operations.filter(({ end }) => end?.type === 'info').map(({ row }) => row.client));
  const survivors = new Set(operations.map(({ row }) => row.client).filter((client) => !crashed.has(client)));
  let ends: number[] = [];
  let most = survivors.size;
  for (const { row } of operations) {
    ends = [...ends.filter((end) => end > row.intended_ns), row.done_ns ?? Number.POSITIVE_INFINITY];
    most = Math.max(most, ends.length);
  }
  return most;
}

/** Makes the faults of the nemesis those of the run. A name that the user gave for the fault stays. */
function stateNemesis(run: RunToIngest, { nemesis, timeOf }: JepsenHistory): string[] {
  const { row } = run;
  const { faults, unknownActions } = faultsOf(nemesis);
  const schedule = faults
    .map(({ kind, injection, lift }) => ({
      kind,
      inject_at_s: Math.max(0, timeOf(injection) / 1e9),
      lift_at_s: lift ? timeOf(lift) / 1e9 : null,
    }))
    .filter(({ inject_at_s, lift_at_s }) => inject_at_s < row.duration_s && (lift_at_s ?? 1) > 0);
  const kinds = [...new Set(schedule.map(({ kind }) => kind))].sort().join('+');
  if ((kinds || unknownActions.length > 0) && [NO_FAULT, NOT_KNOWN].includes(row.fault)) {
    row.fault = kinds || NOT_KNOWN;
    if (row.target_role === 'none') row.target_role = NOT_KNOWN;
  }
  scheduleFaults(run, schedule, 0n);
  const notes = kinds ? [`its nemesis made ${counted(schedule.length, 'fault')}: ${kinds}`] : [];
  if (unknownActions.length > 0)
    notes.push(
      `left out actions of the nemesis that neither begin nor end a known kind of fault: :${unknownActions.join(', :')}. To state a fault, give --fault, --inject-at and --lift-at`,
    );
  return notes;
}
