/** A folder with this file is a dataset. */
export const PACKAGE_FILE = 'datapackage.json';

/** The files that a packed dataset has besides its tables, for people and for data repositories such as Zenodo. */
export const DOCUMENTS = [
  'README.md',
  'DICTIONARY.md',
  'LICENSE',
  'CITATION.cff',
  'croissant.json',
  'ro-crate-metadata.json',
  'SHA256SUMS',
] as const;

/** People open these in other programs, and may save them again. */
export const TIDY_FILES = ['performance.csv', 'performance_summary.csv'];

/** The page of the dataset, which opens with a double click. Older packages lack it. */
export const PAGE_FILE = 'index.html';

/** The resolved study file, beside a campaign's captures and in its dataset. */
export const STUDY_FILE = 'study.yml';

/** The pictures of a package's README, and the files that it names, by their paths in the package. */
export type Attachments = Map<string, Uint8Array>;

/** A path that stays in its folder, and has no hidden part. */
export const ATTACHMENT_NAME = /^(\w[\w.-]*\/)*\w[\w.-]*$/;

/** The content is never parsed: a study can name a driver, and a dataset can come from anybody. */
export interface StudyFile {
  /** The preferred name in the dataset. */
  readonly path: string;
  readonly content: Buffer;
  readonly campaigns: readonly string[];
}
