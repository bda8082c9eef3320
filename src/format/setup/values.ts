import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import type { Row } from '../../dataset/schema.js';

export type Run = Row<'runs'>;

export const NOT_RECORDED = 'not recorded';

export const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].sort(naturalOrder);

/** Lists the distinct values of a fact. If there are several, each says which campaigns, or else how many runs, it holds for. */
export function listValues(runs: readonly Run[], describe: (run: Run) => string | null | undefined): string {
  const runsByValue = groupBy(runs, (run) => describe(run) || NOT_RECORDED);
  if (runsByValue.size <= 1) return [...runsByValue.keys()][0] ?? NOT_RECORDED;
  const values = [...runsByValue].map(([value, matching]) => {
    const campaigns = distinct(matching.map((run) => run.campaign));
    const coversCampaigns = runs.filter((run) => campaigns.includes(run.campaign)).length === matching.length;
    return `${value} (${coversCampaigns ? campaigns.join(', ') : counted(matching.length, 'run')})`;
  });
  return distinct(values).join('; ');
}

const MAX_LISTED_NUMBERS = 8;

/** Returns `1, 4 or 16`, or a range if there are many. */
export function listNumbers(numbers: readonly number[]): string {
  const texts = [...new Set(numbers)].sort((a, b) => a - b).map((number) => number.toLocaleString('en-US'));
  if (texts.length > MAX_LISTED_NUMBERS) return `${texts[0]} to ${texts.at(-1)}`;
  return new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(texts);
}

export const listAll = (texts: readonly string[]): string => new Intl.ListFormat('en-GB').format(texts);
