import { UserError } from '../common/errors.js';

export interface Contributor {
  readonly title: string;
  /** The address of an ORCID iD (https://orcid.org/…), or another web address. */
  readonly path?: string;
  /** Equals the title if that names no person. */
  readonly organization?: string;
}

/** Parses `Name` or `Name <address>`, with `{Name}` for an organization. The address is a web address or an ORCID iD. @throws UserError for any other text */
export function parseContributor(text: string): Contributor {
  const [, title, address] = /^\s*([^<>]+?)\s*(?:<([^<>]*)>)?\s*$/.exec(text) ?? [];
  const path = address?.replace(/^\d{4}-\d{4}-\d{4}-\d{3}[\dX]$/, 'https://orcid.org/$&');
  const organization = /^\{([^{}]+)\}$/.exec(title ?? '')?.[1];
  if (title && (path === undefined || /^https:\/\/[^\s"]+$/.test(path)))
    return organization ? { title: organization, path, organization } : { title, path };
  throw new UserError(
    `contributor "${text}": expected a name, or a name with an ORCID iD or https address, such as "Josiah Carberry <0000-0002-1825-0097>"`,
  );
}

/** BibTeX would find a first and a last name in a text with one of these, but the wrong ones. */
const SIGN_OF_GROUP =
  /^the |[&(\d]|,.*,|\b(jr|sr|and|of|for|research|authors|contributors|developers|team|group|labs?|laboratory|project|university|institute|foundation|consortium|inc|ltd|llc|gmbh)\b/i;

export function isGroup({ title, organization }: Contributor): boolean {
  return organization === title || SIGN_OF_GROUP.test(title);
}

const SUFFIX = /,? (Jr\.?|Sr\.?|II|III|IV|Ph\.?D\.?)$/;

/**
 * Splits `Given Family` or `Family, Given` as BibTeX does: the family name is the last word, or begins with a lowercase one.
 * Returns undefined for a group, and for a single word, which may be either.
 */
export function namesOfPerson(
  contributor: Contributor,
): { family: string; given: string; suffix?: string } | undefined {
  const suffix = SUFFIX.exec(contributor.title)?.[1];
  const name = contributor.title.replace(SUFFIX, '');
  if (contributor.organization === contributor.title || SIGN_OF_GROUP.test(name)) return undefined;
  const [beforeComma = '', afterComma] = name.split(',').map((part) => part.trim());
  if (afterComma) return { family: beforeComma, given: afterComma, suffix };
  const words = beforeComma.split(/\s+/);
  if (words.length === 1) return undefined;
  const familyAt = words.findIndex((word, i) => (i > 0 && /^\p{Ll}/u.test(word)) || i === words.length - 1);
  return { family: words.slice(familyAt).join(' '), given: words.slice(0, familyAt).join(' '), suffix };
}
