import { maxOf, minOf } from '../../common/extremes.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import type { Row } from '../../dataset/schema.js';
import { isOwnLoad, isStated } from '../../results/core/run-filters.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import { conditionsByRun } from '../../results/runs/conditions.js';
import { allRuns } from '../../results/runs/run.js';
import { isStack } from '../../vocabulary/databases.js';
import { hasFlag, MAX_LOAD_LAG_MS, MAX_OTHER_CPU_FRACTION, usualCpuLimit } from '../../vocabulary/flags.js';
import { NOT_MEASURED } from '../measures.js';
import { describeMachines } from '../setup/machines.js';
import { withOnlyKind } from '../setup/only-kind.js';
import { placesLegend } from '../setup/places.js';
import { describeSystems } from '../setup/systems.js';
import { listNumbers, listValues, NOT_RECORDED } from '../setup/values.js';
import { describeWorkloads } from '../setup/workloads.js';
import type { FindingsTable } from './table.js';

/** More lengths than this are told as a range. A run that ends once service is back has a length of its own. */
const MAX_LENGTHS = 6;

const lengthS = (run: Row<'runs'>): number =>
  isOwnLoad(run) ? Number(run.duration_s.toPrecision(3)) : run.duration_s;

/** The setup description of `dataset info`, the README and the report. If the runs differ, a row lists all values. */
export const setupTable: FindingsTable = {
  title: 'Setup',
  about:
    'The tables of the dataset are CSV and Parquet files in its folder. `datapackage.json` describes their columns. If requests were left out to save space, their results were computed first.',
  rows: async (data) => {
    const runs = (await allRuns(data)).filter(({ repeated: wasReplaced }) => !wasReplaced);
    const distinct = (value: (run: Row<'runs'>) => string | number | null) =>
      [...new Set(runs.map(value))]
        .filter((one) => one !== null && one !== '')
        .sort((a, b) => naturalOrder(String(a), String(b)))
        .join('; ') || NOT_RECORDED;
    const count = (predicate: (run: Row<'runs'>) => unknown) => runs.filter(predicate).length;
    const meansByCampaign = groupBy(await measuredSummaries(data), (mean) => mean.campaign);
    const trialsByCampaign = new Map(
      [...meansByCampaign].map(([campaign, means]) => [
        campaign,
        `${listNumbers(means.map(({ rows }) => rows.length))} per configuration`,
      ]),
    );
    const measured = runs.filter(({ source }) => source === 'measured');
    const lengths = runs.map(lengthS).filter((seconds) => seconds > 0); // totals may not tell theirs
    // nobody watched the machine of an imported run
    const ifMeasured = (value: number) => (measured.length > 0 ? value : NOT_MEASURED);
    const legend = await placesLegend(data, runs);
    const workloads = describeWorkloads(runs);
    for (const [item, text] of Object.entries(workloads))
      workloads[item] = await withOnlyKind(data, runs, text);
    return Object.entries({
      Runs: runs.length,
      'Incomplete runs': count(({ status }) => status !== 'complete'),
      'Fault not confirmed': ifMeasured(
        count((run) => run.fault_confirmed === false && run.status !== 'failed'),
      ),
      ...(runs.some(isStated) && { 'Fault as stated': count(isStated) }),
      [`Disturbed: other programs used over ${cpuLimitsOf(runs)} % of the CPU`]: ifMeasured(
        count(isDisturbed),
      ),
      ...(measured.some((run) => isStack(run) && !isOwnLoad(run)) && {
        [`Load generator over ${MAX_LOAD_LAG_MS} ms behind schedule`]: count((run) =>
          hasFlag(run, 'load_behind'),
        ),
      }),
      Dates: distinct(({ started_at }) => started_at?.slice(0, 10) ?? null),
      Campaign: distinct((run) => run.campaign),
      ...describeSystems(runs),
      ...workloads,
      Trials: listValues(runs, ({ campaign }) => trialsByCampaign.get(campaign)),
      'Run length':
        new Set(lengths).size > MAX_LENGTHS
          ? `${minOf(lengths)} to ${maxOf(lengths)} s`
          : distinct((run) => (run.duration_s > 0 ? `${lengthS(run)} s` : null)),
      ...describeMachines(runs, await conditionsByRun(data)),
      ...(legend && { Labels: legend }),
      Source: distinct(({ source }) => (source === 'measured' ? 'measured' : 'imported')),
    }).map(([item, value]) => ({ item, value }));
  },
};

/** Whether other programs used so much of the CPU during a run that they may have slowed it. */
export function isDisturbed(run: Pick<Row<'runs'>, 'run_flags'>): boolean {
  return hasFlag(run, 'other_cpu');
}

function cpuLimitsOf(runs: readonly { file_system?: string | null }[]): string {
  const percents = new Set(runs.map((run) => 100 * usualCpuLimit(run)));
  return [...percents].sort((a, b) => a - b).join(' or ') || String(100 * MAX_OTHER_CPU_FRACTION);
}
