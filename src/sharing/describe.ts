import { UserError } from '../common/errors.js';
import { parseContributor } from '../dataset/contributors.js';
import { plainLine, updateDataPackage } from '../dataset/datapackage.js';
import { licenceWords, parseLicences } from '../dataset/licence.js';
import { parseTitle } from '../dataset/title.js';
import { removeLicenceFromReadme } from '../open/licence-in-readme.js';

/** The changes to the description of a dataset. Omitted fields stay unchanged. `by` lists the authors. */
export interface DescribeOptions {
  readonly title?: string;
  readonly summary?: string;
  readonly by?: readonly string[];
  readonly dataVersion?: string;
  readonly doi?: string;
  readonly license?: string;
}

/** Changes the description of a dataset, and returns the changes as text. @throws UserError for an invalid author, version or DOI */
export async function changeDescription(folder: string, options: DescribeOptions): Promise<string> {
  const { by, dataVersion: version, doi } = options;
  const title = parseTitle(options.title);
  const summary = options.summary && plainLine(options.summary);
  if (version !== undefined && !/^\d+\.\d+\.\d+$/.test(version))
    throw new UserError(`--data-version ${version}: expected three numbers, such as 1.1.0`);
  if (doi !== undefined && !/^10\.\d{4,9}\/[^\s"<>]+$/.test(doi))
    throw new UserError(`--doi ${doi}: expected a DOI, such as 10.5281/zenodo.1234567`);
  const id = doi === undefined ? undefined : `https://doi.org/${doi}`;
  const contributors = by?.map(parseContributor);
  const licenses = options.license === undefined ? undefined : parseLicences(options.license);
  const changes = Object.entries({ title, summary, contributors, version, id, licenses }).filter(
    ([, one]) => one !== undefined,
  );
  if (changes.length === 0)
    throw new UserError(
      'nothing to change: expected --title, --summary, --by, --license, --data-version or --doi',
    );
  await updateDataPackage(folder, Object.fromEntries(changes));
  if (licenses) await removeLicenceFromReadme(folder);
  const lines = changes.map(([name, value]) =>
    licenses && name === 'licenses'
      ? `licence is ${licenceWords({ licenses })}`
      : `${name} is ${JSON.stringify(value)}`,
  );
  return `${folder}: ${lines.join('\n')}\n`;
}
