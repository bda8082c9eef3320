// Converts the copy of a dataset, so that an earlier release unpacks it.

import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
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
import { type Attachments, PACKAGE_FILE } from '../dataset/files.js';
import { formatFor } from '../dataset/format.js';
import { withDataset } from '../open/dataset.js';
import { TIDY_TABLES } from '../open/tables.js';
import { RESULTS } from '../results/index.js';

type Resource = DataPackage['resources'][number];
type CsvRow = Record<string, string>;

/** No release takes this version of `impact` for its own, so each computes the missing columns, and none compares the others. */
const PARTIAL_IMPACT_VERSION = 3;

/** Without a row of `evidence`, `runs` still tells whether the fault was confirmed. Without one of `service_levels`, a trial is not measured. */
const ROWS_MAY_BE_LEFT_OUT = ['evidence', 'service_levels', 'performance_summary'];

/** The runs keep their totals without these tables. */
const MAY_BE_LEFT_OUT: Readonly<Record<string, string>> = {
  series: 'the throughput over time (series and series_summary)',
  slice_requests: 'the requests of the study (slice_requests)',
  stated_outages: 'the stated outages (stated_outages)',
};
const ONLY_OUTAGE = 'SELECT run_id FROM builtin.stated_outages ANTI JOIN run_totals USING (run_id) LIMIT 1';
const SERIES_WITHOUT_TOOL =
  'SELECT run_id FROM runs SEMI JOIN series USING (run_id) WHERE client_version IS NULL ORDER BY run_id LIMIT 1';

/** @throws UserError if the dataset has runs that the release cannot read */
export async function requireReadableBy(release: EarlierRelease, folder: string): Promise<void> {
  const unknown = unknownTo(release);
  const { resources } = await readDataPackage(folder);
  const advice = 'pack without --for, and ask the receiver to upgrade';
  const unknownTables = resources.map(({ name }) => name).filter(unknown.table);
  if (unknownTables.includes('stated_outages')) {
    const [run] = await withDataset(folder, (data) => data.query<{ run_id: string }>(ONLY_OUTAGE));
    if (run)
      throw new UserError(
        `${release} cannot read stated outages, and the run ${run.run_id} has nothing else: ${advice}`,
      );
  }
  if (unknownTables.includes('series')) {
    const [run] = await withDataset(folder, (data) => data.query<{ run_id: string }>(SERIES_WITHOUT_TOOL));
    if (run)
      throw new UserError(`${release} cannot read time series, such as the run ${run.run_id}: ${advice}`);
  }
  if (unknownTables.some((name) => !MAY_BE_LEFT_OUT[name]))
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

/** Removes what the release does not know from the description of the folder that `copyForSharing` made, and says what that was. */
export async function convertFor(release: EarlierRelease, copy: string): Promise<DataPackage> {
  const content: DataPackage = JSON.parse(await readFile(join(copy, PACKAGE_FILE), 'utf8'));
  const unknownTables = content.resources.map(({ name }) => name).filter(unknownTo(release).table);
  const leftOut = [...tablesRecomputedBy(release, content), ...unknownTables];
  if (unknownTo(release).table('series')) leftOut.push('series_summary');
  for (const what of unknownTables.map((name) => MAY_BE_LEFT_OUT[name]))
    say(`note: left out for ${release}: ${what}. The runs keep their totals`);
  const resources: Resource[] = [];
  for (const resource of content.resources)
    if (!leftOut.includes(resource.name)) resources.push(await withoutUnknown(release, copy, resource));
  const format = Math.min(content.format, isUpTo(release, '0.5.0') ? 2 : formatFor(resources));
  const text = dataPackageText({ ...content, format, resources });
  await writeFile(join(copy, PACKAGE_FILE), text);
  return parseDataPackage(text, PACKAGE_FILE);
}

/** The release would refuse today's rows of these tables, and computes its own if they are missing. */
function tablesRecomputedBy(release: EarlierRelease, { resources, systems }: DataPackage): string[] {
  const hasCurrentResults = resources.some(({ name }) => name === RESULTS.service_levels.name);
  const hasStatedOutages = resources.some(({ name }) => name === 'stated_outages');
  return [
    // its verify compares their labels, notes and order with its own
    ...(release === '0.8.0' || systems ? ['performance', 'performance_summary'] : []),
    ...(isUpTo(release, '0.3.0') ? ['estimates'] : []),
    ...(hasStatedOutages && unknownTo(release).table('stated_outages') ? ['impact'] : []),
    ...(release === '0.2.0' && hasCurrentResults ? Object.keys(FORMER_RESULTS) : []),
  ];
}

/** Returns the tidy files that `convertFor` no longer lists as tables. Other tools still need them, and the release checks no attachment. */
export async function unlistedTidyFiles(copy: string, { resources }: DataPackage): Promise<Attachments> {
  const files: Attachments = new Map();
  for (const { file } of TIDY_TABLES) {
    const isListed = resources.some(({ path }) => path === file);
    if (!isListed && existsSync(join(copy, file))) files.set(file, await readFile(join(copy, file)));
  }
  return files;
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
