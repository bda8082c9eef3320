// Removes from a text what tells of its author's machine: host names, folders and passwords.

import { win32 } from 'node:path';
import { withoutPasswords } from '../../collect/stacks/parts/redact.js';
import { hostAlias } from '../vocabulary/machines.js';

/** A name with spaces is only known to be a folder's if the path goes on. */
const SPACED_FOLDER = String.raw`[\p{L}\w@+-]+(?: [\p{L}\w(][\p{L}\w.@+()-]*){1,3}(?=[/\\])`;
const PATH_PART = String.raw`(?:${SPACED_FOLDER}|[\p{L}\w.@+-]+)`;
const HOME = String.raw`/root(?![\w-])|(?:(?:/var|/mnt/[a-z])?/(?:home|Users)/|[A-Z]:\\+Users\\+)${PATH_PART}`;
/** Other paths may be those of a request or of a container, and tell nothing of the author. */
const HOME_PATH = new RegExp(
  String.raw`(?<![\w.~-]|:/|\b(?:GET|HEAD|POST|PUT|PATCH|DELETE) )(?:${HOME})((?:(?:/|\\+)${PATH_PART})*)`,
  'gu',
);
/** An import records no machines, so their names are recognized by their place or their form. */
const HOST_NAMES = [
  // in a URL, or after a user
  /(?<=:\/\/|[\w\]]@|\bhost=)(?![^\s/]*@)[a-z][\w-]*(?:\.[\w-]+)*/gi,
  // before a port. A plain word may stand before the number of an error
  /(?<![\w./\\-])[a-z]+[\d.-][\w.-]*(?=:\d{4,5}\b)/gi,
  // with a domain. The name of a class has capitals
  /(?<![\w./\\-])[a-z][a-z\d-]*(?:\.[a-z][a-z\d-]*){2,}(?![\w(-]|\.\w)/g,
];
/** A source file with its line looks like a host with its port. */
const PUBLIC_HOST = /^(?:localhost$|host-[0-9a-f]{8}|[\w-]+\.(?:c|cpp|h|go|rs|py|java|js|ts|erl)$)/;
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
export function messageCleaner(hosts: readonly string[], hasImports = false): (message: string) => string {
  const hideRecorded = hostHider(hosts);
  return (message) => {
    const cleaned = hideRecorded(withoutPasswords(message));
    return withoutHomeFolders(hasImports ? withoutHostNames(cleaned) : cleaned);
  };
}

function withoutHostNames(message: string): string {
  const hide = (name: string): string => (PUBLIC_HOST.test(name) ? name : hostAlias(name));
  return HOST_NAMES.reduce((text, pattern) => text.replace(pattern, hide), message);
}

/** Finds a host in any letter case, with or without a domain. A suffix such as `-2` stays. */
function hostHider(hosts: readonly string[]): (message: string) => string {
  if (hosts.length === 0) return (message) => message;
  const aliases = new Map<string, string>();
  for (const host of hosts) aliases.set(host.toLowerCase().replace(/\.[a-z].*/, ''), hostAlias(host));
  for (const host of hosts) aliases.set(host.toLowerCase(), hostAlias(host));
  const longestFirst = [...aliases.keys()].sort((a, b) => b.length - a.length);
  const names = longestFirst.map((name) => name.replace(/\W/g, '\\$&')).join('|');
  const pattern = new RegExp(String.raw`(?<![a-z\d])(${names})(?![a-z])([\w-]*)(?:\.[a-z][\w-]*)*`, 'gi');
  return (message) => message.replace(pattern, (_, name, suffix) => aliases.get(name.toLowerCase()) + suffix);
}
