// What the scripts that install and build have in common.
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = resolve(fileURLToPath(import.meta.url), '../../../..');

/** @param {string} message */
export function say(message) {
  process.stderr.write(`${message}\n`);
}

/**
 * @param {string} message
 * @returns {never}
 */
export function fail(message) {
  say(`error: ${message}`);
  process.exit(1);
}

/**
 * @param {string} path
 * @param {string} stamp
 */
export function hasStamp(path, stamp) {
  const file = join(root, path);
  return existsSync(file) && readFileSync(file, 'utf8') === stamp;
}
