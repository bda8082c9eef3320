import { capitalize } from '../../common/capitalize.js';
import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import type { Row } from '../../dataset/schema.js';
import { shortRunOutage } from '../../format/cells.js';
import { formatSomeLost, formatTrials, lostInTrialsText } from '../../format/impact.js';
import { configurationLabel, faultAndRoleLabel, faultLabels } from '../../format/labels.js';
import type { Cell } from '../../format/matrix/columns.js';
import { formatMeanOutage } from '../../format/outage.js';
import { joinWithCommas } from '../../format/phrases.js';
import { meanOutage } from '../../format/readings.js';
import { orEmpty, type Queryable } from '../../results/core/query.js';
import { isOwnLoad } from '../../results/core/run-filters.js';
import { type Impact, impactByRun, impacts } from '../../results/derived/impacts.js';
import { statedOutages } from '../../results/performance/stated-outages.js';
import { type ConfigurationSummary, measuredSummaries } from '../../results/performance/summaries.js';
import { allRuns } from '../../results/runs/run.js';
import { NO_FAULT } from '../../vocabulary/faults.js';

/** Runs through which the reader steps: the trials of a configuration, or the runs of a scenario that no result counts. */
export interface RunGroup {
  label: string;
  /** The heading under which a menu lists it. */
  shelf: string;
  /** The answer over all its trials; empty if there is only one. */
  summary: string;
  /** Such as `14 s` and `509 lost`. They are empty if there is nothing to tell. */
  runs: { id: string; trial: number; outage: string; lost: string }[];
}

/** The trials in the order in which they were planned. A cell opens with the first, so that nobody picks the best-looking run. */
export function inTrialOrder<T extends Pick<Row<'runs'>, 'run_id' | 'trial'>>(runs: readonly T[]): T[] {
  return runs.toSorted((a, b) => a.trial - b.trial || naturalOrder(a.run_id, b.run_id));
}

/** Returns groups that have each run of the dataset once. The cells of the matrix come first. */
export async function runGroups(data: Queryable, cells: readonly Cell[]): Promise<RunGroup[]> {
  const byRun = await impactByRun(data);
  const entries = (runs: readonly Pick<Row<'runs'>, 'run_id' | 'trial'>[]) =>
    inTrialOrder(runs).map(({ run_id: id, trial }) => {
      const impact = byRun.get(id);
      return {
        id,
        trial,
        outage: impact ? shortRunOutage(impact) : '',
        lost: impact ? lostInTrialsText([impact]) : '',
      };
    });
  const groupOf = (one: Impact, label: string, shelf: string) => ({
    label,
    shelf,
    summary: summaryOf(one),
    runs: entries(one.trials),
  });
  const all = await orEmpty(impacts(data));
  const labelOf = faultLabels(all, faultAndRoleLabel);
  // a file of requests counts as a run without a fault unless its owner states one
  const isUnstated = (one: Impact) => one.source === 'imported' && isOwnLoad(one) && one.fault === NO_FAULT;
  const inCells = new Set(cells.map(({ trials }) => trials[0]!.run_id));
  const otherShelf = cells.length > 0 ? 'Other runs' : 'Runs';
  const groups = [
    ...cells.map((one) => groupOf(one, [one.system, one.heading].filter(Boolean).join(' · '), one.heading)),
    ...all
      .filter(({ trials }) => !inCells.has(trials[0]!.run_id))
      .map((one) =>
        groupOf(one, isUnstated(one) ? `${one.scenario}, no fault stated` : labelOf(one), otherShelf),
      ),
  ];
  const counted = new Set(groups.flatMap(({ runs }) => runs.map(({ id }) => id)));
  // totals, and runs below their limit, are in the means of `performance` alone
  const summaries = await measuredSummaries(data);
  const kindOfRun = onlyKinds(summaries);
  for (const mean of [...(await statedOutages(data)), ...summaries]) {
    const rest = mean.trials.filter(({ run_id }) => !counted.has(run_id));
    if (rest.length === 0) continue;
    const label = joinWithCommas(configurationLabel(mean), kindOfRun.get(rest[0]!.run_id));
    groups.push({ label, shelf: otherShelf, summary: '', runs: entries(rest) });
    for (const { run_id } of rest) counted.add(run_id);
  }
  const others = (await allRuns(data)).filter(({ run_id }) => !counted.has(run_id));
  const leftOut = [...groupBy(others, ({ scenario }) => scenario)].map(([scenario, runs]) => ({
    label: `${scenario}, left out of the results`,
    shelf: 'Left out of the results',
    summary: '',
    runs: entries(runs),
  }));
  return [...groups, ...leftOut];
}

/** Where reads and writes have runs of their own, returns `reads` or `writes` for each such run. */
function onlyKinds(summaries: readonly ConfigurationSummary[]): Map<string, string> {
  const rows = summaries.flatMap((summary) => summary.rows);
  if (rows.every(({ kind }) => kind === rows[0]!.kind)) return new Map();
  const single = [...groupBy(rows, ({ run_id }) => run_id)].filter(([, ofRun]) => ofRun.length === 1);
  return new Map(single.map(([id, [row]]) => [id, `${row!.kind}s`]));
}

function summaryOf(one: Impact): string {
  const words = formatMeanOutage(one, { withRange: true });
  if (!words || one.trials.length < 2) return '';
  const mean = meanOutage(one);
  return joinWithCommas(capitalize(words), mean && formatTrials(mean.trials), formatSomeLost(one.runs));
}
