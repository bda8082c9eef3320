import { UserError } from '../../src/common/errors.js';
import { takeLock } from '../../src/common/lock.js';
import { parsePackageVersions } from '../image/build.js';
import type { RuntimeKind } from '../model/runtime.js';
import { attach } from '../stacks/attached/cluster.js';
import { clustersOf } from '../stacks/attached/consent.js';
import { removeLeftovers } from '../stacks/attached/leftovers.js';
import { openSession } from '../stacks/attached/session.js';
import { bundleDriver, type Driver } from '../stacks/driver.js';
import { journalPath } from '../stacks/parts/journal.js';

/** Clusters that their owner runs. The functions of their stacks run in processes of this machine, which need neither Docker nor root. */
export default {
  releases: () => [],
  open(_, say, { stacks = {} } = {}) {
    const drivers = new Map<string, Driver>();
    const unlocks: (() => void)[] = [];
    return {
      name: 'attached',
      stopsAtFailure: true,
      async removeLeftovers() {
        for (const [release, stack] of Object.entries(stacks))
          drivers.set(release, await bundleDriver(stack));
        const removed: string[] = [];
        for (const name of clustersOf(Object.values(stacks))) {
          const busy = (pid: number) =>
            new UserError(`another command (process ${pid}) is hitting ${name}: wait for it`);
          unlocks.push(takeLock(`${journalPath(name)}.lock`, busy));
          const own = [...drivers.values()].filter(({ stack }) => stack.description.cluster!.name === name);
          removed.push(...(await removeLeftovers(name, own, say)));
        }
        return removed;
      },
      async prepare(release, _workloads, signal) {
        const driver = drivers.get(release)!;
        say(`trying ${driver.stack.description.label} and its driver …`);
        const { watcher, close } = await openSession(driver, { signal, say });
        if (watcher.warning) say(watcher.warning);
        const version = await watcher
          .version()
          .catch((cause: Error) =>
            Promise.reject(new UserError(`${driver.stack.path}: ${cause.message}`, { cause })),
          )
          .finally(close);
        return {
          ...parsePackageVersions(''),
          database_version: version ?? null,
          client_version: driver.clientVersion,
          image_id: null,
          docker_version: null,
          compose_version: null,
        };
      },
      whyUnavailable: async (capability) =>
        capability === 'own-faults' ? undefined : 'a cluster that you run only gets the faults of its stack',
      up: (spec) => attach(drivers.get(spec.release)!, spec, say),
      async close() {
        for (const unlock of unlocks) unlock();
      },
    };
  },
} satisfies RuntimeKind;
