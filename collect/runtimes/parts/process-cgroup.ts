import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requireSystemError } from '../../../src/common/environment-error.js';
import type { CpuQuota } from '../../model/cpu-budget.js';
import { type CgroupFolders, cgroupVersion } from '../../observe/cgroup.js';

const ROOT = '/sys/fs/cgroup';
const CONTROLLERS = cgroupVersion === 2 ? ['cpu', 'memory', 'io'] : ['cpu', 'cpuacct', 'memory', 'blkio'];

/** Cgroups are created in these folders. Version 1 has a folder for each controller, and version 2 has a single folder. */
const HIERARCHIES = cgroupVersion === 2 ? [ROOT] : CONTROLLERS.map((controller) => join(ROOT, controller));

/** Makes a cgroup for a node. To enter the cgroup, a process writes its id to each of the `procsFiles`. */
export function makeGroup(campaign: string, node: string): { folders: CgroupFolders; procsFiles: string[] } {
  const path = join(campaignGroupOf(campaign), node);
  for (const hierarchy of HIERARCHIES) {
    if (cgroupVersion === 2) {
      mkdirSync(join(hierarchy, campaignGroupOf(campaign)), { recursive: true });
      enableControllers(hierarchy);
      enableControllers(join(hierarchy, campaignGroupOf(campaign)));
    }
    mkdirSync(join(hierarchy, path), { recursive: true });
  }
  return {
    folders: (controller) => join(ROOT, cgroupVersion === 2 ? '' : controller, path),
    procsFiles: HIERARCHIES.map((hierarchy) => join(hierarchy, path, 'cgroup.procs')),
  };
}

export function setCpuBudget(folders: CgroupFolders, { quotaUs, periodUs }: CpuQuota): void {
  const write = (file: string, value: string | number) =>
    writeFileSync(join(folders('cpu'), file), String(value));
  if (cgroupVersion === 2) write('cpu.max', `${quotaUs} ${periodUs}`);
  else {
    write('cpu.cfs_period_us', periodUs);
    write('cpu.cfs_quota_us', quotaUs);
  }
}

/** Removes a node's cgroup, which must have no processes. */
export function removeGroup(campaign: string, node: string): void {
  for (const hierarchy of HIERARCHIES) removeEmpty(join(hierarchy, campaignGroupOf(campaign), node));
}

export function removeGroups(campaign: string): boolean {
  const folders = HIERARCHIES.map((root) => join(root, campaignGroupOf(campaign))).filter(existsSync);
  for (const folder of folders) {
    if (!existsSync(folder)) continue; // already removed, because cpu and cpuacct are often links to the same folder
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
      if (entry.isDirectory()) removeEmpty(join(folder, entry.name));
    }
    removeEmpty(folder);
  }
  return folders.length > 0;
}

export function whyNoGroups(campaign: string): string | undefined {
  try {
    const { folders } = makeGroup(campaign, 'probe');
    const limits = cgroupVersion === 2 ? ['cpu.max', 'memory.max'] : ['cpu.cfs_quota_us'];
    const missing = limits.find((file) => !existsSync(join(folders('cpu'), file)));
    return missing && `this kernel's control groups have no ${missing}`;
  } catch (error) {
    return `control groups cannot be created (${requireSystemError(error).message}): run as root, outside of a container`;
  } finally {
    removeGroups(campaign);
  }
}

const campaignGroupOf = (campaign: string) => `dqlite-reliability-${campaign}`;

/** Enables the controllers for the cgroups inside `folder`. Only cgroup v2 needs this. */
function enableControllers(folder: string): void {
  const file = join(folder, 'cgroup.subtree_control');
  const enabled = readFileSync(file, 'utf8').trim().split(' ');
  // skip controllers that are not available, because the kernel refuses to enable them
  const available = readFileSync(join(folder, 'cgroup.controllers'), 'utf8').trim().split(' ');
  const missing = CONTROLLERS.filter((name) => available.includes(name) && !enabled.includes(name));
  for (const controller of missing) writeFileSync(file, `+${controller}`);
}

/** Removes an empty cgroup. Retries every 10 ms, because a cgroup can still be busy just after its last process has ended. */
function removeEmpty(folder: string): void {
  for (let attempt = 1; existsSync(folder); attempt++) {
    try {
      rmdirSync(folder);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EBUSY' || attempt === 100) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}
