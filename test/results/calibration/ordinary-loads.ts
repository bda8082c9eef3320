// Loads that are never quite steady, with an outage of a known length.

import { createRandom } from '../../../src/common/random.js';
import type { RunRequests } from '../../../src/results/core/digest.js';

interface Request {
  dueS: number;
  kind: string;
  random: () => number;
}

interface OrdinaryLoad {
  /** Without them, 40 requests a second are due at random. */
  clients?: number;
  thinkS?: (random: () => number) => number;
  extraS?: (request: Request) => number;
  fails?: (request: Request) => boolean;
}

const checkpoint = ({ dueS, kind }: Request): number =>
  kind === 'write' ? Math.max(0, 1.8 - ((dueS + 7) % 30)) : 0;
const report = ({ kind, random }: Request): number =>
  kind === 'read' && random() < 0.02 ? 1.2 + 1.8 * random() : 0;

export const ORDINARY_LOADS: Record<string, OrdinaryLoad> = {
  steady: {},
  'think time': { clients: 50, thinkS: (random) => 0.5 + random() },
  'exponential think time': { clients: 30, thinkS: (random) => -Math.log(random()) },
  'slow reports': { clients: 10, thinkS: () => 0.2, extraS: report },
  'slow reports in an open loop': { extraS: report },
  checkpoints: { extraS: checkpoint },
  'checkpoints in a closed loop': { clients: 8, thinkS: (random) => 0.4 * random(), extraS: checkpoint },
  conflicts: { fails: ({ kind, random }) => kind === 'write' && random() < 0.04 },
};

export interface Experiment {
  seed: number;
  faultS: number;
  endS: number;
  outageS: number;
  /** The fraction of the requests that fail in the outage. */
  depth: number;
}

/** A longer run, or a worse outage, has the same requests otherwise. */
export function ordinaryRun(
  { clients, thinkS, extraS, fails }: OrdinaryLoad,
  { seed, faultS, endS, outageS, depth }: Experiment,
): RunRequests {
  const requests = Array.from({ length: clients ?? 1 }, (_, client) => {
    const random = createRandom(Math.imul(seed, 0x9e3779b1) + 7919 * client);
    const ofClient = [];
    for (let dueS = random(); dueS < endS;) {
      const request = { dueS, kind: random() < 0.5 ? 'read' : 'write', random };
      const isHit = random() < depth && dueS >= faultS && dueS < faultS + outageS;
      const doneS = dueS + 0.006 + (extraS?.(request) ?? 0);
      ofClient.push({ ...request, client, doneS, hasFailed: fails?.(request) || isHit });
      dueS = thinkS ? doneS + thinkS(random) : dueS - Math.log(random()) / 40;
    }
    return ofClient;
  }).flat();
  const kinds = ['read', 'write'].map((kind) => {
    const rows = requests.filter((request) => request.kind === kind);
    const due = Float64Array.from(rows, ({ dueS }) => Math.round(dueS * 1e9));
    return {
      kind,
      length: rows.length,
      due,
      sent: due,
      done: Float64Array.from(rows, ({ doneS }) => Math.round(doneS * 1e9)),
      outcome: Uint8Array.from(rows, ({ hasFailed }) => Number(hasFailed)),
      client: Int32Array.from(rows, ({ client }) => (clients ? client : -1)),
      cause: new Uint16Array(rows.length),
      causes: [{ reason: null, error_class: null }],
    };
  });
  const times = {
    start_ns: 0n,
    endNs: endS * 1e9,
    faultNs: Math.round(faultS * 1e9),
    liftNs: null,
    lateAfterNs: 1e9,
  };
  return {
    ...times,
    workload: 'own',
    arrivals: clients ? 'closed' : 'open',
    kinds,
    scratch: new Float64Array(requests.length),
  } as unknown as RunRequests;
}
