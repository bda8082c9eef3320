import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../../common/errors.js';
import { writeFileWhole } from '../../common/files.js';
import { packagePath } from '../../common/paths.js';
import { MODULE_PATHS } from './module-resolution.js';

/** The name of the kernel in Jupyter and in notebooks. It differs from tslab's own, so that both can be installed. */
export const KERNEL = 'dqlite-reliability';

/** Installs the kernel in `.cache` of the current folder. Returns the environment variables that let Jupyter find it there. */
export async function installLocalKernel(): Promise<Record<string, string>> {
  const dataDir = resolve('.cache/jupyter');
  await installKernel(dataDir);
  const existing = process.env['JUPYTER_PATH'];
  return { JUPYTER_PATH: existing ? `${dataDir}${delimiter}${existing}` : dataDir };
}

export async function uninstallKernel(dataDir?: string): Promise<string> {
  const folder = join(dataDir ?? (await userDataDir()), 'kernels', KERNEL);
  if (!existsSync(folder))
    throw new UserError(
      `no kernel to remove: ${folder} does not exist\nIf you installed the kernel with --to, give the same --to again`,
    );
  await rm(folder, { recursive: true });
  return folder;
}

/** `dataDir` is a data folder of Jupyter, such as `share/jupyter` in a virtual environment. Default: the user's own data folder. */
export async function installKernel(dataDir?: string): Promise<string> {
  const main = packagePath('dist/src/notebook/kernel-main.js');
  const spec = {
    // a callback that Interrupt has ended by force would fail these checks, and with them the process
    argv: [process.execPath, '--no-force-async-hooks-checks', main, '{connection_file}'],
    display_name: `TypeScript (${KERNEL})`,
    language: 'typescript',
    interrupt_mode: 'message',
    env: MODULE_PATHS,
  };
  const folder = join(dataDir ?? (await userDataDir()), 'kernels', KERNEL);
  await writeFileWhole(join(folder, 'kernel.json'), `${JSON.stringify(spec, null, 1)}\n`);
  return folder;
}

/** Returns the user's Jupyter data folder. If there is no `jupyter` command, as in VS Code, returns Jupyter's documented default. */
async function userDataDir(): Promise<string> {
  const { JUPYTER_DATA_DIR, XDG_DATA_HOME, APPDATA } = process.env;
  if (JUPYTER_DATA_DIR) return JUPYTER_DATA_DIR;
  const result = await execa('jupyter', ['--data-dir'], { reject: false });
  if (!result.failed && result.stdout.trim()) return result.stdout.trim();
  if (process.platform === 'darwin') return join(homedir(), 'Library/Jupyter');
  if (process.platform === 'win32') return join(APPDATA ?? homedir(), 'jupyter');
  return join(XDG_DATA_HOME || join(homedir(), '.local/share'), 'jupyter');
}
