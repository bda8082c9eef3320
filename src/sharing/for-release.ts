// Converts the copy of a dataset, so that an earlier release unpacks it.

import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { checksum } from '../common/checksum.js';
import { csv } from '../common/csv.js';
import { UserError } from '../common/errors.js';
import { say } from '../common/say.js';
import { type EarlierRelease, isUpTo, unknownTo } from '../compat/earlier-releases.js';
import { FORMER_RESULTS } from '../compat/former-results.js';
import {
  type DataPackage,
  dataPackageText,
  parseDataPackage,
  readDataPackage,
} from '../dataset/datapackage.js';
import { PACKAGE_FILE } from '../dataset/files.js';
import { withDataset } from '../open/dataset.js';
import { RESULTS } from '../results/index.js';

type Resource = DataPackage['resources'][number];
type CsvRow = Record<string, string>;

/** No release takes this version of `impact` for its own, so each computes the missing columns, and none compares the others. */
const PARTIAL_IMPACT_VERSION = 3;

/** Without a row of `evidence`, `runs` still tells whether the fault was confirmed. Without one of `service_levels`, a trial is not measured. */
const ROWS_MAY_BE_LEFT_OUT = ['evidence', 'service_levels', 'performance_summary'];

/** The runs of load tools keep their totals without these. */
const SERIES_TABLES = ['series', 'series_summary'];
const SERIES_WITHOUT_TOOL =
  'SELECT run_id FROM runs SEMI JOIN series USING (run_id) WHERE client_version IS NULL ORDER BY run_id LIMIT 1';

/** @throws UserError if the dataset has runs that the release cannot read */
export async function requireReadableBy(release: EarlierRelease, folder: string): Promise<void> {
  const unknown = unknownTo(release);
  const { resources } = await readDataPackage(folder);
  const advice = 'pack without --for, and ask the receiver to upgrade';
  const unknownTables = resources.map(({ name }) => name).filter(unknown.table);
  if (unknownTables.includes('stated_outages'))
    throw new UserError(`${release} cannot read stated outages: ${advice}`);
  if (unknownTables.includes('series')) {
    const [run] = await withDataset(folder, (data) => data.query<{ run_id: string }>(SERIES_WITHOUT_TOOL));
    if (run)
      throw new UserError(`${release} cannot read time series, such as the run ${run.run_id}: ${advice}`);
  }
  if (unknownTables.some((name) => name !== 'series' && name !== 'slice_requests'))
    throw new UserError(`${release} cannot read runs that have only totals or slices: ${advice}`);
  for (const { name, path } of resources.filter(({ name }) => name === 'runs' || name === 'events'))
    for (const row of parseRows(await readFile(join(folder, path), 'utf8'))) {
      const [column, value] = Object.entries(row).find((cell) => unknown.value(name, ...cell)) ?? [];
      if (column)
        throw new UserError(
          `${release} cannot read the run ${row['run_id']}: its ${column} in ${path} is ${value || 'missing'}\nLeave out such runs with "npm run dataset -- subset", or ${advice}`,
        );
    }
}

/** Removes what the release does not know from the folder that `copyForSharing` made, and says what that was. */
export async function convertFor(release: EarlierRelease, copy: string): Promise<DataPackage> {
  const content: DataPackage = JSON.parse(await readFile(join(copy, PACKAGE_FILE), 'utf8'));
  const lacksSeries = unknownTo(release).table('series');
  const leftOut = [...tablesRecomputedBy(release, content.resources), ...(lacksSeries ? SERIES_TABLES : [])];
  if (lacksSeries && content.resources.some(({ name }) => name === 'series'))
    say(
      `note: left out for ${release}: the throughput over time (series and series_summary). The runs keep their totals`,
    );
  if (
    unknownTo(release).table('slice_requests') &&
    content.resources.some(({ name }) => name === 'slice_requests')
  ) {
    leftOut.push('slice_requests');
    say(
      `note: left out for ${release}: the requests of the study (slice_requests). The runs keep their totals`,
    );
  }
  const resources: Resource[] = [];
  for (const resource of content.resources) {
    if (leftOut.includes(resource.name)) await rm(join(copy, resource.path));
    else resources.push(await withoutUnknown(release, copy, resource));
  }
  const format = isUpTo(release, '0.5.0') ? Math.min(content.format, 2) : content.format;
  const text = dataPackageText({ ...content, format, resources });
  await writeFile(join(copy, PACKAGE_FILE), text);
  return parseDataPackage(text, PACKAGE_FILE);
}

/** The release would refuse today's rows of these tables, and computes its own if they are missing. */
function tablesRecomputedBy(release: EarlierRelease, resources: readonly Resource[]): string[] {
  const hasCurrentResults = resources.some(({ name }) => name === RESULTS.service_levels.name);
  return [
    ...(isUpTo(release, '0.3.0') ? ['estimates'] : []),
    ...(release === '0.2.0' && hasCurrentResults ? Object.keys(FORMER_RESULTS) : []),
  ];
}

async function withoutUnknown(release: EarlierRelease, copy: string, resource: Resource): Promise<Resource> {
  const { name: table, schema } = resource;
  const unknown = unknownTo(release);
  const isKept = (column: string) => !unknown.column(table, column);
  if (!ROWS_MAY_BE_LEFT_OUT.includes(table) && schema?.fields.every(({ name }) => isKept(name)))
    return resource;
  if (!resource.path.endsWith('.csv')) return resource;
  const path = join(copy, resource.path);
  const text = await readFile(path, 'utf8');
  const rows = parseRows(text);
  const columns = Object.keys(rows[0] ?? {});
  const isKeptRow = (row: CsvRow) => !Object.entries(row).some((cell) => unknown.value(table, ...cell));
  if (columns.every(isKept) && rows.every(isKeptRow)) return resource;
  const leftOut = new Set([
    ...columns.filter((column) => !isKept(column) && rows.some((row) => row[column])),
    ...rows
      .filter((row) => !isKeptRow(row))
      .map(({ metric }) => metric ?? 'rows with a withdrawn throughput'),
  ]);
  if (leftOut.size > 0) say(`note: left out of ${resource.path} for ${release}: ${[...leftOut].join(', ')}`);
  const keptRows = rows.filter(isKeptRow).map((row) => ({
    ...Object.fromEntries(columns.map((column) => [column, row[column] || null])),
    ...(table === 'impact' && { definition: Math.min(Number(row['definition']), PARTIAL_IMPACT_VERSION) }),
  }));
  const byteOrderMark = text.startsWith('\ufeff') ? '\ufeff' : '';
  await writeFile(path, byteOrderMark + csv(columns.filter(isKept), keptRows));
  const { bytes, sha256 } = await checksum(path);
  const keptSchema = schema && { ...schema, fields: schema.fields.filter(({ name }) => isKept(name)) };
  return { ...resource, bytes, hash: `sha256:${sha256}`, schema: keptSchema };
}

function parseRows(text: string): CsvRow[] {
  return parse<CsvRow>(text, { bom: true, columns: true });
}
