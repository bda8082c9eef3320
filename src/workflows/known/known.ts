import { FINDINGS_TABLES } from '../../format/tables/index.js';
import { markdownTable } from '../../format/tables/markdown.js';
import { withDataset } from '../../open/dataset.js';
import { KNOWN_BUGS } from '../../vocabulary/known-bugs.js';
import { RELEASES } from '../../vocabulary/releases.js';
import { measureOnce } from '../measure.js';

export interface KnownOptions {
  trials: number;
  out: string;
}

/** Tries to trigger each known bug of dqlite on each release. It has passed if the releases have just the bugs that they are known for. */
export async function known({ trials, out }: KnownOptions): Promise<{ table: string; passed: boolean }> {
  const dataset = out.replace(/(?<=.)\/+$/, ''); // tab completion adds a slash
  const scenarios = [...new Set(KNOWN_BUGS.map(({ scenario }) => `known/${scenario}`))];
  const plan = { scenarios, name: 'known', releases: RELEASES, trials, durationS: 10, seed: 1 };
  await measureOnce(plan, { campaign: `${dataset}-campaign`, dataset });
  const rows = await withDataset(dataset, (data) => FINDINGS_TABLES['known-bugs'].rows(data));
  return { table: markdownTable(rows), passed: rows.every((row) => row['as expected'] !== 'no') };
}
