import type { DataPackage } from '../../dataset/datapackage.js';
import { dayOf } from '../../dataset/date.js';
import { licenceAddress, licenceLabel } from '../../dataset/licence.js';
import type { Column, SqlType, TableDef } from '../../dataset/schema.js';
import { PACKED_TABLES } from '../../open/tables.js';
import { asPacked } from '../packed-table.js';
import { personOf } from './ro-crate.js';

/** Describes a dataset to search engines, in Croissant 1.0: https://docs.mlcommons.org/croissant/docs/croissant-spec.html */
export function croissant(dataPackage: DataPackage): string {
  const files = dataPackage.resources.flatMap((resource) => {
    const table = PACKED_TABLES.find(({ name }) => name === resource.name);
    return table ? [{ ...resource, table: asPacked(table, resource) }] : [];
  });
  const licences = dataPackage.licenses.map((one) => licenceAddress(one) ?? licenceLabel(one));
  const content = {
    '@context': CONTEXT,
    '@type': 'sc:Dataset',
    conformsTo: 'http://mlcommons.org/croissant/1.0',
    name: dataPackage.name,
    alternateName: dataPackage.title,
    description: [dataPackage.summary, dataPackage.description].filter(Boolean).join(' '),
    version: dataPackage.version,
    datePublished: dayOf(dataPackage.created),
    license: licences.length > 1 ? licences : licences[0],
    keywords: dataPackage.keywords,
    creator: dataPackage.contributors.map(personOf),
    ...(dataPackage.id ? { url: dataPackage.id } : {}),
    distribution: files.map(({ path, bytes, hash, table }) => ({
      '@type': 'cr:FileObject',
      '@id': path,
      name: table.name,
      description: `Each row is ${table.row}.`,
      contentUrl: path,
      contentSize: `${bytes} B`,
      encodingFormat: path.endsWith('.csv') ? 'text/csv' : 'application/x-parquet',
      sha256: hash.replace('sha256:', ''),
    })),
    recordSet: files.map(({ path, table }) => recordSet(table, path)),
  };
  return `${JSON.stringify(content, null, 2)}\n`;
}

function recordSet(table: TableDef, path: string): object {
  return {
    '@type': 'cr:RecordSet',
    '@id': table.name,
    name: table.name,
    description: `Each row is ${table.row}.`,
    ...(table.key ? { key: table.key.map((column) => ({ '@id': `${table.name}/${column}` })) } : {}),
    field: table.columns.map((column) => field(table, column, path)),
  };
}

function field(table: TableDef, column: Column, path: string): object {
  return {
    '@type': 'cr:Field',
    '@id': `${table.name}/${column.name}`,
    name: column.name,
    description: column.unit ? `${column.about} (${column.unit})` : column.about,
    dataType: `sc:${DATA_TYPES[column.type] ?? 'Integer'}`,
    source: { fileObject: { '@id': path }, extract: { column: column.name } },
    ...(column.references ? { references: { '@id': column.references.replace('.', '/') } } : {}),
  };
}

/** Croissant's name for each SQL type. All other SQL types are integers. */
const DATA_TYPES: Partial<Record<SqlType, string>> = { VARCHAR: 'Text', DOUBLE: 'Float', BOOLEAN: 'Boolean' };

const TERMS =
  'citeAs column extract field fileProperty fileObject fileSet format includes isLiveDataset jsonPath key md5 parentField path ' +
  'recordSet references regex repeated replace separator source subField transform';

/** The context from the specification of version 1.0. Leave it unchanged, because programs compare it as a whole. */
const CONTEXT = {
  '@language': 'en',
  '@vocab': 'https://schema.org/',
  sc: 'https://schema.org/',
  cr: 'http://mlcommons.org/croissant/',
  rai: 'http://mlcommons.org/croissant/RAI/',
  dct: 'http://purl.org/dc/terms/',
  conformsTo: 'dct:conformsTo',
  data: { '@id': 'cr:data', '@type': '@json' },
  dataType: { '@id': 'cr:dataType', '@type': '@vocab' },
  examples: { '@id': 'cr:examples', '@type': '@json' },
  ...Object.fromEntries(TERMS.split(' ').map((term) => [term, `cr:${term}`])),
};
