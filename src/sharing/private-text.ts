// Removes from a text what tells of its author's machine: host names, folders and passwords.

import { win32 } from 'node:path';
import { withoutPasswords } from '../../collect/stacks/parts/redact.js';
import { hostAlias } from '../vocabulary/machines.js';

/** Other paths may be those of a request or of a container, and tell nothing of the author. */
const HOME_PATH =
  /(?<![\w.~-]|:\/)(?:\/root(?![\w-])|(?:\/home\/|\/Users\/|[A-Z]:\\+Users\\+)[\w.-]+)((?:(?:\/|\\+)[\w.@+-]+)*)/g;
/** A text in SQL that begins as an absolute path does. */
const QUOTED_PATH = /(?<=')(?:\/|~\/|[A-Za-z]:[\\/])[^'\n]*\.\w+(?=')/g;

/** Replaces each path in a home folder with the name of its file. */
export function withoutHomeFolders(text: string): string {
  return text.replace(HOME_PATH, (_, belowHome: string) => win32.basename(belowHome) || '~');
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
