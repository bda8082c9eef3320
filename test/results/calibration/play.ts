import { createRandom } from '../../../src/common/random.js';
import { type MadeUpCapture, START_NS, toNs } from '../../helpers/data/made-up-runs.js';
import { HICCUP_S, SHARDS, STOP_S, type Truth } from './truths.js';

/** A late write is acknowledged after the client's deadline of 10 s. */
const LATE_S = 11;

interface Request {
  readonly kind: 'read' | 'write';
  readonly client: number;
  readonly dueS: number;
  doneS: number;
  isOk: boolean;
}

/** Returns the capture that a client would have recorded, and how many writes its defect concerns. */
export function play(truth: Truth): { capture: MadeUpCapture; writes: number } {
  const { defect, faultS, perS, workers, returnS } = truth;
  const durationS = truth.durationS + returnS;
  const requests = requestsOf(truth);
  const isLate = defect === 'late and lost' || defect === 'late and kept';
  const isChosen = ({ kind, isOk, dueS }: Request) =>
    kind === 'write' && (isLate ? dueS >= faultS && dueS < truth.outages[0]!.toS - 1 : isOk);
  const chosen = new Set(requests.filter(isChosen).slice(0, truth.writes));
  if (isLate) for (const write of chosen) Object.assign(write, { isOk: true, doneS: write.dueS + LATE_S });

  // each write has a key of its own. The reads of the load ask for a key that nobody writes
  const rows = requests.map((one, i) => rowOf(i, one, one.kind === 'write' ? i + 1 : 0, 'null'));
  for (const [i, write] of requests.entries()) {
    if (write.kind !== 'write' || !write.isOk || (defect === 'not read back' && chosen.has(write))) continue;
    const spoiled = chosen.has(write) ? defect : undefined;
    const found =
      spoiled === 'damaged'
        ? '"""garbage"""'
        : spoiled === 'lost' || spoiled === 'late and lost'
          ? 'null'
          : `${i + 1}`;
    const dueS = durationS + LATE_S + 1 + i * 1e-5;
    rows.push(
      rowOf(
        rows.length,
        { kind: 'read', client: 0, dueS, doneS: dueS + 1e-6, isOk: spoiled !== 'unreadable' },
        i + 1,
        found,
      ),
    );
  }
  const failed = rows.filter((row) => row.includes(',fail,')).length;
  const event = (atS: number, name: string) => `${START_NS + toNs(atS)},${name},n1,\n`;
  const capture: MadeUpCapture = {
    run: {
      scenario: `case-${truth.seed}`,
      ...({ fault: 'crash', target_role: 'leader', target_node: 'n1', inject_at_s: faultS } as const),
      ...({ workload: 'registers', driver_node: 'client', driver_role: 'client' } as const),
      ...(defect === 'incomplete' && { status: 'partial', status_reason: 'the client was killed' }),
      fault_confirmed: defect !== 'fault missed',
      // a system that may lose writes leaves it to the limits to fail a run
      may_lose_writes: true,
      consistency_expected: 'none',
      workers: workers ?? 8,
      duration_s: durationS,
      return_at_s: returnS > 0 ? truth.durationS : null,
      arrivals: workers ? 'closed' : 'open',
      offered_per_s: workers ? null : perS,
      client_settings: JSON.stringify({ final_reads: defect !== 'not read back' }),
    },
    events: `time_ns,event,node,detail\n${event(0, 'workload_started')}${event(faultS, 'fault_injected')}${event(durationS, 'workload_ended')}`,
    results: {
      'attempts.csv': `${HEADER}${rows.join('')}#flushed,1,${rows.length},${rows.length}\n`,
      'client.json': JSON.stringify({
        format: 1,
        program: 'dqlite-client',
        config: { addresses: ['n1'] },
        anchor: { reading_ns: 0, unix_ns: 0, monotonic_ns: 0, uncertainty_ns: 500 },
        started_ns: 0,
        ended_ns: durationS * 1e9,
        totals: { offered: rows.length, ok: rows.length - failed, fail: failed, unknown: 0, dropped: 0 },
      }).replace('"unix_ns":0', `"unix_ns":${START_NS}`),
    },
  };
  return { capture, writes: chosen.size };
}

function requestsOf(truth: Truth): Request[] {
  const { perS, workers, durationS, faultS, defect, earlier, hiccupS } = truth;
  const random = createRandom(truth.seed);
  const pause = (meanS: number) => -Math.log(1 - random()) * meanS;
  const latencyS = truth.latencyS * (workers ? Math.min(1, (200 * workers) / perS) : 1);
  const send = (dueS: number, client: number): Request => {
    const isIn = (fromS: number, toS: number) => dueS >= fromS && dueS < toS;
    const kind = (truth.hasWriters ? client % 2 === 0 : random() < 0.5) ? 'read' : 'write';
    const outage = truth.outages.find(({ fromS, toS }) => isIn(fromS, toS));
    const isSpared = !outage || (truth.hasBursts && (dueS - outage.fromS) % 0.5 >= 0.25);
    const isHit = !isSpared && [kind, 'both'].includes(truth.hits) && random() < truth.share;
    const isRefused = [
      isHit && !truth.queues,
      random() < truth.background,
      defect === 'never worked',
      defect === 'sick before' && kind === 'write' && dueS < faultS,
      defect === 'a shard stays dead' && isIn(faultS, durationS) && random() < 1 / SHARDS,
      defect === 'the return stops service' && isIn(durationS + 3, durationS + 3 + STOP_S),
      earlier === 'a blip' && isIn(faultS / 2, faultS / 2 + 0.2),
      earlier === 'failing writes' && kind === 'write' && dueS < 2,
    ].includes(true);
    const hiccupEndS = hiccupS && isIn(hiccupS, hiccupS + HICCUP_S) ? hiccupS + HICCUP_S : dueS;
    const servedS = isRefused ? dueS : isHit ? outage.toS : hiccupEndS;
    return { kind, client, dueS, isOk: !isRefused, doneS: servedS + latencyS };
  };
  const requests: Request[] = [];
  for (let client = 0; client < (workers ?? 1); client++) {
    // a dataset counts its time from the first request
    for (let dueS = client / perS; dueS < durationS + truth.returnS;) {
      const request = send(dueS, client);
      requests.push(request);
      const waitS = request.doneS - dueS;
      dueS = workers ? request.doneS + Math.max(0, workers / perS - waitS) : dueS + pause(1 / perS);
    }
  }
  return requests.sort((a, b) => a.dueS - b.dueS);
}

const HEADER =
  'operation,attempt,client,op,key,argument,result,intended_ns,sent_ns,done_ns,outcome,reason,error,node,final\n';

/** A write stores the number of its key. */
function rowOf(
  operation: number,
  { kind, client, dueS, doneS, isOk }: Request,
  key: number,
  found: string,
): string {
  const values = kind === 'write' ? `${key},` : `,${isOk ? found : ''}`;
  const [due, done] = [Math.round(dueS * 1e9), Math.round(doneS * 1e9)];
  return `${operation},1,${client},${kind},${key},${values},${due},${due},${done},${isOk ? 'ok,,' : 'fail,busy,no leader'},,1\n`;
}
