import type { MachineFacts } from '../../model/runtime.js';

/** Without swap, a memory limit kills a node. The toolkit makes swap only on the collector's own machine. */
export function whyNoSwap(machines: readonly MachineFacts[]): string | undefined {
  const lacking = machines.filter(({ role, columns }) => role !== 'client' && !columns.host_swap_bytes);
  if (lacking.length === 0) return undefined;
  const commands = 'fallocate -l 1G /swap && chmod 600 /swap && mkswap /swap && swapon /swap';
  if (lacking.some(({ role }) => role === 'docker-vm'))
    return `Docker’s virtual machine has no swap. In Docker Desktop, set it under Settings, Resources. With Colima: colima ssh -- sudo sh -c '${commands}'`;
  return `there is no swap on host ${lacking.map(({ name }) => name).join(', ')}. As root there: ${commands}`;
}
