import { capitalize } from '../../common/capitalize.js';
import { counted } from '../../common/counted.js';
import type { Dataset } from '../../dataset/open.js';
import type { Row } from '../../dataset/schema.js';
import { formatLostWrites } from '../../format/impact.js';
import { unmeasuredNotes } from '../../format/outage-table.js';
import { isDisturbed } from '../../format/tables/setup.js';
import { sumOf } from '../../results/core/interval.js';
import { impactByRun, type RunImpact } from '../../results/derived/impacts.js';
import { countVerdicts } from '../../results/derived/verdict-counts.js';
import { allRuns } from '../../results/runs/run.js';
import { isStack } from '../../vocabulary/databases.js';
import { hasFlag } from '../../vocabulary/flags.js';

/** Says in a few sentences what the dataset has, what was lost, and what the checker found. */
export async function summaryOfDataset(data: Dataset): Promise<string> {
  const runs = await allRuns(data);
  const writes = summaryOfWrites([...(await impactByRun(data)).values()]);
  const verdicts = summaryOfVerdicts(runs);
  return [summaryOfRuns(runs), ...(await unmeasuredNotes(data)), writes, verdicts].filter(Boolean).join(' ');
}

function summaryOfWrites(impacts: readonly RunImpact[]): string {
  const words = formatLostWrites(impacts);
  return words ? `${capitalize(words)}.` : '';
}

function summaryOfVerdicts(runs: readonly Row<'runs'>[]): string {
  const counts = countVerdicts(runs);
  const sum = (verdict: 'valid' | 'invalid') => sumOf(counts.map((one) => one[verdict]));
  const judgedRuns = sum('valid') + sum('invalid');
  if (judgedRuns === 0) return '';
  const share = `${sum('invalid')} of ${counted(judgedRuns, 'run')}`;
  // a stack may promise so little that a run with stale reads is valid
  return runs.some(isStack)
    ? `What the system promises was broken in ${share}.`
    : `Clients saw inconsistent data in ${share}.`;
}

/** Says how many runs there are, and warns if the machine was busy during most of them, or if the load fell behind in any. */
export function summaryOfRuns(
  all: readonly (Pick<Row<'runs'>, 'scenario' | 'run_flags'> & Partial<Row<'runs'>>)[],
): string {
  // as on the page of the dataset, a run that another one replaces does not count
  const runs = all.filter(({ repeated }) => !repeated);
  const scenarios = new Set(runs.map(({ scenario }) => scenario)).size;
  const busyRuns = runs.filter(isDisturbed).length;
  const warning =
    busyRuns > runs.length / 2
      ? ` The times may be too long, because other programs used the CPU during ${counted(busyRuns, 'run')}.`
      : '';
  const lateRuns = runs.filter((run) => hasFlag(run, 'load_behind')).length;
  const lag =
    lateRuns > 0
      ? ` The load itself fell behind in ${counted(lateRuns, 'run')}, which adds to the latencies.`
      : '';
  const repeated =
    all.length > runs.length ? `, and ${all.length - runs.length} more that had to be repeated` : '';
  return `${counted(runs.length, 'run')} of ${counted(scenarios, 'scenario')}${repeated}.${warning}${lag}`;
}
