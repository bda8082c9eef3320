import { setTimeout as sleep } from 'node:timers/promises';
import { UserError } from '../../../src/common/errors.js';
import { lockCampaign } from '../../containers/campaign-lock.js';
import type { Engine } from '../../docker/api.js';
import { CAMPAIGN_LABEL, labelFilter, listContainers, removeLabelled } from '../../docker/containers.js';
import { isGone, OWNER_LABEL } from './labels.js';
import { listScratches, removeScratch } from './scratch.js';

interface Labelled {
  Name: string;
  Labels: Record<string, string>;
}

/** Removes the containers, networks, volumes and scratch folders of a campaign, and returns their names. */
export async function removeCopy(engine: Engine, campaign: string, label: string): Promise<string[]> {
  // Compose outlives a killed campaign for a moment, and may add a container to a network that is about to be removed
  const removed = await removeLabelled(engine, label).catch(async (error: { status?: number }) => {
    if (error.status !== 403) throw error;
    await sleep(1000);
    return removeLabelled(engine, label);
  });
  const volumes = (await listVolumes(engine, label)).map(({ Name }) => Name);
  for (const name of volumes) await engine.call('DELETE', `/volumes/${name}?force=1`);
  const scratches = listScratches().filter((scratch) => scratch.campaign === campaign);
  for (const scratch of scratches) await removeScratch(engine, label, scratch);
  return [...removed, ...volumes, ...scratches.map(({ folder }) => folder)];
}

/** Removes the copies of all campaigns whose process has ended, and returns the names of their parts. Tests narrow `names` to their own. */
export async function removeAbandonedCopies(engine: Engine, names = /^[\w.-]+$/): Promise<string[]> {
  const labelled = await listLabelled(engine, OWNER_LABEL);
  const parts = [
    ...labelled.map(({ Labels }) => ({
      campaign: Labels[CAMPAIGN_LABEL] ?? '',
      owner: Labels[OWNER_LABEL]!,
    })),
    ...listScratches(),
  ];
  const removed: string[] = [];
  for (const campaign of new Set(parts.map((part) => part.campaign))) {
    if (!names.test(campaign)) continue;
    if (!parts.every((part) => part.campaign !== campaign || isGone(part.owner))) continue;
    // a campaign of this name may have started again. It holds the lock, and removes its own leftovers
    const unlock = tryLock(campaign);
    if (!unlock) continue;
    try {
      removed.push(...(await removeCopy(engine, campaign, `${CAMPAIGN_LABEL}=${campaign}`)));
    } finally {
      unlock();
    }
  }
  return removed;
}

/** Returns the names under which the jobs of a campaign have left containers, networks or volumes. */
export async function jobsOf(engine: Engine, campaign: string): Promise<string[]> {
  const names = (await listLabelled(engine, CAMPAIGN_LABEL)).map(
    ({ Labels }) => Labels?.[CAMPAIGN_LABEL] ?? '',
  );
  return [...new Set(names)].filter((name) => name.startsWith(`${campaign}_job`));
}

async function listLabelled(engine: Engine, label: string) {
  return [
    ...(await listContainers(engine, label)),
    ...(await engine.call<Labelled[]>('GET', `/networks?filters=${labelFilter(label)}`)),
    ...(await listVolumes(engine, label)),
  ];
}

function tryLock(campaign: string): (() => void) | undefined {
  try {
    return lockCampaign(campaign);
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

async function listVolumes(engine: Engine, label: string): Promise<Labelled[]> {
  const path = `/volumes?filters=${labelFilter(label)}`;
  return (await engine.call<{ Volumes: Labelled[] | null }>('GET', path)).Volumes ?? [];
}
