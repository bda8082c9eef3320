import { capitalize } from '../common/capitalize.js';
import { counted } from '../common/counted.js';
import { naturalOrder } from '../common/natural-order.js';
import { VERSION } from '../common/version.js';
import { databaseDescription, databaseLabel, isBuiltIn, isStack } from '../vocabulary/databases.js';
import { isClientWorkload, OWN_WORKLOAD } from '../vocabulary/workloads.js';
import type { Contributor } from './contributors.js';
import { COMMON_KEYWORDS, type DatasetMetadata } from './datapackage.js';
import { NO_DATE } from './date.js';
import { NOT_KNOWN, type Row, TABLES } from './schema.js';
import { defaultTitle } from './title.js';

/** Derives the metadata of a dataset, for datapackage.json, from its runs. */
export function describeRuns(
  runs: readonly Row<'runs'>[],
  overrides: { title?: string; contributors?: readonly Contributor[] } = {},
): DatasetMetadata {
  const campaigns = distinct(runs, 'campaign').map(String);
  return {
    name: datasetNameOf(campaigns),
    title: overrides.title ?? defaultTitle(runs),
    description: `${describeContent(runs)}${runs.length > 0 && runs.every(({ source }) => source === 'imported') ? '' : ', what happened to the cluster in the meantime, and the resources that the nodes used'}.`,
    created: String(distinct(runs, 'started_at').at(-1) ?? NO_DATE),
    ...(runs.length > 0 &&
      !runs.some(speaksDqlite) && {
        keywords: [
          ...new Set(runs.filter(({ database }) => database !== NOT_KNOWN).map(databaseLabel)),
          ...COMMON_KEYWORDS,
        ],
      }),
    contributors: overrides.contributors ?? [],
    provenance: {
      made_with: `dqlite-reliability ${VERSION}`,
      campaigns: campaigns.map((campaign) => provenanceOf(runs.filter((run) => run.campaign === campaign))),
    },
  };
}

/** Returns the description of a dataset in which some runs have only totals. Empty for any other dataset. The counts are of runs. */
export function descriptionWithTotals(
  runs: readonly Row<'runs'>[],
  totals: readonly Pick<Row<'runs'>, 'run_id'>[],
  seriesCount: number,
  sliceRequestCount: number,
): Partial<DatasetMetadata> {
  if (totals.length === 0) return {};
  const ids = new Set(totals.map(({ run_id }) => run_id));
  const others = runs.filter(({ run_id, status }) => !ids.has(run_id) && status !== 'failed');
  const cluster = describeCluster(runs.filter(({ run_id }) => ids.has(run_id)));
  const ofSeries =
    seriesCount > 0 ? ` Throughput over time is stored for ${counted(seriesCount, 'run')}.` : '';
  const requests =
    sliceRequestCount > 0
      ? `with the single requests of ${sliceRequestCount}`
      : 'without their single requests';
  const ofTotals = `The totals of ${counted(ids.size, 'run')} on ${cluster}, ${requests}.${ofSeries}`;
  return { description: others.length > 0 ? `${describeRuns(others).description} ${ofTotals}` : ofTotals };
}

function speaksDqlite(run: Row<'runs'>): boolean {
  const database = run.database ?? 'dqlite';
  return isBuiltIn(database) && databaseDescription(database).speaksDqlite === true;
}

/** If `a-b-c` would be longer than this, the dataset of campaigns a, b and c is called `a-and-2-more`. */
const MAX_NAME_LENGTH = 60;

/** Returns a name for a dataset that is also valid as the name of a file. */
function datasetNameOf(campaigns: readonly string[]): string {
  const [first = 'empty', ...others] = campaigns;
  const isTooLong = others.length > 0 && campaigns.join('-').length > MAX_NAME_LENGTH;
  const name = isTooLong ? `${first}-and-${others.length}-more` : campaigns.join('-');
  return name.toLowerCase().replace(/[^a-z0-9._-]+/g, '-') || first;
}

function describeContent(runs: readonly Row<'runs'>[]): string {
  const hasClientRuns = runs.some(({ workload }) => isClientWorkload(workload));
  // a dataset without runs gets the description for the 2022 benchmark
  const hasBenchmarkRuns =
    runs.length === 0 ||
    runs.some(({ workload }) => !isClientWorkload(workload) && workload !== OWN_WORKLOAD);
  const ownRuns = runs.filter(({ workload }) => workload === OWN_WORKLOAD);
  const phrases = [
    hasBenchmarkRuns && 'every read and write that the workers of dqlite-benchmark tried on a dqlite cluster',
    hasClientRuns && `every attempt of a client to read or write on ${describeCluster(runs)}`,
    ownRuns.length > 0 && `every request that a load tool recorded on ${describeCluster(ownRuns)}`,
  ];
  return capitalize(phrases.filter(Boolean).join(', '));
}

function describeCluster(runs: readonly Row<'runs'>[]): string {
  if (runs.length > 0 && runs.every(({ database }) => database === NOT_KNOWN)) return 'an unnamed system';
  // what follows a comma in the label of a built-in database is a setting, such as “synchronous”
  const [first = 'dqlite', ...others] = [
    ...new Set(runs.map((run) => (isStack(run) ? databaseLabel(run) : databaseLabel(run).split(',')[0]!))),
  ].sort(naturalOrder);
  if (others.length > 0) return `clusters of ${new Intl.ListFormat('en-GB').format([first, ...others])}`;
  return first === 'dqlite' ? 'a dqlite cluster' : `a cluster of ${first}`;
}

const COLUMNS = TABLES.runs.columns.map(({ name }) => name);
const ENVIRONMENT = COLUMNS.slice(COLUMNS.indexOf('debian_release')).filter(
  (name) => name !== 'host' && name !== 'machines',
);
/** The columns that record how runs were made. `host` and `machines` are left out, because the name of a machine means nothing to readers. */
const PROVENANCE_COLUMNS = ['seed', ...ENVIRONMENT] as const;

function provenanceOf(runs: readonly Row<'runs'>[]): object {
  const startTimes = distinct(runs, 'started_at');
  return {
    campaign: runs[0]!.campaign,
    runs: runs.length,
    scenarios: distinct(runs, 'scenario'),
    started: startTimes[0] ?? null,
    last_started: startTimes.at(-1) ?? null,
    ...Object.fromEntries(PROVENANCE_COLUMNS.map((column) => [column, distinct(runs, column)])),
  };
}

function distinct(runs: readonly Row<'runs'>[], column: keyof Row<'runs'>): (string | number | boolean)[] {
  const values = new Set(runs.map((run) => run[column]).filter((value) => value !== null));
  return [...values].sort((a, b) => (a < b ? -1 : 1));
}
