import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { type Contributor, namesOfPerson } from '../../dataset/contributors.js';
import type { DataPackage } from '../../dataset/datapackage.js';
import { dayOf } from '../../dataset/date.js';
import { type Attachments, type DOCUMENTS, PACKAGE_FILE, PAGE_FILE } from '../../dataset/files.js';
import { knownLicence, licenceAddress } from '../../dataset/licence.js';
import type { Dataset } from '../../dataset/open.js';
import { PERFORMANCE } from '../../results/performance/table.js';
import { PANDAS_RECIPE, packedDictionary } from '../dictionary.js';
import { croissant } from './croissant.js';
import { licenceFile } from './licence-file.js';
import { roCrate } from './ro-crate.js';

export type DocumentName = (typeof DOCUMENTS)[number] | typeof PAGE_FILE;

/** Makes a document about a dataset. It adds the files that the document needs to `attachments`. */
export type Writer = (data: Dataset, attachments: Attachments, filesFolder?: string) => Promise<string>;

export type PageWriter = (data: Dataset) => Promise<string>;

const DICTIONARY: DocumentName = 'DICTIONARY.md';
const HOW_TO_OPEN = `[${DICTIONARY}](${DICTIONARY}) explains how to open the files, and what each column means.`;

const HOW_TO_PLOT = `[${PERFORMANCE.file}](${PERFORMANCE.file}) has the throughput and latency of each trial. The mean of a configuration is its bar:`;

const HOW_TO_LOOK = `Open [${PAGE_FILE}](${PAGE_FILE}) in a browser to see the results, and each run. It works offline.`;

/** Returns the text of each of `DOCUMENTS`, and of the page. The same dataset gives the same bytes. */
export function documentsOf(folder: string, dataPackage: DataPackage, readme: string, page?: string) {
  const hasPerformance = dataPackage.resources.some(({ name }) => name === PERFORMANCE.name);
  const hints = [
    page && !readme.includes(HOW_TO_LOOK) && HOW_TO_LOOK,
    hasPerformance && !readme.includes(HOW_TO_PLOT) && `${HOW_TO_PLOT}\n\n${PANDAS_RECIPE}`,
    !readme.includes(DICTIONARY) && HOW_TO_OPEN,
  ].filter(Boolean);
  const documents = new Map<DocumentName, string>([
    ['README.md', `${[readme.trimEnd(), ...hints].join('\n\n')}\n`],
    ['DICTIONARY.md', packedDictionary(dataPackage.resources)],
    ['LICENSE', licenceFile(dataPackage)],
    ['CITATION.cff', citation(dataPackage)],
    ['croissant.json', croissant(dataPackage)],
  ]);
  if (page) documents.set(PAGE_FILE, page);
  const { attachments = [] } = dataPackage;
  documents.set('ro-crate-metadata.json', roCrate(dataPackage, [...documents.keys(), ...attachments]));
  const sums = [
    ...[PACKAGE_FILE, ...attachments].map((name) => [name, hash('sha256', readFileSync(join(folder, name)))]),
    ...dataPackage.resources.map((resource) => [resource.path, resource.hash.replace('sha256:', '')]),
    ...[...documents].map(([name, text]) => [name, hash('sha256', text)]),
  ];
  documents.set('SHA256SUMS', sums.map(([name, sum]) => `${sum}  ${name}\n`).join(''));
  return documents;
}

/** The Citation File Format, version 1.2.0: https://citation-file-format.github.io */
function citation(dataPackage: DataPackage): string {
  const { contributors, title, summary, version, created, id, keywords, licenses, sources } = dataPackage;
  const doi = /^https:\/\/doi\.org\/(10\..+)$/.exec(id ?? '')?.[1];
  // `license` only takes identifiers of SPDX
  const identifiers = licenses.flatMap((one) => knownLicence(one)?.name ?? []);
  const others = licenses.filter((one) => !knownLicence(one));
  const content = {
    'cff-version': '1.2.0',
    message: 'If you use this data, please cite it as below.',
    type: 'dataset',
    title,
    abstract: summary || undefined,
    version,
    'date-released': dayOf(created),
    license: identifiers.length > 1 ? identifiers : identifiers[0],
    'license-url': others.map(licenceAddress).find(Boolean),
    ...(doi ? { doi } : { url: id }),
    authors: authorsOf(contributors),
    keywords,
    references: sources?.map((parent) => ({
      type: 'data',
      title: parent.title,
      version: parent.version,
      url: parent.path,
      authors: authorsOf(parent.contributors),
    })),
  };
  return stringify(content, { defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN', lineWidth: 0 });
}

/** The format requires an author. An unknown author is called `anonymous`. */
function authorsOf(contributors: readonly Contributor[] = []): object[] {
  return contributors.length > 0 ? contributors.map(authorOf) : [{ name: 'anonymous' }];
}

/** The key `name` marks an organization. */
function authorOf(contributor: Contributor): object {
  const { title, path } = contributor;
  const address = { [path?.startsWith('https://orcid.org/') ? 'orcid' : 'website']: path };
  const names = namesOfPerson(contributor);
  if (!names) return { name: title, ...address };
  return {
    'family-names': names.family,
    'given-names': names.given,
    'name-suffix': names.suffix,
    ...address,
  };
}
