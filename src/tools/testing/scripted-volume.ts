import type { Volume } from '../../../collect/model/disks.js';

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
  } satisfies Volume & { cutPower(): Promise<void> };
}
