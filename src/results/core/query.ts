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
