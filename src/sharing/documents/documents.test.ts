import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import jsonld from 'jsonld';
import { type TestContext, test, vi } from 'vitest';
import { parse } from 'yaml';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { parseContributor } from '../../dataset/contributors.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { literal, openDuck, runSql } from '../../dataset/duck.js';
import { changeDescription } from '../describe.js';
import { type DocumentName, documentsOf } from './documents.js';

const require = createRequire(import.meta.url);
/** The context of RO-Crate 1.2, from the library. */
const CRATE_CONTEXT = require('ro-crate/lib/context.json');

test.for(['CC-BY-4.0', 'For internal use only', 'none'])(
  'the RO-Crate passes a validator, and lists every file: %s',
  async (license, context) => {
    const { crate, names } = await sample(context, license);
    const complaints = await validate(crate(), [...names(), 'ro-crate-metadata.json', 'SHA256SUMS']);
    assert.deepEqual(
      complaints.map(({ entity, message }) => `${entity}: ${message}`),
      ['SHA256SUMS: Path in crate directory does not have a corresponding Data Entity in the crate'],
    );
  },
);

test('no document dates runs without a date to 1970', async (context) => {
  const { data } = await madeUpDataset(context);
  const undated = { ...(await readDataPackage(data)), created: '1970-01-01T00:00:00.000Z' };
  for (const [name, text] of documentsOf(data, undated, ''))
    assert.doesNotMatch(text, /1970-01|undefined/, name);
});

test('the validator finds errors in a crate', async (context) => {
  const { crate, names } = await sample(context);
  const broken = crate();
  const root = broken['@graph'].find((one) => one['@id'] === './')!;
  delete root['license'];
  root['datePublished'] = 'yesterday';
  const complaints = await validate(broken, names().slice(1));
  assert.equal(complaints.filter(({ status }) => status === 'error').length, 3);
});

test('readers of JSON-LD find the checksum of every table in the RO-Crate', async (context) => {
  const { crate, documents } = await sample(context);
  const documentLoader = async (documentUrl: string) => {
    assert.equal(documentUrl, CRATE_CONTEXT['@id']);
    return { documentUrl, document: CRATE_CONTEXT };
  };
  const options = { safe: true, base: 'https://example.org/data/', documentLoader };
  const entities = await jsonld.expand(crate() as object, options);
  const withSum = entities.filter((entity) => Object.keys(entity).some((term) => term.endsWith('sha256')));
  assert.deepEqual(
    withSum.map((entity) => String(entity['@id']).slice(options.base.length)).sort(),
    tablesOf(documents).sort(),
  );
});

test('all properties in croissant.json are known terms', async (context) => {
  const { documents } = await sample(context);
  const croissant = JSON.parse(documents.get('croissant.json')!);
  const options = { safe: true, base: 'https://example.org/data/' };
  const [dataset] = await jsonld.expand(croissant, options);
  const found = new Set(Object.keys(dataset!).filter((key) => !key.startsWith('@')));
  for (const term of ['name', 'license', 'creator', 'distribution', 'version', 'datePublished']) {
    assert.ok(found.has(`https://schema.org/${term}`), term);
  }
  assert.ok(found.has('http://mlcommons.org/croissant/recordSet'));
  assert.ok(found.has('http://purl.org/dc/terms/conformsTo'));
});

test('every field in croissant.json is a column of its file', async (context) => {
  const { data, documents } = await sample(context);
  const { recordSet, distribution } = JSON.parse(documents.get('croissant.json')!) as Croissant;
  const duck = await openDuck();
  context.onTestFinished(() => duck.close());
  assert.deepEqual(distribution.map((one) => one['@id']).sort(), tablesOf(documents).sort());
  for (const { field } of recordSet) {
    const file = field[0]!.source.fileObject['@id'];
    const columns = await runSql<{ column_name: string }>(duck, `DESCRIBE FROM ${literal(join(data, file))}`);
    assert.deepEqual(
      field.map(({ source }) => source.extract.column),
      columns.map(({ column_name }) => column_name),
    );
  }
});

test('the citation names the people with their ORCID iDs, the version and the DOI', async (context) => {
  const { documents } = await sample(context);
  const lines = documents.get('CITATION.cff')!.split('\n');
  for (const line of [
    'cff-version: "1.2.0"',
    'title: "Runs: a \\"test\\""',
    'version: "1.2.0"',
    'doi: "10.5281/zenodo.1234567"',
    '  - family-names: "Lovelace"',
    '    given-names: "Ada"',
    '    orcid: "https://orcid.org/0000-0002-1825-0097"',
    '  - family-names: "Hopper"',
  ]) {
    assert.ok(lines.includes(line), line);
  }
});

test.for([
  ['Ann B. Lee', { 'family-names': 'Lee', 'given-names': 'Ann B.' }],
  ['García Márquez, Gabriel', { 'family-names': 'García Márquez', 'given-names': 'Gabriel' }],
  ['Guido van Rossum', { 'family-names': 'van Rossum', 'given-names': 'Guido' }],
  ['John Smith, Jr.', { 'family-names': 'Smith', 'given-names': 'John', 'name-suffix': 'Jr.' }],
  ['Canonical', { name: 'Canonical' }],
  ['dqlite developers', { name: 'dqlite developers' }],
  ['{Red Hat}', { name: 'Red Hat' }],
  ['Systems Lab', { name: 'Systems Lab' }],
] as const)('the citation tells people from groups: %s', async ([name, author], context) => {
  const { data } = await madeUpDataset(context);
  const described = { ...(await readDataPackage(data)), contributors: [{ ...parseContributor(name) }] };
  const citation = documentsOf(data, described, '# Runs\n').get('CITATION.cff')!;
  assert.deepEqual(parse(citation).authors, [author]);
});

test('documents name no authors if the dataset has none', async (context) => {
  const { data } = await madeUpDataset(context);
  const documents = documentsOf(data, await readDataPackage(data), '# Runs\n');
  assert.match(documents.get('CITATION.cff')!, /^authors:\n {2}- name: "anonymous"\nkeywords:/m);
  assert.deepEqual(JSON.parse(documents.get('croissant.json')!).creator, []);
});

interface Croissant {
  distribution: { '@id': string }[];
  recordSet: { field: { source: { fileObject: { '@id': string }; extract: { column: string } } }[] }[];
}

type Crate = { '@graph': Record<string, unknown>[] };

async function sample(context: TestContext, license = 'CC-BY-4.0') {
  const { data } = await madeUpDataset(context);
  await changeDescription(data, {
    title: 'Runs: a "test"',
    by: ['Ada Lovelace <0000-0002-1825-0097>', 'Grace Hopper'],
    license,
    dataVersion: '1.2.0',
    doi: '10.5281/zenodo.1234567',
  });
  const described = await readDataPackage(data);
  const documents = documentsOf(data, described, '# Runs\n');
  const crate = (): Crate => JSON.parse(documents.get('ro-crate-metadata.json')!);
  return {
    data,
    documents,
    crate,
    names: () => [...tablesOf(documents), 'datapackage.json', ...documents.keys()],
  };
}

/** The paths of the tables in the list of checksums. */
function tablesOf(documents: ReadonlyMap<DocumentName, string>): string[] {
  const listed = documents.get('SHA256SUMS')!.trim().split('\n');
  return listed.map((line) => line.slice(66)).filter((path) => /\.(csv|parquet)$/.test(path));
}

interface Complaint {
  status: string;
  message: string;
  entity?: string;
}

/** Returns the validator's complaints about a crate in a folder with these files. The context comes from the library, not from the web. */
async function validate(crate: Crate, files: readonly string[]): Promise<Complaint[]> {
  vi.stubGlobal('fetch', async () => Response.json(CRATE_CONTEXT));
  const { Validator } = require('ro-crate/lib/validator.js');
  const validator = new Validator();
  validator.parseJSON(crate);
  await validator.crate.resolveContext();
  await validator.validate();
  validator.checkFiles(Object.fromEntries(files.map((file) => [file, { exists: true, inCrate: false }])));
  return (validator.results as Complaint[]).filter(
    ({ status }) => status === 'error' || status === 'warning',
  );
}
