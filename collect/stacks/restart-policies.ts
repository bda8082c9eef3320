import type { Containers } from '../containers/containers.js';
import type { Node } from '../model/node.js';

/**
 * Switches the restart policies of some services off and on. A stack may need them to start, also after a power cut. At other times, they
 * would undo a crash.
 */
export async function restartPolicies(containers: Containers, services: readonly Node[]) {
  const own = await Promise.all(
    services.map(async (one) => (await containers.inspect(one)).HostConfig['RestartPolicy']),
  );
  const update = (policyOf: (i: number) => unknown) =>
    Promise.all(services.map((one, i) => containers.post(one, 'update', { RestartPolicy: policyOf(i) })));
  let off: Promise<unknown> | undefined;
  return {
    async switchOff(): Promise<void> {
      // a policy may have replaced a process
      off ??= update(() => ({ Name: 'no' })).then(() =>
        Promise.all(services.map((one) => containers.findProcess(one))),
      );
      await off;
    },
    async restore(): Promise<void> {
      off = undefined;
      await update((i) => own[i]);
    },
  };
}
