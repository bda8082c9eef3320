import type { Queryable } from '../../results/core/query.js';
import type { Impact } from '../../results/derived/impacts.js';
import { commonestErrorWords } from '../causes.js';
import { LOSS_NAMES, LOSSES } from './losses.js';

/** Returns a line for each loss that disrupted the clients, with the error that they saw most. */
export async function clientErrors(data: Queryable, impacts: readonly Impact[]): Promise<string[]> {
  const lines: string[] = [];
  for (const loss of LOSS_NAMES) {
    const error = await commonestErrorWords(
      data,
      impacts.find(({ scenario }) => scenario === loss)?.runs ?? [],
    );
    if (error) lines.push(`Most common error (${LOSSES[loss]}), ${error}`);
  }
  return lines;
}
