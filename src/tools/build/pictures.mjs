// The npm package has pictures below figures/, which users link to. In a clone, that folder is only for the user's output.
import { cpSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Whether the script `prepare` runs for a package: in `npm pack` or `npm publish`, or while another project installs this one.
 * npm does not run `prepack` for a git URL.
 * @param {string} root
 * @param {NodeJS.ProcessEnv} env
 */
export function isBeingPacked(root, { npm_command: command = '', npm_config_local_prefix: project }) {
  return ['pack', 'publish'].includes(command) || project !== root;
}

/**
 * Copies the pictures of the manual to figures/, and replaces no file there.
 * @param {string} root
 */
export function placePictures(root) {
  const filter = (/** @type {string} */ path) => !path.endsWith('.svg');
  cpSync(join(root, 'docs/plots'), join(root, 'figures'), { recursive: true, force: false, filter });
}
