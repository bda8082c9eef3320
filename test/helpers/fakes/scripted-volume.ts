import type { Flushes, Volume } from '../../../collect/model/disks.js';

/** A scripted disk. If `node.effective` is false, faults leave the disk unchanged. */
export function scriptedVolume(node: { readonly effective: boolean }) {
  let state: 'fine' | 'ENOSPC' | 'EROFS' | 'EIO' = 'fine';
  const transitionTo = (next: typeof state) => async () => {
    if (next === 'fine' || node.effective) state = next;
  };
  return {
    source: '/volume',
    device: '/dev/loop0',
    bytesLeft: async () => (state === 'ENOSPC' ? 0 : 4096),
    fill: transitionTo('ENOSPC'),
    free: transitionTo('fine'),
    clear: transitionTo('fine'),
    tryWrite: async () => (state === 'fine' ? undefined : state),
    turnReadOnly: transitionTo('EROFS'),
    repair: transitionTo('fine'),
    cutPower: transitionTo('EIO'),
    flushes: scriptedFlushes(node),
  } satisfies Volume & { cutPower(): Promise<void> };
}

/** The node flushes once between two readings. */
function scriptedFlushes(node: { readonly effective: boolean }) {
  let count = 0;
  let totalMs = 0;
  return {
    delayMs: 0,
    async delay(ms: number) {
      this.delayMs = ms;
    },
    async read() {
      if (node.effective && this.delayMs > 0) {
        count++;
        totalMs += this.delayMs;
      }
      return { begun: count, ended: count, totalMs };
    },
  } satisfies Flushes & { delayMs: number };
}
