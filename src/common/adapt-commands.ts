import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isCheckout, packageRoot } from './paths.js';

const NAME = 'dqlite-reliability';

/** Rewrites `npm run X` in a text to `[npx --no-install] dqlite-reliability X` if the package is installed, and so has no npm scripts. */
export function adaptCommands(text: string): string {
  if (isCheckout) return text;
  const modules = dirname(packageRoot);
  const program = existsSync(join(dirname(modules), 'package.json')) ? `npx --no-install ${NAME}` : NAME;
  // drops the prefix `check:`, because the script `check:known` runs the command `known`
  return text.replace(/\bnpm run (?:check:)?([\w-]+)(?: --(?= ))?/g, `${program} $1`);
}
