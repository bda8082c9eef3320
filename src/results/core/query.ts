import type { Parameter } from '../../dataset/open.js';

/** A dataset that answers SQL queries. `values` are the parameters by name. */
export interface Queryable {
  query<R extends object>(sql: string, values?: Record<string, Parameter>): Promise<R[]>;
}

/** The dataset lacks the data for a question. The message completes “this dataset has …”, such as `no usable run`. */
export class MissingData extends Error {
  override name = 'MissingData';
}

/** Awaits a list. Returns an empty list in place of a `MissingData` error. */
export async function orEmpty<T>(list: Promise<readonly T[]>): Promise<T[]> {
  try {
    return [...(await list)];
  } catch (error) {
    if (error instanceof MissingData) return [];
    throw error;
  }
}

/** Caches the answer to a query for each dataset, because several figures need the same answer. */
export function cached<A>(query: (data: Queryable) => Promise<A>): (data: Queryable) => Promise<A> {
  const answers = new WeakMap<Queryable, Promise<A>>();
  return (data) => {
    const answer = answers.get(data) ?? query(data);
    answers.set(data, answer);
    answer.catch((error) => {
      // a query may have been interrupted, for example by a notebook's stop button, so the next call tries again
      if (!(error instanceof MissingData)) answers.delete(data);
    });
    return answer;
  };
}

const queriesOf = cached(async () => new Map<string, (data: Queryable) => Promise<object[]>>());

/** Runs a query once for each dataset. It is for those that read all requests of a run, because pages draw a figure up to three times. */
export async function cachedQuery<R extends object>(
  data: Queryable,
  sql: string,
  values?: Record<string, string | number | bigint>,
): Promise<R[]> {
  const queries = await queriesOf(data);
  const key = JSON.stringify([sql, values], (_, value) => (typeof value === 'bigint' ? `${value}n` : value));
  const query = queries.getOrInsertComputed(key, () => cached(() => data.query(sql, values)));
  // a caller may change its rows
  return (await query(data)).map((row) => ({ ...row }) as R);
}
