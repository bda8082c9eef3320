import { OK, type RequestArrays } from '../../dataset/request-arrays.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { sumOf } from '../core/interval.js';

const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

/**
 * A request that a tool such as k6 dropped has no kind. As a kind of their own, these would fail all the time. So they are dealt out
 * evenly to the reads and the writes, in the proportion of those.
 */
export function withDroppedInKinds(kinds: readonly RequestArrays[]): readonly RequestArrays[] {
  const dropped = kinds.find(({ kind }) => kind === ANY_REQUEST);
  const known = kinds.filter((arrays) => arrays !== dropped && arrays.length > 0);
  if (!dropped || known.length === 0 || dropped.outcome.subarray(0, dropped.length).includes(OK))
    return kinds;
  const total = sumOf(known.map(({ length }) => length));
  let end = 0;
  return known.flatMap((arrays) => {
    const start = end;
    end += arrays.length;
    const isDealt = (index: number) => {
      const place = total * ((index * GOLDEN_RATIO) % 1);
      return index < dropped.length && place >= start && place < end;
    };
    return [arrays, { ...requestsWhere(dropped, isDealt), kind: arrays.kind }];
  });
}

function requestsWhere(arrays: RequestArrays, keeps: (index: number) => boolean): RequestArrays {
  const isKept = (_: number, index: number) => keeps(index);
  const due = arrays.due.filter(isKept);
  return {
    ...arrays,
    length: due.length,
    due,
    sent: arrays.sent.filter(isKept),
    done: arrays.done.filter(isKept),
    client: arrays.client.filter(isKept),
    attempts: arrays.attempts.filter(isKept),
    outcome: arrays.outcome.filter(isKept),
    cause: arrays.cause.filter(isKept),
  };
}
