import assert from 'node:assert';
import { CLIENT_OUTPUT, containerDriver, WITH_INPUT } from '../../containers/container-driver.js';
import { containerNodes } from '../../containers/container-nodes.js';
import { type Container, Containers } from '../../containers/containers.js';
import type { Machine } from '../../containers/machine.js';
import type { NodeDisks } from '../../disks/disks.js';
import { createContainer } from '../../docker/containers.js';
import { type Cluster, type ClusterSpec, losesAddress } from '../../model/cluster.js';
import type { Load } from '../../model/load.js';
import { CLIENT_NODE, type Node } from '../../model/node.js';
import { voterCountOf } from '../../model/node-roles.js';
import type { HostCpu } from '../../observe/host-cpu.js';
import { clientConfigJson } from './node-arguments.js';
import { replaceContainer } from './replace-container.js';
import { startInTurn } from './start-in-turn.js';

interface ContainerClusterOptions {
  readonly nodes: readonly Node[];
  readonly spec: ClusterSpec;
  readonly containers: ReadonlyMap<string, Container>;
  /** Returns the name of the image for a release. The client can have another release than the nodes. */
  readonly imageOf: (release: string) => string;
  /** Where the client runs, if there is one: its machine, and the network that it joins. */
  readonly client: { readonly machine: Machine; readonly network: string } | undefined;
  /** The name of the image that has iptables, tc and strace. */
  readonly toolsImage: string;
  readonly disks?: NodeDisks | undefined;
  readonly label: string;
  /** Rejects when a host is lost. Undefined for a cluster on this machine. */
  readonly hostLoss?: Promise<never>;
  readonly whyHostLost?: () => string | undefined;
  readonly down: () => Promise<void>;
}

/** Runs a built-in database in containers that the caller has created, on one machine or on several. */
export async function containerCluster(options: ContainerClusterOptions): Promise<Cluster> {
  const { nodes, spec, disks, label, imageOf, hostLoss } = options;
  const containers = new Containers(options.containers);
  const controls = containerNodes(containers, {
    ...options,
    hogImage: imageOf(spec.release),
    losesNetwork: losesAddress(spec),
  });
  const logsOfReplaced = new Map<string, string>();
  const log = async (node: Node) => (logsOfReplaced.get(node.name) ?? '') + (await controls.log(node));
  const startVoters = () => startInTurn(nodes.slice(0, voterCountOf(spec.nodeSettings)), controls.start);
  const replace = async (node: Node, mode: Parameters<typeof replaceContainer>[2]) => {
    const { machine, id } = containers.of(node);
    const place = { engine: machine.engine, spec, nodes, volume: disks?.volumes.get(node.name) };
    containers.set(node, { machine, id: await replaceContainer(id, node, mode, place) });
  };
  const addClient = async (load: Load) => {
    assert(options.client, 'a cluster with a load needs a place for its client');
    const { machine, network } = options.client;
    const id = await createContainer(machine.engine, label, {
      Image: imageOf(load.settings.release ?? spec.release),
      // the configuration is passed in the environment, because copying a file into the container would take another request to the engine
      Env: [`CONFIG=${clientConfigJson(nodes, { ...spec, load })}`],
      Entrypoint: ['sh', '-c'],
      Cmd: [
        `printf %s "$CONFIG" >/config.json && exec dqlite-client load --config /config.json --out ${CLIENT_OUTPUT}`,
      ],
      ...(load.isSliced && WITH_INPUT),
      HostConfig: { NetworkMode: network, Init: true },
    });
    containers.set(CLIENT_NODE, { machine, id });
    return containerDriver(containers, CLIENT_NODE, hostLoss);
  };
  const benchmarkNode = nodes.find(({ name }) => name === spec.driver)!;

  await startVoters();
  const cluster: Cluster = {
    ...controls,
    cpuBudget: spec.nodeSettings?.cpus,
    whyHostLost: options.whyHostLost,
    ...(containers.machines.some(({ remote }) => remote) &&
      remoteReadings(containers, spec.load ? [...nodes, CLIENT_NODE] : nodes)),
    driver: spec.load ? await addClient(spec.load) : containerDriver(containers, benchmarkNode, hostLoss),
    ...(spec.load && {
      async withLoad(load) {
        await containers.call(CLIENT_NODE, 'DELETE', '?force=1&v=1');
        const driver = await addClient(load);
        for (const machine of containers.machines) machine.remote?.clock.forgetOldOffsets();
        return { ...cluster, driver };
      },
      async renew() {
        await Promise.all(nodes.map((node) => replace(node, 'reset')));
        await startVoters();
      },
    }),
    async restartWith(node, mode) {
      await containers.waitForExit(node);
      logsOfReplaced.set(node.name, await log(node));
      await replace(node, mode);
      await controls.start(node);
    },
    log,
    down: options.down,
  };
  return cluster;
}

/** The CPU time and the clocks of machines other than the collector's. */
function remoteReadings(containers: Containers, nodes: readonly Node[]): Pick<Cluster, 'hostCpu' | 'clocks'> {
  return {
    async hostCpu() {
      const remotes = containers.machines.flatMap(({ remote }) => remote ?? []);
      const byKernel = new Map(remotes.map((remote) => [remote.bootId, remote]));
      const readings = await Promise.all([...byKernel.values()].map((remote) => remote.hostCpu()));
      const sum = (key: keyof HostCpu) => readings.reduce((total, reading) => total + (reading[key] ?? 0), 0);
      return {
        usedNs: sum('usedNs'),
        totalNs: sum('totalNs'),
        stealNs: sum('stealNs'),
        ioWaitNs: sum('ioWaitNs'),
      };
    },
    clocks: () =>
      nodes.flatMap((node) => {
        const clock = containers.of(node).machine.remote?.clock;
        const latest = clock?.offsets.at(-1);
        return clock && latest
          ? { node: node.name, offsetNs: latest.offsetNs, errorNs: clock.errorNs() }
          : [];
      }),
  };
}
