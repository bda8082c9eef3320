import type { RequestArrays } from '../../dataset/request-arrays.js';
import type { RunRequests } from '../core/digest.js';

/** Returns a part of a run as a run of its own: the requests that were due in it, with times that count from its start. */
export function windowOf(run: RunRequests, fromNs: number, toNs: number): RunRequests {
  const shifted = (ns: number | null) => (ns === null ? null : ns - fromNs);
  return {
    ...run,
    start_ns: run.start_ns + BigInt(fromNs),
    endNs: toNs - fromNs,
    faultNs: shifted(run.faultNs),
    liftNs: shifted(run.liftNs),
    kinds: run.kinds.map((kind) => dueBetween(kind, fromNs, toNs)).filter(({ length }) => length > 0),
  };
}

function dueBetween(all: RequestArrays, fromNs: number, toNs: number): RequestArrays {
  const isKept = (_: number, i: number) => i < all.length && all.due[i]! >= fromNs && all.due[i]! < toNs;
  const times = (name: 'due' | 'sent' | 'done') => all[name].filter(isKept).map((ns) => ns - fromNs);
  const due = times('due');
  return {
    ...all,
    length: due.length,
    due,
    sent: times('sent'),
    done: times('done'),
    client: all.client.filter(isKept),
    attempts: all.attempts.filter(isKept),
    outcome: all.outcome.filter(isKept),
    cause: all.cause.filter(isKept),
  };
}
