import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { delimiter, join, posix, win32 } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../common/errors.js';
import { interruptible } from '../common/interrupt.js';
import { lockForWriting } from '../common/write-with-lock.js';
import { execaOptionsFor, run } from './command.js';
import { type Host, which } from './host.js';
import { runWithProgress } from './progress.js';
import type { Requirement, Say } from './satisfy.js';

/** The user's Jupyter. Without one, root on Debian gets that of apt, and everybody else JupyterLab in a folder of its own. */
export const jupyter: Requirement = {
  name: 'Jupyter',
  check: async (host) => usersJupyter(host) ?? ((await ownJupyterWorks(host)) ? ownFolder(host) : null),
  // not every release of Debian has JupyterLab
  packages: async () => ['jupyter-notebook'],
  fixOrExplain: async (host, say) => {
    const unlock = lockForWriting(ownFolder(host));
    return interruptible((signal) => install(host, say, signal)).finally(unlock);
  },
};

/** Only JupyterLab has tooltips and zoom. */
export const jupyterLab: Requirement = {
  name: 'JupyterLab',
  check: async (host) =>
    which(host, 'jupyter-lab') ?? ((await ownJupyterWorks(host)) ? ownFolder(host) : null),
  // without it, Debian's Python cannot make an environment
  packages: async () => ['python3-venv'],
  fixOrExplain: jupyter.fixOrExplain,
};

/** Returns the name of Jupyter's program, and the PATH that it needs. The requirement must be met. */
export function jupyterCommand(host: Host): { program: string; path: string } {
  const program = usersJupyter(host);
  return program ? { program, path: host.path } : { program: 'jupyter-lab', path: inOwnFolder(host).path };
}

/** Returns what activating an environment of Python or conda adds to the PATH. */
export function programFolders(environment: string, platform: NodeJS.Platform): string[] {
  if (platform !== 'win32') return [posix.join(environment, 'bin')];
  return ['Scripts', '.', 'Library/bin'].map((folder) => win32.join(environment, folder));
}

const ownFolder = (host: Host): string => join(host.cacheFolder, 'jupyter');

/** An environment cannot be renamed once it is complete, because its programs hold their paths. So this file is written last. */
const completeMark = (host: Host): string => join(ownFolder(host), '.complete');

function usersJupyter(host: Host): string | undefined {
  return ['jupyter-lab', 'jupyter-notebook'].find((program) => which(host, program));
}

export function inOwnFolder(host: Host): Host {
  return { ...host, path: [...programFolders(ownFolder(host), host.platform), host.path].join(delimiter) };
}

/** Starts it, because an upgrade of the machine's Python breaks a virtual environment. */
async function ownJupyterWorks(host: Host): Promise<boolean> {
  if (!existsSync(completeMark(host))) return false;
  const { failed } = await execa('jupyter-lab', ['--version'], {
    ...execaOptionsFor(inOwnFolder(host)),
    reject: false,
  });
  return !failed;
}

type Command = [program: string, ...args: string[]];

/** The ways to install JupyterLab, in the order in which they are tried. */
function installers(host: Host): { tool: string; commands: Command[] }[] {
  const folder = ownFolder(host);
  const python = join(folder, host.platform === 'win32' ? 'Scripts/python.exe' : 'bin/python');
  const way = (first: Command, ...others: Command[]) => ({ tool: first[0], commands: [first, ...others] });
  // other channels than conda-forge may ask the user to accept their terms
  const fromCondaForge = ['--override-channels', '--channel', 'conda-forge', 'jupyterlab'];
  return [
    way(['uv', 'venv', folder], ['uv', 'pip', 'install', '--python', python, 'jupyterlab']),
    ...(host.platform === 'win32' ? ['py', 'python'] : ['python3']).map((tool) =>
      way([tool, '-m', 'venv', folder], [python, '-m', 'pip', 'install', 'jupyterlab']),
    ),
    ...['micromamba', 'mamba', 'conda'].map((tool) =>
      way([tool, 'create', '--yes', '--prefix', folder, ...fromCondaForge]),
    ),
  ];
}

/** How long a way may print nothing. The last gets longer, because a large download over a slow line is silent too. */
const PATIENCE_S = 120;
const LAST_PATIENCE_S = 600;

/** Returns undefined on success, or else why each way failed. */
async function install(host: Host, say: Say, cancelSignal: AbortSignal): Promise<string | undefined> {
  const remove = async () => {
    await rm(completeMark(host), { force: true });
    await rm(ownFolder(host), { recursive: true, force: true, maxRetries: 5 });
  };
  const failures: string[] = [];
  await remove();
  const ways = installers(host).filter(({ tool }) => which(host, tool));
  for (const [index, { tool, commands }] of ways.entries()) {
    const patienceS = index < ways.length - 1 ? PATIENCE_S : LAST_PATIENCE_S;
    say(
      failures.length === 0
        ? `installing JupyterLab into ${ownFolder(host)} with ${tool} …`
        : `that failed; trying ${tool} …`,
    );
    try {
      for (const [program, ...args] of commands)
        await runWithProgress(host, program, args, { say, cancelSignal, patienceS });
      await run(inOwnFolder(host), 'jupyter-lab', ['--version'], { cancelSignal });
      await writeFile(completeMark(host), '');
      return undefined;
    } catch (error) {
      await remove();
      if (cancelSignal.aborted || !(error instanceof UserError)) throw error;
      failures.push(error.message);
    }
  }
  const tools = installers(host).map(({ tool }) => tool);
  const problem =
    failures.join('\n') || `not found, and neither is a program that can install it: ${tools.join(', ')}`;
  return `${problem}\ninstall uv (https://docs.astral.sh/uv/) or Jupyter (https://jupyter.org/install), and try again while online`;
}
