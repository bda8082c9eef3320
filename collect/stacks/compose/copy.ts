import { randomBytes } from 'node:crypto';
import { UserError } from '../../../src/common/errors.js';
import type { NodeDisks } from '../../disks/disks.js';
import { makeDockerDisks } from '../../disks/docker-disks.js';
import type { Engine } from '../../docker/api.js';
import { containerLog, listContainers } from '../../docker/containers.js';
import type { CpuQuota } from '../../model/cpu-budget.js';
import type { DiskSpec, Disks } from '../../model/disks.js';
import { secretVariables } from './build.js';
import { withCpuBudget } from './cpu-budget.js';
import type { DiskPlan } from './disk-plan.js';
import { passesHealthCheck, servicesToStartFirst, withoutHealthWaits } from './health-wait.js';
import { networkName, startClientHolder } from './holder.js';
import { type Disk, isolate, mountAt } from './isolate.js';
import { HOLDER_LABEL, labelsOf, SERVICE_LABEL } from './labels.js';
import { type LoadOrder, withOrder } from './load-service.js';
import { planMounts } from './mounts.js';
import { createNetwork } from './networks.js';
import { withQuietHealthChecks } from './quiet.js';
import { requireIsolation, type StackCompose } from './read.js';
import { lastLines, runCompose } from './run-compose.js';
import { copyMounts, fillVolume, makeScratch } from './scratch.js';

export interface CopyOptions {
  readonly engine: Engine;
  readonly campaign: string;
  /** `dqlite-reliability.campaign=NAME` */
  readonly label: string;
  /** An image of Debian: the copy needs its Perl, bash and tar. */
  readonly holderImage: string;
  /** Gives each node a disk, in place of its data folder at `target`. */
  readonly nodeDisks?: (DiskSpec & { readonly target: string }) | undefined;
  /** Set for a power cut. */
  readonly diskPlan?: DiskPlan | undefined;
  /** The CPU budget of each node. Default: the nodes keep the limits of the Compose file. */
  readonly nodeQuota?: CpuQuota | undefined;
  readonly nodeSysctls?: Record<string, string>;
  readonly clientSysctls?: Record<string, string>;
  /** What to ask of the stack's own load, if it has one. */
  readonly order?: LoadOrder;
  /** Whether health checks must take as little CPU time as possible. Default: false, so they are as the file says. */
  readonly isQuiet?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface CopiedService {
  readonly id: string;
  /** The container that has the network namespace of a node. */
  readonly holderId?: string;
  /** One for each of its networks. None if it has ended, or if it uses the network of another service. */
  readonly addresses: string[];
}

/** A running copy of a stack. */
export interface Copy {
  /** The containers of the user's services, also those that have ended. Further replicas are called `NAME-2`, `NAME-3` and so on. */
  readonly services: Map<string, CopiedService>;
  /** The container of the stack's own load. It is not started, and not among the services. */
  readonly loadId?: string;
  /** A container on all networks of the copy, whose network namespace the client joins. */
  readonly clientHolderId: string;
  readonly nodeDisks?: NodeDisks | undefined;
  /** The volumes of `diskPlan`, with their names in Docker. */
  readonly loopDisks?: { readonly disks: Disks; readonly names: readonly string[] } | undefined;
  /** A private folder that is removed with the copy. */
  readonly folder: string;
}

interface Container {
  Id: string;
  State: string;
  Status: string;
  Labels: Record<string, string>;
  NetworkSettings: { Networks: Record<string, { IPAddress: string }> };
}

/** Starts an isolated copy of a stack, after `prepareImages`. If it fails, the containers stay for `logsOfCopy`, until `removeCopy`. */
export async function startCopy(compose: StackCompose, options: CopyOptions): Promise<Copy> {
  const { engine, campaign, label, holderImage: image, signal } = options;
  const { nodeQuota, nodeSysctls = {}, clientSysctls = {} } = options;
  const { config, stack, imageIds } = compose;
  if (imageIds.size === 0) throw new Error('prepareImages must come before startCopy');
  // the files may have changed since they were read, as when the user has started the stack
  const plan = planMounts(config, stack.description);
  requireIsolation(stack, plan.refusals);

  // the name is short, because a container's name must fit into the 63 characters of a DNS label
  const project = `dqlite-reliability-${randomBytes(4).toString('hex')}`;
  const labels = labelsOf(label);
  const place = { engine, image, label, labels };
  const folder = makeScratch(campaign, image);
  const copyOf = await copyMounts(place, plan, folder);
  const { nodes, readyWithinS, load } = stack.description;
  const { target = '' } = options.nodeDisks ?? {};
  const nodeDisks =
    options.nodeDisks && (await makeDockerDisks(place, `${project}-`, nodes, options.nodeDisks));
  const disks = new Map<string, Disk>();
  for (const [node, { source: volume }] of nodeDisks?.volumes ?? []) {
    disks.set(node, { volume, target });
    const { type, source } = mountAt(config, node, { volume, target }) ?? {};
    if (type === 'bind' && source) await fillVolume(place, volume, copyOf(source));
  }
  for (const [name, network] of Object.entries(config.networks))
    await createNetwork(engine, networkName(project, name), network, labels);
  const clientHolderId = await startClientHolder(engine, config, {
    ...place,
    project,
    sysctls: clientSysctls,
  });
  const client = await engine.call<Container>('GET', `/containers/${clientHolderId}/json`);
  signal?.throwIfAborted();

  const { diskPlan } = options;
  const nameOf = (volume: string) => `${project}_${volume}`;
  const planned = [...(diskPlan?.volumes.keys() ?? [])];
  const loopDisks = diskPlan && {
    names: planned.map(nameOf),
    disks: (await makeDockerDisks(place, nameOf(''), planned)).power,
  };
  const file = isolate(diskPlan?.config ?? config, {
    ...{
      project,
      folder: compose.folder,
      nodes: [...nodes, ...(diskPlan?.held ?? [])],
      labels,
      imageIds,
      holderImage: image,
      disks,
      nodeSysctls,
      copyOf,
    },
    nameServerIn: (network) => client.NetworkSettings.Networks[networkName(project, network)]!.IPAddress,
  });
  for (const [volume, replaced] of diskPlan?.volumes ?? []) {
    file.volumes[volume] = { external: true, name: nameOf(volume) };
    if (replaced) await fillVolume(place, nameOf(volume), copyOf(replaced));
  }
  if (load) file.services[load.service] = withOrder(file.services[load.service]!, options.order!);
  const first = options.isQuiet ? servicesToStartFirst(file.services) : [];
  if (first.length > 0) Object.assign(file.services, withoutHealthWaits(file.services, first));
  else if (options.isQuiet) Object.assign(file.services, withQuietHealthChecks(file.services));
  if (engine.cpus)
    for (const service of Object.values(file.services)) Object.assign(service, { cpuset: engine.cpus });
  for (const [name, service] of Object.entries(file.services))
    if (nodeQuota && nodes.includes(name)) file.services[name] = withCpuBudget(service, nodeQuota);
  const run = { cwd: folder, file, env: secretVariables(compose), timeoutMs: readyWithinS * 1000, signal };
  const up = (...args: string[]) => runCompose(['-p', project, 'up', '--no-build', ...args], run);
  const others = load ? Object.keys(file.services).filter((name) => name !== load.service) : [];
  const ofFirst = first.length > 0 ? await up('-d', ...first) : undefined;
  if (ofFirst?.failed === false) await awaitHealthOf(first, readyWithinS, options);
  const started = ofFirst?.failed
    ? ofFirst
    : await up('-d', ...(ofFirst ? ['--no-recreate'] : []), ...others);
  const { failed, timedOut, all } =
    load && !started.failed ? await up('--no-start', '--no-deps', load.service) : started;
  const containers = await listContainers<Container>(engine, label);
  if (failed) {
    const cause = timedOut
      ? `it was still waiting after ${readyWithinS} s. If it needs longer, raise \`readyWithinS\``
      : compose.redact(lastLines(all, 5));
    const states = servicesIn(containers).map(([name, { Status }]) => `  ${name}: ${Status}`);
    throw new UserError([`the stack could not be started: ${cause}`, ...states].join('\n'));
  }
  const services = servicesIn(containers).map(([name, container]): [string, CopiedService] => {
    const holder = containers.find(({ Labels }) => Labels[HOLDER_LABEL] === name);
    const networks = Object.entries((holder ?? container).NetworkSettings.Networks).sort(byName);
    const addresses = networks.map(([, { IPAddress }]) => IPAddress).filter(Boolean);
    return [name, { id: container.Id, ...(holder && { holderId: holder.Id }), addresses }];
  });
  const loadId = services.find(([name]) => name === load?.service)?.[1].id;
  const running = services.filter(([, { id }]) => id !== loadId);
  return {
    services: new Map(running),
    ...(loadId && { loadId }),
    clientHolderId,
    folder,
    nodeDisks,
    loopDisks,
  };
}

async function awaitHealthOf(
  services: readonly string[],
  withinS: number,
  { engine, label, signal }: CopyOptions,
): Promise<void> {
  for (const [name, { Id, Labels }] of servicesIn(await listContainers<Container>(engine, label))) {
    if (!services.includes(Labels[SERVICE_LABEL] ?? '')) continue;
    if (!(await passesHealthCheck(engine, Id, { forMs: 1000 * withinS, signal })))
      throw new UserError(
        `the stack could not be started: ${name} was not healthy after ${withinS} s. If it needs longer, raise \`readyWithinS\``,
      );
  }
}

/** Returns the log of each service, without secrets. */
export async function logsOfCopy(
  engine: Engine,
  label: string,
  compose: StackCompose,
): Promise<Map<string, string>> {
  const services = servicesIn(await listContainers<Container>(engine, label));
  const logs = services.map(
    async ([name, { Id }]) => [name, compose.redact(await containerLog(engine, Id))] as const,
  );
  return new Map(await Promise.all(logs));
}

const byName = ([a]: [string, unknown], [b]: [string, unknown]) => a.localeCompare(b, 'en');

function servicesIn(containers: readonly Container[]): [string, Container][] {
  const named = containers.flatMap((container): [string, Container][] => {
    const { [SERVICE_LABEL]: name, 'com.docker.compose.container-number': number = '1' } = container.Labels;
    return name ? [[number === '1' ? name : `${name}-${number}`, container]] : [];
  });
  return named.sort(byName);
}
