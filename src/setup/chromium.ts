import { existsSync } from 'node:fs';
import { firstAvailable } from './command.js';
import { type Host, which } from './host.js';
import type { Requirement } from './satisfy.js';

/** Chromium without its user interface. It opens a page in a tenth of the CPU time. */
const HEADLESS_SHELL = 'chromium-headless-shell';
const COMMANDS = [HEADLESS_SHELL, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];
const MACOS_PATH = '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome';

/** The browser for the tests of pages and pictures. The environment variable CHROMIUM can give its path. */
export const chromium: Requirement = {
  name: 'Chromium',
  check: async (host) => findChromium(host) ?? null,
  packages: async (host) => [
    (await firstAvailable(host, [HEADLESS_SHELL, 'chromium'])) ?? 'chromium-browser',
  ],
  fixOrExplain: async (host) => {
    const customPath = process.env['CHROMIUM'];
    if (customPath)
      return `the variable CHROMIUM names a missing file: ${customPath}\ncorrect or unset this variable`;
    const advice = host.isDebian
      ? 'sudo apt-get install chromium (Ubuntu: chromium-browser)'
      : 'install Chromium or Chrome';
    return `not found: ${COMMANDS.join(', ')}\n${advice}, or set CHROMIUM to its path`;
  },
};

export function findChromium(host: Host): string | undefined {
  const customPath = process.env['CHROMIUM'];
  if (customPath) return existsSync(customPath) ? customPath : undefined;
  const pathOfCommand = COMMANDS.map((command) => which(host, command)).find((path) => path);
  return pathOfCommand ?? (host.platform === 'darwin' && existsSync(MACOS_PATH) ? MACOS_PATH : undefined);
}
