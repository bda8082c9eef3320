import { firstRepeated } from '../../src/common/repeated.js';
import { FAULTS } from '../../src/vocabulary/faults.js';
import { displayName, SEVERITY_LIMITS } from '../../src/vocabulary/severity-units.js';
import { isTargetName, TARGET_NAMES } from '../../src/vocabulary/targets.js';
import { isClientWorkload } from '../../src/vocabulary/workloads.js';
import { nodeNames } from '../model/node-roles.js';
import { asksForRealDisk, nodeVariantsOf, REAL_DISK_WITH_DELAY } from '../model/node-settings.js';
import type { ScenarioFault, ScenarioFields } from './scenario.js';
import { didYouMean } from './scenario-issue.js';

/** Finds problems that the schema cannot express. `faultPaths` has the path of each fault in the file, such as `faults[1]`. */
export function scenarioProblems(
  fields: ScenarioFields,
  faults: readonly ScenarioFault[],
  faultPaths: readonly string[],
  stackNodes: readonly string[],
): string[] {
  const unknownTargets = faults.flatMap((one, i) => targetProblems(one, faultPaths[i]!, stackNodes));
  if (unknownTargets.length > 0) return unknownTargets;
  const newcomerPaths = faultPaths.filter((_, i) => faults[i]?.target.includes('newcomer'));
  const delaysRealDisk = asksForRealDisk(fields.nodes) && faults.some(({ kind }) => kind === 'disk-delay');
  return [
    ...workloadProblems(fields),
    ...(delaysRealDisk ? [REAL_DISK_WITH_DELAY] : []),
    ...faults.flatMap((fault, i) => [...faultProblems(fault, faultPaths[i]!, i === 0, fields.driver)]),
    ...newcomerProblems(fields, newcomerPaths),
    ...(fields.watch_return ? returnProblems(fields, faults) : []),
  ];
}

function* returnProblems({ workload }: ScenarioFields, faults: readonly ScenarioFault[]): Generator<string> {
  const [fault, ...others] = faults;
  const lastsToTheEnd =
    fault && (fault.lift_at ?? fault.for) === undefined && !FAULTS[fault.kind].endsByItself;
  if (!lastsToTheEnd || others.length > 0 || fault.target.includes('all'))
    yield 'watch_return: expected one fault on one node, without lift_at or for: change the fault, or leave this field out';
  if (!isClientWorkload(workload))
    yield `watch_return: the workload ${workload} uses the 2022 benchmark, which cannot be ended early: leave this field out`;
}

/** Finds targets that are neither a role nor a node. Planning checks that each system of the campaign has the node. */
function targetProblems({ target }: ScenarioFault, path: string, stackNodes: readonly string[]): string[] {
  const nodes = [...stackNodes, ...nodeNames({ count: 9 })];
  const examples = stackNodes.length > 0 ? stackNodes : nodeNames();
  return target
    .filter((one) => !isTargetName(one) && !nodes.some((node) => node.toLowerCase() === one))
    .map(
      (one) =>
        `${path}.target: expected one of ${TARGET_NAMES.join(', ')}, received ${JSON.stringify(one)}${didYouMean(one, [...TARGET_NAMES, ...examples])}. A target can also be a node: ${examples.join(', ')}`,
    );
}

/** Why a scenario with the 2022 benchmark cannot have these fields. */
const UNSUPPORTED_2022_FIELDS = {
  client: 'that program has no client settings',
  consistency: 'that program does not record enough to check consistency',
  nodes: 'that program has no settings for nodes',
};

function* workloadProblems(fields: ScenarioFields): Generator<string> {
  const { workload, driver } = fields;
  if (isClientWorkload(workload)) {
    if (driver)
      yield `driver: the workload ${workload} always runs in the client: leave this field out, received ${driver}`;
    return;
  }
  for (const field of ['client', 'consistency', 'nodes'] as const) {
    if (fields[field])
      yield `${field}: the workload ${workload} uses the 2022 benchmark, and ${UNSUPPORTED_2022_FIELDS[field]}: leave this field out`;
  }
  if (!driver) yield 'driver: expected one of leader, follower, received nothing';
}

function* faultProblems(
  { kind, target, severity, inject_at, lift_at, for: lengths, flaps }: ScenarioFault,
  path: string,
  isFirst: boolean,
  driver: ScenarioFields['driver'],
): Generator<string> {
  const { unavailable, unit, hitsAll } = FAULTS[kind];
  const wrongTarget = target.find((one) => (one === 'all') !== (hitsAll ?? false));
  if (wrongTarget) {
    const expected = hitsAll ? 'all, because it hits all nodes' : 'a single node';
    yield `${path}.target: ${kind} expects ${expected}, received ${wrongTarget}`;
  }
  if (kind === 'partition-constrained' && target.includes('leader')) {
    yield `${path}.target: expected “follower”, received “leader”. ${kind} cuts every link between nodes, except the links between the target and the other followers. The target must therefore be a follower`;
  }
  const member = target.find((one) => one !== 'newcomer' && one !== 'same');
  if (kind === 'join' && member)
    yield `${path}.target: expected newcomer, because ${member} is already a member, received ${member}`;
  if (unit && !severity)
    yield `${path}.severity: expected a number of ${displayName(unit)}, received nothing`;
  if (!unit && severity) yield `${path}.severity: ${kind} has no severity, received ${severity}`;
  const duplicate = firstRepeated(severity ?? []);
  if (duplicate !== undefined) yield `${path}.severity: ${duplicate} is listed twice`;
  const limit = unit && SEVERITY_LIMITS[unit];
  for (const value of severity ?? []) {
    if (!limit) continue;
    const { isInteger, min = 0, max } = limit;
    if (value < min || value > max || (isInteger && !Number.isInteger(value))) {
      yield `${path}.severity: expected ${isInteger ? 'whole ' : ''}${displayName(unit!)}, ${min > 0 ? `at least ${min} and ` : ''}at most ${max}, received ${value}`;
    }
  }
  if (isFirst && target.includes('same')) {
    yield `${path}.target: “same” stands for the node of the previous fault, but this is the first fault`;
  }
  if (lengths && lift_at !== undefined)
    yield `${path}.for: expected either \`for\` or \`lift_at\`, received both`;
  if (lengths && typeof inject_at !== 'number') {
    yield `${path}.inject_at: expected seconds, because the fault has a length in seconds (for), received ${inject_at}`;
  }
  // if one time is a percentage and the other is in seconds, planning checks their order, because it knows the length of the workload
  const [from, to] = [inject_at, lift_at].map((at) => Number.parseFloat(`${at}`));
  if (typeof lift_at === typeof inject_at && to! <= from!) {
    yield `${path}.lift_at: expected a time after inject_at (${inject_at}), received ${lift_at}`;
  }
  if (flaps && !lengths && lift_at === undefined) {
    yield `${path}.flaps: repetitions need an end: expected lift_at or a length (for), received neither`;
  }
  if (unavailable && target.includes('leader') && driver === 'leader') {
    yield `driver: expected follower, because ${kind} of the leader would also stop the benchmark that runs there`;
  }
}

/** Finds problems of nodes that join later. `newcomerPaths` has the paths of the faults that target such a node. */
function* newcomerProblems({ workload, nodes }: ScenarioFields, newcomerPaths: readonly string[]) {
  if (newcomerPaths.length > 0 && !isClientWorkload(workload)) {
    yield `${newcomerPaths[0]}.target: the workload ${workload} has no newcomers: choose registers, lists or reads`;
    return;
  }
  const settings = nodeVariantsOf(nodes).map((one) => one.nodes);
  const tooFew = settings.find(({ newcomers = 0 }) => newcomers < newcomerPaths.length);
  if (tooFew)
    yield `nodes.newcomers: expected at least ${newcomerPaths.length}, one for each fault that targets a newcomer (${newcomerPaths.join(', ')}), received ${tooFew.newcomers ?? 'nothing'}`;
  const tooMany = settings.find(({ count = 3, newcomers = 0 }) => newcomers >= count);
  if (tooMany)
    yield `nodes.newcomers: expected fewer than the ${tooMany.count ?? 3} nodes of the cluster (nodes.count), received ${tooMany.newcomers}`;
}
