import { rethrowBugs } from '../../src/common/environment-error.js';
import { nextRelease } from '../../src/vocabulary/releases.js';
import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/** Restarts the node with the next Debian release. The evidence is that the node reports a newer version of dqlite. */
export default {
  needs: ['releases', 'signals'],
  movesLeader: true,
  needsProcess: true,
  requires: ['upgrade'],
  needsClientWorkload: true,
  liftStartsNode: true,
  async prepare({ cluster, release }) {
    const newRelease = nextRelease(release)!;
    let oldVersion: number | undefined;
    let restartPromise: Promise<void> | undefined;
    const readVersion = async (node: Node) => {
      const matches = (await cluster.log(node)).matchAll(/"dqlite_version":(\d+)/g);
      return [...matches].map(([, one]) => Number(one)).at(-1);
    };
    /** Waits until the old process has ended, and starts the next release. Further calls do not start the node again. */
    const restart = (node: Node) => {
      restartPromise ??= cluster.restartWith!(node, { release: newRelease });
      return restartPromise;
    };
    return {
      async inject(node) {
        [oldVersion, restartPromise] = [await readVersion(node), undefined];
        await cluster.signal(node, 'SIGUSR1'); // begins a graceful shutdown. `measure` restarts the node as soon as it has exited
      },
      async measure(node) {
        // `measure` is polled. While the old process is still shutting down, return "no evidence yet" instead of blocking in `restart`
        if (!restartPromise && (await cluster.state(node)).running) return [];
        await restart(node);
        const during = await readVersion(node);
        if (oldVersion === undefined || during === undefined) return [];
        const threshold = oldVersion + 1;
        return [{ metric: 'library_version', node: node.name, before: oldVersion, during, threshold }];
      },
      lift: restart,
      hasEnded: async (node) => restartPromise !== undefined && (await cluster.state(node)).running,
      cleanUp: async () => restartPromise?.catch(rethrowBugs),
    };
  },
} satisfies Fault;
