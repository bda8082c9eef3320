import { rethrowBugs } from '../../src/common/environment-error.js';
import { StartError } from '../capture/logs.js';
import { containerDriver, WITH_INPUT } from '../containers/container-driver.js';
import { thisMachine } from '../containers/this-machine.js';
import type { Engine } from '../docker/api.js';
import { containerLog, createContainer, listContainers } from '../docker/containers.js';
import type { Cluster, ClusterSpec } from '../model/cluster.js';
import { cpuQuotaOf } from '../model/cpu-budget.js';
import type { DiskSpec } from '../model/disks.js';
import { stackLoadConfig } from '../model/load.js';
import { CLIENT_NODE } from '../model/node.js';
import type { ReadKeys, TryResults } from '../model/stack.js';
import { logsOfCopy, startCopy } from './compose/copy.js';
import type { DiskPlan } from './compose/disk-plan.js';
import type { StackCompose } from './compose/read.js';
import { removeCopy } from './compose/remove.js';
import { requireData } from './data-folder.js';
import { type Driver, loadContainer } from './driver.js';
import { stackNodes } from './nodes.js';
import { awaitHealth } from './own-load/health.js';
import { ownLoadProcess } from './own-load/process.js';
import { TRIAL_ORDER, tryOwnLoad } from './own-load/trial.js';
import { verifierOf } from './own-load/verify.js';
import { planPower } from './power.js';
import { startWatcher } from './watcher.js';

/** A stack whose images are built, and the place where its copies run. */
export interface PreparedStack {
  readonly compose: StackCompose;
  readonly driver: Driver;
  readonly engine: Engine;
  readonly campaign: string;
  readonly label: string;
  /** The image with Node and the network tools. */
  readonly image: string;
  /** Whether the stack's own load ended without a signal in its trial. */
  readonly loadEndsByItself?: boolean;
  readonly readKeys?: ReadKeys | undefined;
  /** Set if the campaign has a power cut. */
  readonly diskPlan?: DiskPlan | undefined;
}

type StartSpec = DiskSpec & Pick<ClusterSpec, 'load' | 'nodeSettings' | 'signal'>;

export type ReadyCopy = Awaited<ReturnType<typeof startReadyCopy>>;

/** Whether a run needs its copy to be started as that of the trial was. */
export const fitsTrial = ({ load, nodeSettings, volumeMB, cutsPower }: StartSpec): boolean =>
  !volumeMB &&
  !cutsPower &&
  !nodeSettings?.cpus &&
  !nodeSettings?.tcp_retries2 &&
  !load?.settings.tcp_retries2 &&
  !load?.isSliced;

/**
 * Starts a copy of a stack, and waits until it is ready and its driver works.
 * @param tried the copy of the trial, to be used in place of a new one
 * @throws StartError with the logs
 */
export const stackCluster = (stack: PreparedStack, spec: ClusterSpec, tried?: ReadyCopy): Promise<Cluster> =>
  removeIfItFails(stack, spec, async () => {
    const { compose, driver, engine, label, image } = stack;
    const { copy, watcher, place } = tried ?? (await startReadyCopy(stack, spec));
    const machine = await thisMachine(engine, { helper: image, tools: image }, label);
    const losesAddress = spec.nodeSettings?.address === 'goes';
    const parts = { compose, copy, watcher, machine, image, label, losesAddress };
    const { nodes, containers, close } = await stackNodes(parts);
    const { nodes: names, load: ownLoad } = compose.stack.description;
    const id =
      copy.loadId ??
      (await createContainer(engine, label, {
        ...loadContainer(driver, place, stackLoadConfig(spec.load!, names)),
        ...(spec.load?.isSliced && WITH_INPUT),
      }));
    containers.set(CLIENT_NODE, { machine, id });
    // without its watcher, a run would record that there is no leader
    const watcherLoss = containers.exitOf({ name: 'watcher' }).then((code): never => {
      throw new Error(`the process that asks for the leader ended with exit code ${code}: see watcher.log`);
    });
    const endsByItself = stack.loadEndsByItself ?? false;
    return {
      ...nodes,
      cpuBudget: spec.nodeSettings?.cpus,
      driver: ownLoad
        ? ownLoadProcess(containers, {
            compose,
            durationS: spec.durationS,
            endsByItself,
            verify: verifierOf(compose, watcher, stack.readKeys),
            breakdown: watcherLoss,
          })
        : containerDriver(containers, CLIENT_NODE, watcherLoss),
      // the log of the load is kept as that of the client
      otherLogs: async () =>
        new Map([...(await logsOf(stack))].filter(([name]) => name !== ownLoad?.service)),
      async down() {
        await close();
        await remove(stack);
      },
    };
  });

export interface TrialOptions {
  readonly signal: AbortSignal | undefined;
  readonly tryResults?: TryResults | undefined;
  readonly cutsPower?: boolean | undefined;
  readonly hasVolumes?: boolean | undefined;
}

/**
 * Starts a copy of a stack, and tries its driver or its own load.
 * @returns the version that it tells, whether its own load ended by itself, and the copy, which the caller must use or remove. An own load
 *   has used its copy up
 * @throws StartError with the logs
 */
export async function tryStack(
  stack: PreparedStack,
  { signal, tryResults, cutsPower, hasVolumes }: TrialOptions,
) {
  const { compose, engine } = stack;
  const found = await removeIfItFails(stack, { signal }, async () => {
    const ready = await startReadyCopy(stack, { signal });
    const { copy, watcher } = ready;
    const version = await watcher.version();
    const loadEndsByItself =
      copy.loadId !== undefined &&
      (await tryOwnLoad(compose, copy, {
        engine,
        signal,
        tryResults,
        verify: verifierOf(compose, watcher, stack.readKeys),
      }));
    const { nodes, data } = compose.stack.description;
    const nodeIds = nodes.flatMap((node) => copy.services.get(node)?.id ?? []);
    if (hasVolumes && data) await requireData(engine, nodeIds, data);
    const diskPlan = cutsPower ? await planPower(compose, copy, engine) : undefined;
    return { version, loadEndsByItself, diskPlan, copy: copy.loadId === undefined ? ready : undefined };
  });
  if (!found.copy) await remove(stack);
  return found;
}

async function startReadyCopy(stack: PreparedStack, spec: StartSpec) {
  const { load, nodeSettings, volumeMB, cutsPower, delaysFlushes, flushMs, signal } = spec;
  const { compose, driver, engine, campaign, label, image } = stack;
  const { nodes, data } = compose.stack.description;
  const sysctls = (retries: number | undefined) =>
    retries === undefined ? undefined : { 'net.ipv4.tcp_retries2': String(retries) };
  const copy = await startCopy(compose, {
    engine,
    campaign,
    label,
    signal,
    holderImage: image,
    order: load ?? TRIAL_ORDER,
    isQuiet: load?.isSliced,
    nodeDisks: volumeMB && data ? { target: data, volumeMB, delaysFlushes, flushMs } : undefined,
    diskPlan: cutsPower ? stack.diskPlan : undefined,
    nodeQuota: cpuQuotaOf(nodeSettings),
    nodeSysctls: sysctls(nodeSettings?.tcp_retries2),
    clientSysctls: sysctls(load?.settings.tcp_retries2),
  });
  const { variables, secrets } = compose;
  const place = { image, holderId: copy.clientHolderId, folder: copy.folder, variables, secrets };
  const addresses = Object.fromEntries(nodes.map((node) => [node, copy.services.get(node)!.addresses]));
  const watcher = await startWatcher(driver, { ...place, engine, label, addresses, signal });
  if (copy.loadId) await awaitHealth(compose, copy, engine, signal);
  return { copy, watcher, place };
}

async function removeIfItFails<T>(
  stack: PreparedStack,
  spec: StartSpec,
  start: () => Promise<T>,
): Promise<T> {
  try {
    return await start();
  } catch (error) {
    try {
      spec.signal?.throwIfAborted();
      // if the engine is gone, the logs cannot be read, and that error is thrown instead
      throw new StartError(stack.compose.redact(rethrowBugs(error).message), await logsOf(stack));
    } finally {
      await remove(stack);
    }
  }
}

async function logsOf({ engine, label, compose }: PreparedStack): Promise<Map<string, string>> {
  const logs = await logsOfCopy(engine, label, compose);
  const containers = await listContainers(engine, label);
  const watcher = containers.find(({ Labels }) => Labels['dqlite-reliability.node'] === 'watcher');
  if (watcher) logs.set('watcher', compose.redact(await containerLog(engine, watcher.Id)));
  return logs;
}

async function remove({ engine, campaign, label }: PreparedStack): Promise<void> {
  await removeCopy(engine, campaign, label);
}
