import { basename } from 'node:path';
import type { Volume } from '../model/disks.js';

const BLOCK_BYTES = 4096;

/** What `dd` says of a write that a file system refuses, by the code of the error. */
const REFUSALS = { ENOSPC: 'No space left', EROFS: 'Read-only file system', EIO: 'Input/output error' };

const BYTES_LEFT = `$(($(stat -f -c '%a * %S' "$1")))`;
const WRITE_ZEROS = `dd if=/dev/zero bs=${BLOCK_BYTES} status=none`;

/** @param run runs a shell script as root, with the folder of the file system as its argument, and returns its output */
export function volumeOf(
  { device, source }: { device: string; source: string },
  ext4Folder: string,
  run: (script: string) => Promise<string>,
  repair: () => Promise<void>,
): Volume {
  let fills = 0;
  return {
    source,
    device,
    bytesLeft: async () => Number(await run(`echo ${BYTES_LEFT}`)),
    async fill() {
      const ballast = `"$1/.ballast-${fills++}"`;
      // one block is left for the file's own metadata. `dd` takes the rest
      const output =
        await run(`fallocate -l $((${BYTES_LEFT} - ${BLOCK_BYTES})) ${ballast} 2>/dev/null || true
        ${WRITE_ZEROS} oflag=append conv=notrunc of=${ballast} || true`);
      if (refusalIn(output) !== 'ENOSPC') throw new Error(`the disk could not be filled: ${output.trim()}`);
    },
    free: async () => void (await run('rm -f "$1"/.ballast-*')),
    clear: async () => void (await run('find "$1" -mindepth 1 -delete')),
    tryWrite: async () =>
      refusalIn(
        await run(`${WRITE_ZEROS} count=1 conv=fsync of="$1/.probe" || true; rm -f "$1/.probe" || true`),
      ),
    async turnReadOnly() {
      await run(`echo fault injected >${ext4Folder}/${basename(device)}/trigger_fs_error`);
    },
    repair,
  };
}

function refusalIn(output: string): string | undefined {
  const [code] = Object.entries(REFUSALS).find(([, words]) => output.includes(words)) ?? [];
  return code ?? (output.trim() || undefined);
}
