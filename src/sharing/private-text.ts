// Removes from a text what tells of its author's machine: host names, folders and passwords.

import { win32 } from 'node:path';
import { withoutPasswords } from '../../collect/stacks/parts/redact.js';
import { hostAlias } from '../vocabulary/machines.js';

/** Other paths may be those of a request or of a container, and tell nothing of the author. */
const HOME_PATH =
  /(?<![\w.~-]|:\/)(?:\/root(?![\w-])|(?:(?:\/var|\/mnt\/[a-z])?\/(?:home|Users)\/|[A-Z]:\\+Users\\+)[\p{L}\w.-]+)((?:(?:\/|\\+)[\p{L}\w.@+-]+)*)/gu;
/** An absolute path where SQL takes a file: after FROM or JOIN, or as the first argument of a reader, also in a list. */
const QUOTED_PATH =
  /(?<=(?:\bfrom|\bjoin|\b(?:read_\w+|glob)\s*\((?:\s*\[(?:\s*'[^']*'\s*,)*)?)\s*')(?:\/|~\/|[a-z]:[\\/])[^'\n]*(?=')/gi;

/** Replaces each path in a home folder with the name of its file. */
export function withoutHomeFolders(text: string): string {
  return text.replace(HOME_PATH, (_, belowHome: string) => win32.basename(belowHome) || '~');
}

/** Each line is cleaned apart, so that a short password does not also remove an equal value elsewhere. */
export function publicStudy(text: string): string {
  return withoutHomeFolders(text).replace(/.+/g, withoutPasswords);
}

export function publicQuery(sql: string): string {
  return withoutPasswords(withoutHomeFolders(sql.replace(QUOTED_PATH, (path) => win32.basename(path))));
}

/** Returns a function that makes a message fit for others. It also hides these host names. */
export function messageCleaner(hosts: readonly string[]): (message: string) => string {
  const longestFirst = hosts.toSorted((a, b) => b.length - a.length);
  const names = longestFirst.map((host) => host.replace(/\W/g, '\\$&'));
  const hostName = new RegExp(`(?<![\\w-])(?:${names.join('|')})(?![\\w-])`, 'g');
  return (message) => {
    const cleaned = withoutHomeFolders(withoutPasswords(message));
    return hosts.length > 0 ? cleaned.replace(hostName, hostAlias) : cleaned;
  };
}
