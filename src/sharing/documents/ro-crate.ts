import type { Contributor } from '../../dataset/contributors.js';
import type { DataPackage } from '../../dataset/datapackage.js';
import { dayOf } from '../../dataset/date.js';
import { PACKAGE_FILE } from '../../dataset/files.js';
import { licenceAddress, licenceLabel } from '../../dataset/licence.js';
import { PACKED_TABLES } from '../../open/tables.js';
import { NO_LICENCE } from './licence-file.js';

/** Describes a dataset to data repositories, in RO-Crate 1.2: https://www.researchobject.org/ro-crate/ */
export function roCrate(dataPackage: DataPackage, documents: readonly string[]): string {
  const files = [
    ...dataPackage.resources.map(({ name, path, bytes, hash }) => {
      const table = PACKED_TABLES.find((one) => one.name === name);
      const entity = fileEntity(path, table ? `Each row is ${table.row}.` : `The table ${name}`);
      return { ...entity, name, contentSize: String(bytes), sha256: hash.replace('sha256:', '') };
    }),
    ...[PACKAGE_FILE, ...documents].map((name) => fileEntity(name, DESCRIPTIONS[name] ?? `The file ${name}`)),
  ];
  const people = dataPackage.contributors.map((one, i) => ({ '@id': `#author-${i + 1}`, ...personOf(one) }));
  const licences = dataPackage.licenses.map((one, i) => ({
    '@id': licenceAddress(one) ?? `#licence-${i + 1}`,
    '@type': 'CreativeWork',
    name: one.title ?? licenceLabel(one),
    description: `The terms of use of the data: ${licenceLabel(one)}`,
  }));
  // the format requires `license`, which may be a text
  const terms = licences.length > 0 ? licences.map(reference) : [NO_LICENCE];
  const graph = [
    {
      '@id': 'ro-crate-metadata.json',
      '@type': 'CreativeWork',
      conformsTo: { '@id': 'https://w3id.org/ro/crate/1.2' },
      about: { '@id': './' },
    },
    {
      '@id': './',
      '@type': 'Dataset',
      name: dataPackage.title,
      description: [dataPackage.summary, dataPackage.description].filter(Boolean).join(' '),
      version: dataPackage.version,
      datePublished: dayOf(dataPackage.created),
      keywords: dataPackage.keywords.join(', '),
      license: terms.length > 1 ? terms : terms[0],
      author: people.map(reference),
      identifier: dataPackage.id,
      hasPart: files.map(reference),
    },
    ...licences,
    ...people,
    ...files,
  ];
  return `${JSON.stringify({ '@context': 'https://w3id.org/ro/crate/1.2/context', '@graph': graph }, null, 2)}\n`;
}

const DESCRIPTIONS: Record<string, string> = {
  [PACKAGE_FILE]: 'Every table with its columns, types, length and SHA-256 (Data Package v2)',
  'README.md': 'What is in this dataset',
  'index.html': 'The results and each run, for a browser',
  'DICTIONARY.md': 'Data dictionary',
  LICENSE: 'The licence of the data',
  'CITATION.cff': 'How to cite this dataset',
  'croissant.json': 'The files and their columns, for programs that read Croissant',
};

const MEDIA_TYPES: Record<string, string> = {
  csv: 'text/csv',
  parquet: 'application/vnd.apache.parquet',
  json: 'application/json',
  md: 'text/markdown',
  html: 'text/html',
  png: 'image/png',
  jpg: 'image/jpeg',
  svg: 'image/svg+xml',
  pdf: 'application/pdf',
  yml: 'application/yaml',
};

function fileEntity(path: string, description: string) {
  const encodingFormat = MEDIA_TYPES[path.split('.').at(-1)!] ?? 'text/plain';
  return { '@id': path, '@type': 'File', name: path, description, encodingFormat };
}

const reference = ({ '@id': id }: { '@id': string }): { '@id': string } => ({ '@id': id });

export function personOf({ title, path }: Contributor): Record<string, unknown> {
  return { '@type': 'Person', ...(path ? { '@id': path } : {}), name: title };
}
