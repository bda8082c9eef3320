import { z } from '../common/bundled/zod.js';
import { UserError } from '../common/errors.js';

/** An entry of `licenses` in datapackage.json. The standard asks for a name or a path. */
export interface Licence {
  readonly name?: string;
  readonly path?: string;
  readonly title?: string;
}

/** What datapackage.json says about the use of the data. */
export interface Licensing {
  readonly licenses: readonly Licence[];
  /** The datasets with other licences that were merged into this one. */
  readonly licensedParts?: readonly { title: string; licenses: readonly Licence[] }[];
}

const CC = 'https://creativecommons.org';
const ODC = 'https://opendatacommons.org/licenses';

/** The usual licences of data, with their identifiers in https://spdx.org/licenses/ */
const KNOWN: readonly Licence[] = [
  ['CC-BY-4.0', `${CC}/licenses/by/4.0/`, 'Creative Commons Attribution 4.0 International'],
  ['CC-BY-SA-4.0', `${CC}/licenses/by-sa/4.0/`, 'Creative Commons Attribution Share Alike 4.0 International'],
  [
    'CC-BY-NC-4.0',
    `${CC}/licenses/by-nc/4.0/`,
    'Creative Commons Attribution Non Commercial 4.0 International',
  ],
  ['CC0-1.0', `${CC}/publicdomain/zero/1.0/`, 'Creative Commons Zero v1.0 Universal'],
  ['ODbL-1.0', `${ODC}/odbl/1-0/`, 'Open Data Commons Open Database License v1.0'],
  ['ODC-By-1.0', `${ODC}/by/1-0/`, 'Open Data Commons Attribution License v1.0'],
  ['Apache-2.0', 'https://www.apache.org/licenses/LICENSE-2.0', 'Apache License 2.0'],
  ['MIT', 'https://opensource.org/license/mit', 'MIT License'],
].map(([name, path, title]) => ({ name, path, title }));

/** The name of terms that only have a text. */
const OWN_TERMS = 'other';
const WEB_ADDRESS = /^https?:\/\/[^\s"<>]+$/;

/** Parses the value of --license. `none` gives an empty list. */
export function parseLicences(value: string): Licence[] {
  const text = value.trim().replace(/\s+/g, ' ');
  if (text === '')
    throw new UserError(
      '--license is empty: expected a name such as CC-BY-4.0, a web address, your own terms, or none',
    );
  if (text.toLowerCase() === 'none') return [];
  const known = knownLicence({ name: text.replaceAll(' ', '-') }) ?? KNOWN.find(({ path }) => path === text);
  if (known) return [known];
  if (WEB_ADDRESS.test(text)) return [{ path: text }];
  return [/^[\w.-]+$/.test(text) ? { name: text } : { name: OWN_TERMS, title: text }];
}

const field = z.string().optional().catch(undefined);
const entrySchema = z.looseObject({ name: field, path: field, title: field });

/** Reads `licenses`, also as people write it by hand: as a text, or without the list. */
export const licencesSchema = z
  .unknown()
  .optional()
  .transform((value) => [value].flat().flatMap(readEntry));

function readEntry(entry: unknown): Licence[] {
  if (typeof entry === 'string' && entry.trim()) return parseLicences(entry);
  const { data } = entrySchema.safeParse(entry);
  return data && licenceLabel(data) ? [data] : [];
}

export function knownLicence({ name }: Licence): Licence | undefined {
  return KNOWN.find((one) => one.name?.toLowerCase() === name?.toLowerCase());
}

export function licenceAddress(licence: Licence): string | undefined {
  return WEB_ADDRESS.test(licence.path ?? '') ? licence.path : knownLicence(licence)?.path;
}

export function licenceLabel(licence: Licence): string {
  return knownLicence(licence)?.name || licence.title || licence.name || licence.path || '';
}

export function licenceWords({ licenses, licensedParts = [] }: Licensing): string {
  const whole = licenses.map(licenceLabel).join(', ') || 'none';
  const parts = licensedParts.map((part) => `runs from “${part.title}”: ${licenceWords(part)}`);
  return [whole, ...parts].join('; ');
}

export function licensingOf({ licenses, licensedParts }: Licensing): Licensing {
  return { licenses, licensedParts };
}

export function haveSameLicences(a: Licensing, b: Licensing): boolean {
  const keyOf = ({ licenses }: Licensing) =>
    licenses
      .map((one) => `${licenceLabel(one)} ${licenceAddress(one)}`)
      .sort()
      .join('\n');
  return keyOf(a) === keyOf(b);
}
