import { UserError, unknownName } from '../common/errors.js';
import { say } from '../common/say.js';
import { DEFAULT_RELEASE } from '../vocabulary/releases.js';
import { RUNTIMES, type RuntimeName } from '../vocabulary/runtimes.js';
import { WORKLOADS, type WorkloadName } from '../vocabulary/workloads.js';
import { baseImage } from './base-image.js';
import { chromium } from './chromium.js';
import { compose, dockerEngine } from './docker.js';
import { requireEngineForStacks, supportedEngine } from './engine-support.js';
import { thisHost } from './host.js';
import { jupyter, jupyterLab } from './jupyter.js';
import { pandas } from './pandas.js';
import {
  benchmarkSource,
  dqlite,
  emulator,
  latex,
  multiMachineTools,
  ssh,
  testHostTools,
} from './programs.js';
import { type Requirement, satisfy } from './satisfy.js';
import { addSwap, removeSwap } from './swap.js';

/** The values of `setup --for`. `test` is for `npm test -- --all`, and `long` for `npm test -- --long`. */
const PURPOSES: Record<string, (releases: readonly string[]) => Requirement[]> = {
  collect: forContainers,
  hosts: (releases) => [dockerEngine, ssh, ...releases.map(baseImage)],
  process: () => {
    if (thisHost().platform !== 'linux')
      throw new UserError('nodes can run as processes only on Linux: use Docker, with --runtime compose');
    return [dqlite, benchmarkSource];
  },
  jupyter: () => [jupyter],
  lab: () => [jupyterLab],
  chromium: () => [chromium],
  pandas: () => [pandas],
  latex: () => [latex],
  machines: (releases) => [...forContainers(releases), testHostTools],
  test: (releases) => [
    ...forContainers(releases),
    testHostTools,
    dqlite,
    benchmarkSource,
    jupyter,
    jupyterLab,
    chromium,
    pandas,
    latex,
  ],
  long: (releases) => [...PURPOSES['test']!(releases), multiMachineTools, emulator],
};

function forContainers(releases: readonly string[]): Requirement[] {
  return [dockerEngine, supportedEngine, compose, ...releases.map(baseImage)];
}

export async function setUp(purpose: string, releases: readonly string[] = [DEFAULT_RELEASE]) {
  if (!Object.hasOwn(PURPOSES, purpose)) throw unknownName('purpose', purpose, Object.keys(PURPOSES));
  return satisfy(PURPOSES[purpose]!(releases), thisHost(), say);
}

export async function setUpCampaign(needs: {
  runtime: RuntimeName;
  releases: readonly string[];
  workloads: ReadonlySet<WorkloadName>;
  hasStacks?: boolean;
}): Promise<void> {
  const { purpose } = RUNTIMES[needs.runtime];
  if (!purpose) return;
  if (needs.hasStacks) await requireEngineForStacks(thisHost());
  const needsBuild = [...needs.workloads].some((name) => WORKLOADS[name].needsBuild);
  const all = PURPOSES[purpose]!(needs.releases);
  const requirements = all.filter((one) => needsBuild || one !== benchmarkSource);
  await satisfy(requirements, thisHost(), say);
}

/** Makes a swap file if the machine has no swap, and returns whether it did. With null, removes the file. */
export async function setUpSwap(megabytes: number | null): Promise<boolean> {
  if (megabytes !== null) return addSwap(thisHost(), megabytes, say);
  await removeSwap(thisHost(), say);
  return false;
}
