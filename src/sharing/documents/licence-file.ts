import {
  knownLicence,
  type Licence,
  type Licensing,
  licenceAddress,
  licenceLabel,
} from '../../dataset/licence.js';

export const NO_LICENCE =
  'No licence is granted for this dataset. Ask its authors before you share or publish it.';

/** The file LICENSE. A package without a licence has it too, because `unpack` of every release asks for it. */
export function licenceFile({ licenses, licensedParts = [] }: Licensing): string {
  const paragraphs = [
    licenses.length > 0 ? 'The data in this folder is under these terms:' : NO_LICENCE,
    ...licenses.map(termsOf),
    ...licensedParts.flatMap((part) => [
      `Runs from “${part.title}” came under these terms:`,
      ...part.licenses.map(termsOf),
    ]),
    'CITATION.cff names the authors.',
  ];
  return `${paragraphs.join('\n\n')}\n`;
}

function termsOf(licence: Licence): string {
  const known = knownLicence(licence);
  const place = licenceAddress(licence) ?? licence.path;
  const title = licence.title ?? known?.title ?? licenceLabel(licence);
  return [
    title !== place && title,
    known && `SPDX-License-Identifier: ${known.name}`,
    place && `The licence in full: ${place}`,
  ]
    .filter(Boolean)
    .join('\n');
}
