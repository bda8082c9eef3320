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
