import { combinationsOf } from '../../src/common/combinations.js';
import { UserError } from '../../src/common/errors.js';
import { groupBy } from '../../src/common/group.js';
import { createRandom, shuffled } from '../../src/common/random.js';
import { firstRepeated } from '../../src/common/repeated.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { isTargetName } from '../../src/vocabulary/targets.js';
import { formatNodeCount } from '../../src/vocabulary/voters.js';
import { OWN_WORKLOAD } from '../../src/vocabulary/workloads.js';
import type { ClientSettings } from '../model/client-settings.js';
import { nodeVariantsOf, withAllVoting } from '../model/node-settings.js';
import {
  type EarlierRun,
  isComparable,
  type NamedConfiguration,
  ownFaultOf,
  type PlannedRun,
} from '../model/planned-run.js';
import type { StackDescription } from '../model/stack.js';
import { type System, systemOf } from '../model/system.js';
import type { Scenario } from '../reading/scenario.js';
import { calibrationsOf } from './calibrations.js';
import { clusterUseOf } from './cluster-use.js';
import { describeDisks, withSameDisks } from './disks.js';
import { describeFaults, isLeaderLoss, planFaults } from './plan-faults.js';
import { checkRunCount } from './run-count.js';
import { lengthOf } from './run-length.js';

interface CampaignOptions {
  scenarios: readonly Scenario[];
  releases: readonly string[];
  /** The user's stacks among `releases`. */
  stacks?: readonly StackDescription[];
  /** Whether the target `leader` means the first node in a stack that has no leader. Default: false, so `obstaclesOf` refuses such a run. */
  hitFirstNode?: boolean;
  /** Whether the scenarios are those of all faults. Each run then keeps its own disks. Default: false. */
  everyFault?: boolean;
  trials: number;
  /** Earlier runs of the same campaign. New runs continue the numbering of trials, blocks and positions. */
  after?: readonly EarlierRun[];
  durationS: number;
  /** Overrides the number of workers in scenarios with a fault. */
  faultWorkers?: number;
  seed: number;
}

/**
 * Plans `trials` blocks. A block begins with calibrations: runs that measure the highest throughput, to which rates such as 50% refer.
 * All configurations follow, shuffled with the seed. A run without a fault lasts as long as the longest run that is compared with it.
 */
export function planCampaign(options: CampaignOptions): PlannedRun[] {
  const { scenarios, releases, trials, after = [], seed } = options;
  checkRunCount(scenarios, trials * releases.length, options.faultWorkers);
  const planned = releases.flatMap((release) =>
    scenarios.flatMap((scenario) => configurationsOf(scenario, release, options)),
  );
  const configurations = options.everyFault ? planned : withSameDisks(planned);
  for (const withoutFault of configurations.filter(({ faults }) => faults.length === 0)) {
    const comparable = configurations.filter((one) => isComparable(one, withoutFault) && !hasNoBaseline(one));
    withoutFault.durationS = Math.max(...comparable.map((one) => one.nodeReturn?.atS ?? one.durationS));
  }
  const clash = firstRepeated(configurations.map(({ name }) => name));
  if (clash)
    throw new UserError(`${clash} would be planned twice: name each scenario, release and value only once`);
  const blockRuns = configurations.flatMap((one) => Array.from({ length: one.perBlock }, () => one));
  const lastTrials = new Map<string, number>();
  for (const { run_id, trial } of after) {
    const name = run_id.replace(/-t\d+$/, '');
    lastTrials.set(name, Math.max(trial, lastTrials.get(name) ?? 0));
  }
  const lastBlock = Math.max(0, ...after.map(({ block }) => block));
  const random = createRandom(seed);
  const runs: PlannedRun[] = [];
  for (let round = 1; round <= trials; round++) {
    const isInBlock = ({ maxBlocks = trials }: NamedConfiguration) => round <= maxBlocks;
    const order = rotateToNewNodes(groupLoadCurves(shuffled(blockRuns.filter(isInBlock), random), blockRuns));
    const calibrations = calibrationsOf(configurations.filter(isInBlock));
    for (const { name, perBlock: _, maxBlocks: __, ...configuration } of [...calibrations, ...order]) {
      const trial = (lastTrials.get(name) ?? 0) + 1;
      lastTrials.set(name, trial);
      const numbering = { trial, block: lastBlock + round, position: after.length + runs.length + 1 };
      runs.push({ ...configuration, run_id: `${name}-t${trial}`, ...numbering });
    }
  }
  return runs;
}

/**
 * A leader loss under a closed loop cannot be compared with a baseline. Few requests are served until there is a new leader, and many
 * afterwards, so the mean throughput depends on the length of the run.
 */
function hasNoBaseline({ client, faults }: NamedConfiguration): boolean {
  return faults.some(isLeaderLoss) && client?.arrivals !== 'open';
}

/**
 * Undoes the shuffle for the runs of a fault-free scenario, which together form one curve over several loads:
 * - They are put next to each other, because a change in the host's speed between them would distort the curve.
 * - They keep the order of the scenario's YAML file. A node is faster for a while after a light load, so a random order would add noise.
 */
function groupLoadCurves(block: readonly NamedConfiguration[], plannedOrder: readonly NamedConfiguration[]) {
  const curves = groupBy(block, ({ scenario, release, faults, perBlock }) =>
    faults.length === 0 && perBlock === 1 ? `${scenario} ${release}` : Symbol('a group of its own'),
  );
  return [...curves.values()].flatMap((curve) =>
    curve.toSorted((a, b) => plannedOrder.indexOf(a) - plannedOrder.indexOf(b)),
  );
}

/**
 * The first run of a block always gets new nodes. This rotates a block so that it begins with a run that needs new nodes anyway, which
 * avoids one start of a cluster. It does not help if the block has calibrations, because those run first.
 */
function rotateToNewNodes(block: readonly NamedConfiguration[]): NamedConfiguration[] {
  const index = block.findIndex((one) => clusterUseOf(one) === 'renewed');
  const first = Math.max(index, 0);
  return [...block.slice(first), ...block.slice(0, first)];
}

function configurationsOf(scenario: Scenario, release: string, options: CampaignOptions) {
  const { workload, driver: driverRole, consistency, per_block: perBlock, max_blocks: maxBlocks } = scenario;
  const { combination } = scenario;
  const stack = options.stacks?.find(({ database }) => database === release);
  const ownFault = ownFaultOf({ stack, scenario: scenario.name });
  if (stack?.cluster && !ownFault) return [];
  const watchesReturn = scenario.watch_return && ownFault?.hasLift !== false;
  const system = systemOf({ release, stack });
  const { nodes, can } = system;
  // only the go-dqlite of sid has this setting. The user's own builds lack it, because they use the go-dqlite of the default release
  if (scenario.nodes?.busy_timeout_ms && can('dqlite-settings') && release !== 'sid')
    throw new UserError(
      `${scenario.name}: nodes.busy_timeout_ms needs the go-dqlite of Debian sid, which ${release} does not have: choose --releases sid`,
    );
  const hasFault = scenario.faults.length > 0;
  const workerCounts = (hasFault && options.faultWorkers && [options.faultWorkers]) || scenario.workers;
  const planned = planFaults(
    withTargetsAmong(scenario, nodes, options.hitFirstNode && !can('leader')),
    options.durationS,
  );
  const longestS = Math.max(...planned.map(({ durationS }) => durationS));
  const faultPlans = scenario.omitsFaults ? [{ durationS: longestS, faults: [], nameParts: [] }] : planned;
  const nodeVariants = nodeVariantsOf(scenario.nodes).map((variant) => {
    if (!scenario.doAllVote) return variant;
    const isDriversCount = variant.nodes.count === stack?.nodes.length;
    return { ...variant, nodes: isDriversCount ? {} : withAllVoting(variant.nodes) };
  });
  const variants = combinationsOf(workerCounts, nodeVariants, faultPlans, clientVariantsOf(scenario, system));
  return variants.map(([workers, nodeVariant, faultPlan, clientVariant]): NamedConfiguration => {
    const { faults } = faultPlan;
    const parts = [faultPlan, nodeVariant, clientVariant].flatMap(({ nameParts }) => nameParts);
    if (combination) parts.push(combination.name);
    const releaseParts = release === DEFAULT_RELEASE ? [] : [release];
    return {
      name: [scenario.name, ...parts, `w${String(workers).padStart(2, '0')}`, ...releaseParts].join('-'),
      perBlock,
      maxBlocks,
      scenario: scenario.name,
      release,
      ...(stack && { stack }),
      workload,
      workers,
      driverRole,
      ...lengthOf(faultPlan, systemOf({ release, stack, nodeSettings: nodeVariant.nodes }), watchesReturn),
      client: clientVariant.client,
      ...(Object.keys(nodeVariant.nodes).length > 0 && { nodeSettings: nodeVariant.nodes }),
      ...(combination && { combination }),
      ...(consistency && { consistency }),
      faults,
      ...(scenario.omitsFaults && { comparedFaults: scenario.faults.map(({ kind }) => kind) }),
    };
  });
}

/** Spells the nodes that a scenario names as the system does, because a scenario is read in lower case. */
function withTargetsAmong(scenario: Scenario, nodes: readonly string[], replacesLeader = false): Scenario {
  const targetOf = (target: string) => {
    if (isTargetName(target)) return target === 'leader' && replacesLeader ? nodes[0]! : target;
    return nodes.find((node) => node.toLowerCase() === target) ?? target;
  };
  const faults = scenario.faults.map((fault) => ({ ...fault, target: fault.target.map(targetOf) }));
  return { ...scenario, faults };
}

/** Returns the client's settings for each combination of mix, rate and deadline. `nameParts` goes into the names of the runs. */
function clientVariantsOf(
  scenario: Scenario,
  { can, clientDefaults }: System,
): { client: ClientSettings | null; nameParts: string[] }[] {
  const { client, workload } = scenario;
  if (!client) return [{ client: null, nameParts: [] }];
  const {
    mix: mixOrMixes,
    rate: rateOrRates,
    operation_timeout_s: deadline,
    ...rest
  } = { ...clientDefaults, ...client };
  // the load of a stack neither retries nor queues, so the default policy does not apply. `obstaclesOf` refuses the other policies
  if (!can('go-client') && rest.policy === 'one-writer') rest.policy = 'bare';
  // a stack's own load chooses its keys, and its final reads
  if (!can('chosen-requests')) {
    delete rest.final_reads;
    delete rest.fresh_keys;
  }
  // a queue only tells which keys it has, so each is written once
  if (!can('reads')) rest.fresh_keys = true;
  const mixes = can('reads') ? [mixOrMixes].flat() : [{ write: 1 }];
  const rates = [rateOrRates].flat();
  const deadlines = [deadline].flat();
  return combinationsOf(mixes, rates, deadlines).map(([mix, rate, operation_timeout_s]) => {
    const suffix = operation_timeout_s === 'none' ? 'no-deadline' : `deadline${operation_timeout_s}s`;
    const shares = Object.entries(mix ?? {}).flat();
    const ratePart = typeof rate === 'number' ? `${rate}s` : rate.replace('%', 'pct'); // 200s stands for 200/s, not for a time
    const nameParts = [
      can('chosen-requests') ? workload : OWN_WORKLOAD,
      ...(mixes.length > 1 ? [typeof mix === 'string' ? mix : shares.join('')] : []),
      ...(rates.length > 1 ? [ratePart] : []),
      ...(deadlines.length > 1 ? [suffix] : []),
    ];
    return { client: { ...rest, rate, operation_timeout_s, ...(mix && { mix }) }, nameParts };
  });
}

export function describePlan(runs: readonly PlannedRun[]): string {
  const width = Math.max(...runs.map(({ run_id }) => run_id.length));
  const lines = runs.map((run) => {
    const load = run.driverRole === 'client' ? describeClient(run) : `benchmark on the ${run.driverRole}`;
    const own = ownFaultOf(run);
    const words = own
      ? `${load}, “${own.label}” from ${run.faults[0]!.injectAtS} s until at least ${run.afterFaultS} s after inject has returned`
      : `${run.afterFaultS ? 'at most ' : ''}${run.nodeReturn?.atS ?? run.durationS} s, ${load}, ${describeFaults(run)}`;
    const andThen = run.nodeReturn ? '; then the fault is lifted under load' : '';
    const nodes = [run.nodeSettings?.count && formatNodeCount(run.nodeSettings), describeDisks(run)];
    const details = nodes.flatMap((text) => (text ? `; ${text}` : [])).join('');
    return `${String(run.position).padStart(4)}  ${run.run_id.padEnd(width)}  ${words}${andThen}${details}`;
  });
  return lines.join('\n');
}

function describeClient({ client, workers, stack }: PlannedRun): string {
  if (stack?.load) return `the service ${stack.load.service} with LOAD_RATE=${client?.rate}`;
  if (client?.arrivals !== 'open') return `closed loop of ${workers} workers`;
  return `open loop at ${client.rate}${typeof client.rate === 'number' ? ' per second' : ' of capacity'}`;
}
