import { counted } from '../common/counted.js';
import type { DataPackage } from '../dataset/datapackage.js';
import type { Dataset } from '../dataset/open.js';
import { OWN_WORKLOAD } from '../vocabulary/workloads.js';

const OWN_RUNS = `select run_id from runs where workload = '${OWN_WORKLOAD}'`;

type TableRow = Record<string, string | number | null>;

/** Counts what a dataset holds: lines about its size, and tables of its scenarios and requests. */
export async function datasetContents(dataset: Dataset, description: DataPackage) {
  const counts = await dataset.query<{ n: number; what: string }>(
    `select count(*) as n, 'runs' as what from runs union all select count(*), 'operations of dqlite-benchmark' from operations
       union all select count(*), 'attempts of the client' from attempts where run_id not in (${OWN_RUNS})
       union all select count(*), 'requests of an external load generator' from attempts where run_id in (${OWN_RUNS})
       union all select count(*), 'intervals of time series' from series
       union all select count(*), 'events' from events union all select count(*), 'samples' from samples`,
  );
  // counts the requests that were made but are not stored. Despite its name, the dataset's table `errors` counts successful requests too
  const leftOut = await dataset.query<{ n: number; runs: number }>(
    `select sum(n)::bigint as n, count(distinct run_id) as runs from errors
       where run_id not in (select run_id from operations union select run_id from attempts) having runs > 0`,
  );
  // datasets store the unit “CPU hogs” as `burners`
  const scenarios = await dataset.query<TableRow>(
    `with units as (select distinct scenario, fault, severity,
         replace(severity_unit, 'burners', if(severity = 1, 'CPU hog', 'CPU hogs')) as unit from runs)
       select scenario, fault,
         (select string_agg(format('{:.12g} {}', severity, unit), ', ' order by severity, unit) from units
          where scenario = runs.scenario and fault = runs.fault) as severities,
         array_to_string(list_sort(list(distinct workers)), ', ') as workers,
         count(*) as runs, count(*) filter (where status <> 'complete') as not_complete,
         count(*) filter (where fault_confirmed) as confirmed,
         bool_and(source = 'imported' and fault not in ('none', 'unknown')) as stated
       from runs group by scenario, fault order by scenario, fault`,
  );
  const requests = await dataset.query<TableRow>(
    `select kind as requests, sum(n)::bigint as due,
         ${['ok', 'fail', 'unknown', 'dropped'].map((one) => `coalesce(sum(n) filter (outcome = '${one}'), 0)::bigint as ${one}`).join(', ')}
       from errors group by kind order by kind`,
  );
  const bytes = description.resources.reduce((sum, resource) => sum + resource.bytes, 0);
  const formatCount = (n: number) => n.toLocaleString('en-US');
  const recorded = counts
    .filter(({ n }) => n > 0)
    .map(({ n, what }) => counted(n, what.replace(/s\b/, ''), what));
  const leftOutLines = leftOut.map(
    ({ n, runs }) =>
      `${formatCount(n)} operations of ${counted(runs, 'run')} are not stored, only their results in results/`,
  );
  const tables: TableRow[][] = [
    scenarios.map(({ stated, ...row }) => (stated ? { ...row, confirmed: 'as stated' } : row)),
    requests,
  ].filter((rows) => rows.length > 0);
  return { lines: [`${recorded.join(', ')}; ${(bytes / 1e6).toFixed(1)} MB`, ...leftOutLines], tables };
}
