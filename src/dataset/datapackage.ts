import { existsSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { z } from '../common/bundled/zod.js';
import { checksum } from '../common/checksum.js';
import { UserError } from '../common/errors.js';
import { replaceFile } from '../common/files.js';
import { registerInputs } from '../common/inputs.js';
import { parseJson, parseLenientJson } from '../common/parse-json.js';
import { readText } from '../common/read-text.js';
import { refuseArchive } from './archives.js';
import { restoreIfHidden } from './backup.js';
import type { Contributor } from './contributors.js';
import { ATTACHMENT_NAME, PACKAGE_FILE } from './files.js';
import { FORMAT, requireKnownFormat } from './format.js';
import { type Licensing, licencesSchema } from './licence.js';
import type { Column, SqlType, TableDef } from './schema.js';
import { titleInFolder, UNNAMED_CAMPAIGNS } from './title.js';

/** The names of SQL types in datapackage.json. Types that are not listed here are called `integer`. */
const TYPES: Partial<Record<SqlType, string>> = { VARCHAR: 'string', DOUBLE: 'number', BOOLEAN: 'boolean' };

export interface DatasetMetadata extends Partial<Licensing> {
  name: string;
  title: string;
  description: string;
  summary?: string | undefined;
  created: string;
  contributors: readonly Contributor[];
  /** The version of the data. It is raised when the data are corrected or extended. */
  version?: string;
  /** A line for each version that `ingest` made, such as `1.0.0 to 1.1.0: 1 run removed`. */
  changes?: readonly string[] | undefined;
  keywords?: readonly string[];
  /** The web address of the publication, such as its DOI. */
  id?: string | undefined;
  provenance?: unknown;
  studies?: readonly StudyEntry[];
  queries?: readonly string[];
  systems?: readonly string[];
  sources?: readonly Cited[] | undefined;
}

export const README_FILE = 'README.md';

const FIRST_VERSION = '1.0.0';
export const COMMON_KEYWORDS = ['fault injection', 'reliability', 'latency', 'benchmark'];
const KEYWORDS = ['dqlite', 'SQLite', 'Raft', ...COMMON_KEYWORDS];

const hashSchema = z.string().regex(/^sha256:[0-9a-f]{64}$/, 'expected sha256: and 64 hexadecimal digits');

const studySchema = z.object({
  path: z.string().regex(/^study(-\d+)?\.yml$/, 'expected a name such as study.yml or study-2.yml'),
  bytes: z.int().min(0),
  hash: hashSchema,
  campaigns: z.array(z.string()),
});

export type StudyEntry = z.infer<typeof studySchema>;

const contributorsSchema = z.array(
  z.looseObject({
    title: z.string(),
    path: z.string().optional(),
    organization: z.string().optional().catch(undefined),
  }),
);

/** What it takes to cite a dataset. `path` is the address of its publication. */
const citedSchema = z.looseObject({
  title: z.string(),
  name: z.string().optional(),
  version: z.string().optional(),
  created: z.string().optional(),
  path: z.string().optional(),
  contributors: contributorsSchema.optional(),
});

export type Cited = z.infer<typeof citedSchema>;

const packageSchema = z.looseObject({
  name: z.string(),
  title: z.string(),
  description: z.string().default(''),
  /** What the authors wrote about the result. Other tools may store something else than text here, which is ignored. */
  summary: z.string().transform(plainLine).optional().catch(undefined),
  created: z.string(),
  contributors: contributorsSchema.default([]),
  licenses: licencesSchema,
  licensedParts: z.array(z.looseObject({ title: z.string(), licenses: licencesSchema })).optional(),
  version: z.string().default(FIRST_VERSION),
  changes: z.array(z.string().transform(plainLine)).optional().catch(undefined),
  keywords: z.array(z.string()).default(KEYWORDS),
  id: z.string().optional(),
  /** The version of the file format. Datasets of format 1 do not have this field. */
  format: z.int().default(1),
  /** In a package, the paths of the pictures and other files that its README names. */
  attachments: z
    .array(z.string().regex(ATTACHMENT_NAME, 'expected a path in the folder, such as campaign.yml'))
    .optional(),
  /** Study files are not among `resources`, which has only tables. */
  studies: z.array(studySchema).optional(),
  /** The SQL with which runs were imported. It is only a record, and is never run. */
  queries: z.array(z.string()).optional(),
  /** The values of `database`, in the order of the user's file. */
  systems: z.array(z.string()).optional().catch(undefined),
  /** The datasets that this is a subset of. Other tools may write sources without a title, which are ignored. */
  sources: z.array(citedSchema).optional().catch(undefined),
  resources: z.array(
    z.looseObject({
      name: z.string(),
      path: z.string(),
      bytes: z.int().min(0),
      hash: hashSchema,
      /** Whether `pack` has put an apostrophe before texts that a spreadsheet would run as formulas. */
      formulasEscaped: z.boolean().optional(),
      schema: z.looseObject({ fields: z.array(z.looseObject({ name: z.string() })) }).optional(),
    }),
  ),
});

export type DataPackage = z.infer<typeof packageSchema>;

/** Returns a text as one line without control characters, so that a terminal can print it. */
export function plainLine(text: string): string {
  const uncoloured = stripVTControlCharacters(text);
  return uncoloured.replace(/[\p{Cc} ]+/gu, ' ').trim();
}

export function checksummedFiles({ resources, studies = [] }: DataPackage) {
  return [...resources, ...studies];
}

export function parseDataPackage(text: string, place: string): DataPackage {
  const parsed = parseJson(text, place, packageSchema);
  requireKnownFormat(parsed.format, FORMAT, place);
  const seenPaths = new Set<string>();
  for (const { name, path } of parsed.resources) {
    const [, table] = /^(?:results\/)?([a-z][a-z0-9_]*)\.(?:csv|parquet)$/.exec(path) ?? [];
    if (table !== name)
      throw new UserError(
        `${place}: resource ${JSON.stringify(name)} has the path ${JSON.stringify(path)}: expected the name of the resource and .csv or .parquet, such as runs.csv or results/impact.csv`,
      );
    if (seenPaths.has(path)) throw new UserError(`${place}: ${path} is listed twice: remove one`);
    seenPaths.add(path);
  }
  return parsed;
}

export async function readDataPackage(folder: string): Promise<DataPackage> {
  const path = join(folder, PACKAGE_FILE);
  restoreIfHidden(folder);
  refuseArchive(folder);
  if (statSync(folder, { throwIfNoEntry: false })?.isFile())
    throw new UserError(
      `no dataset in ${folder}: it is a file, but expected a folder that "npm run ingest" made\nFor a file of requests: npm run ingest -- ${folder} --out DATASET`,
    );
  if (!existsSync(path))
    throw new UserError(`no dataset in ${folder}: expected a folder that "npm run ingest" made`);
  const parsed = parseDataPackage(readText(path), path);
  registerInputs([path, ...checksummedFiles(parsed).map((file) => join(folder, file.path))]);
  return UNNAMED_CAMPAIGNS.includes(parsed.name) ? withFolderName(basename(resolve(folder)), parsed) : parsed;
}

/** Names a dataset after its folder. This is for datasets of unnamed campaigns, which would all be called `campaign` or `imported`. */
function withFolderName(folder: string, dataPackage: DataPackage): DataPackage {
  const title = titleInFolder(dataPackage.title, folder);
  return { ...dataPackage, name: slugOf(folder) || dataPackage.name, title };
}

/** Returns a text as the name of a dataset. Empty if it has no Latin letters or digits. */
export function slugOf(text: string): string {
  // `normalize` splits é into e and an accent, and `replace` removes the accent
  const unaccented = text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  return unaccented.replace(/[^a-z0-9._-]+/g, '-').replace(/^[^a-z0-9]+|-+$/g, '');
}

/** These are left out if they are empty. The standard refuses empty lists. */
const OPTIONAL = [
  'summary',
  'changes',
  'contributors',
  'licenses',
  'licensedParts',
  'studies',
  'queries',
  'systems',
  'sources',
];

export function dataPackageText(content: object): string {
  const entries = Object.entries(content).filter(
    ([key, value]) => !(OPTIONAL.includes(key) && value?.length === 0),
  );
  return `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`;
}

export async function updateDataPackage(
  folder: string,
  changes: Partial<DatasetMetadata> & Partial<Pick<DataPackage, 'attachments' | 'resources'>>,
): Promise<void> {
  await readDataPackage(folder); // throws if the folder has no valid dataset
  const path = join(folder, PACKAGE_FILE);
  const content = parseLenientJson(readText(path)) as object;
  await replaceFile(path, dataPackageText({ ...content, ...changes }));
}

export async function writeDataPackage(
  folder: string,
  metadata: DatasetMetadata,
  tables: readonly TableDef[],
): Promise<void> {
  const tablesWithFiles = tables.filter((table) => existsSync(join(folder, table.file)));
  const resources = await Promise.all(tablesWithFiles.map((table) => resourceOf(folder, table)));
  const content = {
    $schema: 'https://datapackage.org/profiles/2.0/datapackage.json',
    version: FIRST_VERSION,
    keywords: KEYWORDS,
    ...metadata,
    format: FORMAT,
    resources,
  };
  await replaceFile(join(folder, PACKAGE_FILE), dataPackageText(content));
}

export async function resourceOf(folder: string, table: TableDef): Promise<object> {
  const { bytes, sha256 } = await checksum(join(folder, table.file));
  const isCsv = table.file.endsWith('.csv');
  return {
    name: table.name,
    type: 'table',
    path: table.file,
    description: `Each row is ${table.row}. Rows are stored in the order of ${table.sortedBy.join(', ') || 'the figures'}.`,
    format: isCsv ? 'csv' : 'parquet',
    mediatype: isCsv ? 'text/csv' : 'application/vnd.apache.parquet',
    encoding: isCsv ? 'utf-8' : undefined,
    bytes,
    hash: `sha256:${sha256}`,
    schema: {
      $schema: 'https://datapackage.org/profiles/2.0/tableschema.json',
      fields: table.columns.map(fieldOf),
      missingValues: [''],
      primaryKey: table.key,
      foreignKeys: foreignKeys(table),
    },
  };
}

function fieldOf({ name, type, about, unit, optional, oneOf, minimum }: Column): object {
  const constraints = { required: !optional, enum: oneOf, minimum };
  return { name, type: TYPES[type] ?? 'integer', description: about, unit, constraints };
}

function foreignKeys({ columns }: TableDef): object[] | undefined {
  const keys = columns.flatMap(({ name, references }) => {
    const [resource, field] = references?.split('.') ?? [];
    return resource ? [{ fields: [name], reference: { resource, fields: [field] } }] : [];
  });
  return keys.length > 0 ? keys : undefined;
}
