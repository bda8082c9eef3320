import { existsSync, readFileSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../common/errors.js';
import { interruptible } from '../common/interrupt.js';
import { readIfThere } from '../common/read-if-there.js';
import { execaOptionsFor, run } from './command.js';
import type { Host } from './host.js';
import type { Say } from './satisfy.js';

const PATHS = { file: '/var/lib/dqlite-reliability/swap', list: '/proc/swaps' };

/**
 * Makes a swap file unless the machine has swap, and returns whether it did. The file is in use until the machine restarts. Swap lets a
 * memory limit slow a node down instead of killing it.
 */
export async function addSwap(host: Host, megabytes: number, say: Say, paths = PATHS): Promise<boolean> {
  if (host.platform !== 'linux')
    throw new UserError(
      'containers use the swap of Docker’s virtual machine, so add it there. Docker Desktop has it under Settings > Resources',
    );
  const existingAreas = activeSwapAreas(paths);
  if (existingAreas.length > 0) {
    say(`this machine already has swap (${existingAreas.join(', ')}), so no swap file was made`);
    return false;
  }
  requireRoot(host, 'make');
  say(`making a swap file of ${megabytes} MB, ${paths.file}; npm run setup -- --no-swap removes it …`);
  await mkdir(dirname(paths.file), { recursive: true });
  for (const file of [paths.file, ownerFile(paths)]) await rm(file, { force: true });
  try {
    await interruptible(async (cancelSignal) => {
      await writeFile(paths.file, '', { mode: 0o600 });
      // btrfs only swaps to a file without copy-on-write. `+C` turns copy-on-write off, but only while the file is empty. Other file
      // systems refuse `+C`, which does no harm
      await execa('chattr', ['+C', paths.file], { ...execaOptionsFor(host), reject: false });
      // the file must be written in full, since the kernel refuses one with holes
      const size = ['bs=1M', `count=${megabytes}`];
      await run(host, 'dd', ['if=/dev/zero', `of=${paths.file}`, ...size], { cancelSignal });
      await run(host, 'mkswap', [paths.file]);
      await run(host, 'swapon', [paths.file]);
    });
  } catch (error) {
    // the command may have been interrupted after the kernel began to use the file
    if (activeSwapAreas(paths).includes(paths.file)) await run(host, 'swapoff', [paths.file]);
    await rm(paths.file, { force: true });
    throw error;
  }
  return true;
}

const ownerFile = ({ file }: typeof PATHS) => `${file}.owner`;

/** Like `addSwap`, for one command. Returns whether the caller must remove the file, which is also so if a killed command left it. */
export async function borrowSwap(host: Host, megabytes: number, say: Say, paths = PATHS): Promise<boolean> {
  const owner = readIfThere(ownerFile(paths));
  const isAbandoned =
    host.isRoot &&
    owner !== undefined &&
    !existsSync(`/proc/${owner}`) &&
    activeSwapAreas(paths).includes(paths.file);
  if (!isAbandoned && !(await addSwap(host, megabytes, say, paths))) return false;
  await writeFile(ownerFile(paths), String(process.pid));
  return true;
}

export async function removeSwap(host: Host, say: Say, paths = PATHS): Promise<void> {
  if (!existsSync(paths.file)) {
    say(`there is no swap file ${paths.file}: nothing to remove`);
    return;
  }
  requireRoot(host, 'remove');
  if (activeSwapAreas(paths).includes(paths.file)) await run(host, 'swapoff', [paths.file]);
  await rm(paths.file);
  await rm(ownerFile(paths), { force: true });
  say(`removed the swap file ${paths.file}`);
}

function requireRoot(host: Host, verb: string): void {
  if (!host.isRoot) throw new UserError(`only root can ${verb} a swap file: run the command with sudo`);
}

function activeSwapAreas({ list }: typeof PATHS): string[] {
  const lines = readFileSync(list, 'utf8').trim().split('\n').slice(1);
  return lines.map((line) => line.split(/\s+/)[0]!);
}
