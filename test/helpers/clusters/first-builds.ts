import { localEngine } from '../../../collect/docker/api.js';
import { buildImage } from '../../../collect/image/build.js';
import { hostRelease, processRuntime } from '../../../collect/runtimes/process.js';
import { say } from '../../../src/common/say.js';
import { DEFAULT_RELEASE } from '../../../src/vocabulary/releases.js';
import { WORKLOADS, type WorkloadName } from '../../../src/vocabulary/workloads.js';

// A first build takes minutes. Tests call these functions before they start a clock, so that no wait or time limit includes the build.

/** Builds the images of the default release, unless they are up to date. */
export async function buildImages(): Promise<void> {
  const programs = new Set(Object.values(WORKLOADS).map(({ program }) => program));
  for (const target of [...programs, 'network-tools', 'driver'] as const)
    await buildImage(localEngine(), target, DEFAULT_RELEASE, say);
}

/** Builds the programs that nodes run as processes, unless they are up to date. */
export async function buildPrograms(): Promise<void> {
  const workloads = new Set(Object.keys(WORKLOADS) as WorkloadName[]);
  await processRuntime(`test-build-${process.pid}`, say).prepare(hostRelease(), workloads);
}

/** Builds the images of the other databases, one after another, so that each finds the steps that they share in the cache. */
export async function buildDatabaseImages(): Promise<void> {
  for (const database of ['cowsql', 'etcd', 'postgres-sync', 'postgres'])
    await buildImage(localEngine(), 'client', database, say);
}
