import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import type { RemoteMachine } from '../../containers/remote-machine.js';
import { thisMachine } from '../../containers/this-machine.js';
import type { NodeDisks } from '../../disks/disks.js';
import { makeDockerDisks } from '../../disks/docker-disks.js';
import type { Engine } from '../../docker/api.js';
import { findCompose } from '../../docker/compose-command.js';
import { CAMPAIGN_LABEL, listContainers } from '../../docker/containers.js';
import { whyNoRoute } from '../../docker/route.js';
import { freeSubnets, NO_FREE_SUBNET_ADVICE } from '../../docker/subnet.js';
import type { Cluster, ClusterSpec } from '../../model/cluster.js';
import { nodeNames } from '../../model/node-roles.js';
import { removeCopy } from '../../stacks/compose/remove.js';
import { CLIENT_HOLDER, type ComposeOptions, composeFile, holdersOf, nodesIn } from './compose-file.js';
import { containerCluster } from './container-cluster.js';

interface ComposePlace {
  readonly engine: Engine;
  readonly campaign: string;
  readonly label: string;
  /** The address range of the nodes. */
  readonly network: string | undefined;
  /** Set if the engine runs in a virtual machine. */
  readonly vm: RemoteMachine | undefined;
  readonly toolsImage: string;
  imageOf(release: string): string;
}

/** Starts a built-in database in containers of the local engine. */
export async function composeCluster(
  spec: ClusterSpec,
  { engine, campaign, label, network, vm, toolsImage, imageOf }: ComposePlace,
): Promise<Cluster> {
  const down = async () => void (await removeCopy(engine, campaign, label));
  const names = nodeNames(spec.nodeSettings);
  const place = { engine, image: toolsImage, labels: { [CAMPAIGN_LABEL]: campaign } };
  const hasDisks = Boolean(spec.cutsPower || spec.volumeMB);
  const prefix = `dqlite-reliability-${campaign}-`;
  let disks: NodeDisks | undefined;
  const reset = async () => {
    await down();
    if (hasDisks) disks = await makeDockerDisks(place, prefix, names, spec);
  };
  if (hasDisks) await reset();
  const volumes = new Map(hasDisks ? names.map((name) => [name, `${prefix}${name}`]) : []);
  const image = imageOf(spec.release);
  const options = { spec, image, campaign, volumes, cpus: engine.cpus };
  const { nodes, failure } = await createContainers(options, reset, { network, vm });
  if (failure) {
    await down();
    throw new UserError(`the cluster could not be created: ${failure}`);
  }
  const containerList = await listContainers(engine, label);
  const machine = vm
    ? await vm.forCluster(label, toolsImage)
    : await thisMachine(engine, { helper: image, tools: toolsImage }, label);
  const containers = new Map(
    containerList.map(({ Id: id, Labels }) => [Labels['dqlite-reliability.node'] ?? '', { machine, id }]),
  );
  return containerCluster({
    nodes,
    spec,
    containers,
    imageOf,
    toolsImage,
    disks,
    label,
    down,
    whyHostLost: () => (vm?.hasEnded ? 'the connection to Docker’s virtual machine was lost' : undefined),
    client: { machine, network: `container:${containers.get(CLIENT_HOLDER)?.id}` },
  });
}

/** Creates the containers and their network. If Docker has given the addresses to another network, tries the next free ones. */
async function createContainers(
  options: Omit<ComposeOptions, 'nodes' | 'subnet'>,
  cleanUp: () => Promise<unknown>,
  { network, vm }: Pick<ComposePlace, 'network' | 'vm'>,
) {
  const { spec, campaign } = options;
  const { command } = await findCompose();
  const subnets = freeSubnets(network, await vm?.agent.read((read) => read('/proc/net/route')));
  for (;;) {
    const subnet = subnets.shift()!;
    const nodes = nodesIn(subnet, spec, vm?.agent.dial);
    const input = JSON.stringify(composeFile({ ...options, nodes, subnet }));
    const up = (...extraArgs: string[]) => {
      const project = `dqlite-reliability-${campaign}`;
      const args = [...command.slice(1), '-p', project, '-f', '-', 'up', '--no-build', ...extraArgs];
      return execa(command[0]!, args, { input, reject: false, all: true });
    };
    const holders = holdersOf(nodes, spec);
    // holders are idle containers whose networks the nodes and the client join. Compose 1 allows that only if the holders already run
    const holdersResult = holders.length > 0 ? await up('-d', ...holders) : undefined;
    const result = holdersResult?.failed ? holdersResult : await up('--no-start');
    if (!result.failed) return { nodes, failure: vm ? undefined : await whyNoRoute(subnet) };
    await cleanUp();
    const hasOverlap = /overlap/i.test(result.all);
    if (hasOverlap && subnets.length > 0) continue;
    return { nodes, failure: `${lastLines(result.all)}${hasOverlap ? `: ${NO_FREE_SUBNET_ADVICE}` : ''}` };
  }
}

export function lastLines(text: string): string {
  return text.trim().split('\n').slice(-3).join('; ');
}
