import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isCheckout, packageRoot } from './paths.js';

const NAME = 'dqlite-reliability';

/** Rewrites `npm run X` in a text to `[npx --no-install] dqlite-reliability X` if the package is installed, and so has no npm scripts. */
export function adaptCommands(text: string): string {
  if (isCheckout) return text;
  const modules = dirname(packageRoot);
  const program = existsSync(join(dirname(modules), 'package.json')) ? `npx --no-install ${NAME}` : NAME;
  return text.replace(/\bnpm run ([\w-]+)(?: --(?= ))?/g, `${program} $1`);
}
