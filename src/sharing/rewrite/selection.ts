// The runs that --where and --workers choose, as a temporary dataset. So every table and output has only those.

import { basename, join, resolve } from 'node:path';
import { UserError } from '../../common/errors.js';
import { scratchFolder } from '../../common/files.js';
import { say } from '../../common/say.js';
import { withDataset } from '../../open/dataset.js';
import { bySystem } from '../../results/derived/systems.js';
import { runsAsTrials } from '../../results/derived/trials.js';
import { droppedBaselinesWarning } from './dropped-baselines.js';
import { subset } from './subset.js';
import { matchesOf } from './where.js';

export interface Selection {
  /** Keeps the runs that meet an SQL condition on `runs` or `performance`, such as `workers = 32`. */
  where?: string | undefined;
  workers?: number | undefined;
  /** Whether `where` may read nothing but the dataset. @internal */
  isConfined?: boolean | undefined;
}

export interface SelectedRuns extends Disposable {
  folder: string;
  /** Whether `where` holds for only the reads, or only the writes, of a run. The run keeps both. */
  hasPartialMatch: boolean;
}

export async function selectRuns(folder: string, selection: Selection): Promise<SelectedRuns> {
  const { where, workers, isConfined } = selection;
  const all = await withDataset(folder, runsAsTrials);
  const loads = [...new Set(all.flatMap((run) => run.workers ?? []))].sort((a, b) => a - b);
  if (workers !== undefined && !loads.includes(workers))
    throw new UserError(
      `no run has ${JSON.stringify(workers)} workers\nThere are: ${loads.join(', ') || 'no runs with known workers'}`,
    );
  const conditions = [where && `(${where}\n)`, workers && `workers = ${workers}`].filter(Boolean);
  const matches = await matchesOf(folder, conditions.join(' AND '), isConfined);
  if (matches.length === 0) throw new UserError(`--where: no run matches: ${where}`);
  const hasPartialMatch = matches.some(({ is_partial }) => is_partial);
  if (hasPartialMatch)
    say('note: --where chooses whole runs, so these keep both their reads and their writes');
  else if (matches.length === all.length && where) say(`note: --where leaves out no run: ${where}`);
  if (matches.length === all.length) return { folder, hasPartialMatch, [Symbol.dispose]() {} };

  const matching = matches.map(({ run_id }) => run_id);
  if (await droppedBaselinesWarning(folder, { matching }))
    say(
      `warning: the chosen runs have faults without their baseline. To keep it, add to --where: or fault = 'none'`,
    );
  const scratch = await scratchFolder();
  const out = join(scratch.path, basename(resolve(folder)));
  // with the names of all systems, each keeps its colour
  const systems = [...new Set(bySystem(all).map(([run]) => run.database ?? 'dqlite'))];
  await subset(folder, out, { matching, temporary: { systems } }).catch((error: unknown) => {
    scratch[Symbol.dispose]();
    throw error;
  });
  return { folder: out, hasPartialMatch, [Symbol.dispose]: scratch[Symbol.dispose] };
}
