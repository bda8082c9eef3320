import type { Licence } from '../dataset/licence.js';

/** Releases up to 0.4.0 gave this entry to every dataset. CC BY that somebody chose has a longer title. */
export function isUnchosenLicence({ name, title }: Licence): boolean {
  return name === 'CC-BY-4.0' && title === 'Creative Commons Attribution 4.0';
}

/** Whether this is the title that 0.2.0 gave a dataset of several databases, which cannot be read. */
export function isGarbledTitle(title: string): boolean {
  return /^Operations on a cluster of .+ or .+ under faults: /.test(title);
}
