import { existsSync, readlinkSync } from 'node:fs';
import { isAlive, processIdentity } from '../../../src/common/lock.js';

/** Names the process that made a copy. */
export const OWNER_LABEL = 'dqlite-reliability.owner';
/** On a container of one of the user's services: the name of the service. */
export const SERVICE_LABEL = 'dqlite-reliability.service';
/** On the holder of a node: the name of the node. */
export const HOLDER_LABEL = 'dqlite-reliability.holder';

/** Returns the labels of all parts of a copy. `label` is the campaign's, written as `name=value`. */
export function labelsOf(label: string): Record<string, string> {
  return {
    ...Object.fromEntries([label.split('=')]),
    [OWNER_LABEL]: thisOwner(),
    // these two act on every container of the machine, unless it says no
    'traefik.enable': 'false',
    'com.centurylinklabs.watchtower.enable': 'false',
  };
}

/** Without /proc, as on macOS, this is only the PID. */
export function thisOwner(): string {
  if (!existsSync('/proc/self')) return String(process.pid);
  return `${processIdentity(process.pid)} ${readlinkSync('/proc/self/ns/pid')}`;
}

/** Whether the process that made a copy has certainly ended. */
export function isGone(owner: string): boolean {
  const [pid, start, boot, namespace] = owner.split(' ');
  const [, , thisBoot, thisNamespace] = thisOwner().split(' ');
  if (namespace === undefined || thisNamespace === undefined) return false;
  if (boot !== thisBoot) return true;
  // a process in another container that shares the engine cannot be seen from here
  if (namespace !== thisNamespace) return false;
  return processIdentity(Number(pid)) ? !isAlive(`${pid} ${start} ${boot}`) : !isHidden(Number(pid));
}

/** Some machines hide the processes of other users in /proc. */
function isHidden(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
