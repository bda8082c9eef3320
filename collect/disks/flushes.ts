// Disks whose flushes can be delayed. `collect/image/delay-flushes.c` serves their files.

import { execa } from 'execa';
import { quoted, type Shell } from '../docker/network-shell.js';
import type { Flushes } from '../model/disks.js';

/** @param folder where delay-flushes is mounted, as `keeper` sees it */
export function flushesOf(keeper: Shell, folder: string): Flushes {
  const control = quoted(`${folder}/control`);
  return {
    delay: async (ms) => void (await keeper.run(`echo ${Math.round(1000 * ms)} >${control}`)),
    async read() {
      const [begun = 0, ended = 0, totalNs = 0] = (await keeper.run(`cat ${control}`)).split(' ').map(Number);
      return { begun, ended, totalMs: totalNs / 1e6 };
    },
  };
}

const REMOVE_UNLESS_DISMISSED = `read dismissal && exit
  docker ps -aq --filter "label=$1" | xargs docker rm -fv
  for kind in volume network; do docker $kind ls -q --filter "label=$1" | xargs docker $kind rm; done`;

/**
 * The disks end with their keeper, and the keeper with this process. If this process is killed, nodes would go on with dead disks, and
 * keep them mounted. So another process then removes all that has the label.
 */
export function removeIfKilled(keeper: Shell, label: string): void {
  const guard = execa('sh', ['-c', REMOVE_UNLESS_DISMISSED, 'sh', label], {
    detached: true,
    reject: false,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  keeper.ended.then(() => guard.stdin.end('\n'));
}
