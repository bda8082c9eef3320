import { SIGNS } from '../../../src/vocabulary/restarts.js';
import type { ClusterWithFault } from '../../faults/own.js';
import type { ClusterSpec } from '../../model/cluster.js';
import { stackLoadConfig } from '../../model/load.js';
import { CLIENT_NODE } from '../../model/node.js';
import { MAX_RETURN_S } from '../../model/planned-run.js';
import type { LoadConfig } from '../agent/config.js';
import type { Driver } from '../driver.js';
import { ownInjection } from './injection.js';
import { leadershipOf } from './leader.js';
import { localLoad } from './load.js';
import { openSession } from './session.js';

const beyondReach = (): never => {
  throw new TypeError('the nodes of a cluster that its owner runs cannot be controlled');
};

/** What only the toolkit's own faults use. The runtime refuses those. */
const NO_CONTROL = {
  freeze: beyondReach,
  isFrozen: beyondReach,
  pin: beyondReach,
  limitCpu: beyondReach,
  limitMemory: beyondReach,
  limitDisk: beyondReach,
  diskLimit: beyondReach,
  startCpuHogs: beyondReach,
  networkShell: beyondReach,
  traceShell: beyondReach,
  volume: beyondReach,
  power: { disks: [] },
};

/** Waits until a cluster that its owner runs is ready for a run. Only the load is started and ended. @throws StartError */
export async function attach(
  driver: Driver,
  spec: ClusterSpec,
  say: (text: string) => void,
): Promise<ClusterWithFault> {
  const stack = driver.stack.description;
  const fault = stack.cluster!.faults.find(({ scenario }) => scenario === spec.scenario)!;
  const session = await openSession(driver, { fault: fault.label, signal: spec.signal, say });
  const { watcher } = session;
  const load = localLoad(session, stackLoadConfig(spec.load!, []) as LoadConfig);
  const leadership = leadershipOf(stack, watcher);
  const leaders: string[] = [];
  const whyNotBack = async () =>
    (await watcher.whyFails('setUp')) ??
    ((await leadership.isSettled()) ? watcher.whyFails('probe') : 'there is not one leader');
  return {
    ...NO_CONTROL,
    nodes: [],
    driver: load.driver,
    ownFault: ownInjection({ stack, fault, watcher, leaders, servedMs: load.servedMs }),
    signs: {
      name: SIGNS.cluster,
      whyNotBack,
      areServersBack: async () => !(await whyNotBack()),
      returnMs: 1000 * Math.min(stack.recoversWithinS, MAX_RETURN_S),
    },
    watchLeader: (onChange, onBug) =>
      leadership.watch((leader, isSilent) => {
        if (leader) leaders.push(leader.name);
        onChange(leader, isSilent);
      }, onBug),
    start: async (node) => (node === CLIENT_NODE ? load.start() : beyondReach()),
    signal: async (node, signal) => (node === CLIENT_NODE ? void (await load.signal(signal)) : beyondReach()),
    state: async () => ({ running: true, exitCode: null, killedForMemory: false }),
    usage: async () => [],
    // the CPU time of the nodes is not known, and so neither is that of other programs
    hostCpu: async () => ({ usedNs: 0, totalNs: 0 }),
    log: async () => load.log(),
    otherLogs: async () => new Map([['watcher', session.log()]]),
    async down() {
      await load.kill();
      await session.close();
    },
  };
}
