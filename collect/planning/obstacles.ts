import { closestName } from '../../src/common/errors.js';
import type { FaultKind } from '../../src/vocabulary/faults.js';
import { nextRelease, RELEASES } from '../../src/vocabulary/releases.js';
import { MECHANICS } from '../faults/index.js';
import { type ClientSettings, clientSchema, shareOfCapacity } from '../model/client-settings.js';
import { whyLimitExceedsBudget } from '../model/cpu-budget.js';
import type { Configuration, PlannedFault } from '../model/planned-run.js';
import { type Ability, type OfSystem, type System, systemOf } from '../model/system.js';

/** Returns why a run is impossible on every machine, such as a fault that its system does not support. Each reason says what to do. */
export function obstaclesOf(run: Configuration): string[] {
  const { release, workload, faults, client } = run;
  const system = systemOf(run);
  const reasons = refusalsOf([...requirementsOf(run)], run);
  for (const fault of faults) {
    // in a run without the client, the nodes run the 2022 benchmark, which does not support every fault
    if (!client && MECHANICS[fault.kind].needsClientWorkload)
      reasons.push(
        `${fault.kind} does not work with the workload ${workload}: choose registers, lists or reads`,
      );
    reasons.push(...targetObstacles(fault, system));
    if (fault.kind === 'cpu-limit' && fault.severity !== null) {
      const reason = whyLimitExceedsBudget(fault.severity, run.nodeSettings?.cpus);
      if (reason) reasons.push(reason);
    }
  }
  if (system.can('upgrade') && faults.some(({ kind }) => kind === 'upgrade') && !nextRelease(release)) {
    const upgradableReleases = RELEASES.filter((one) => nextRelease(one)).join(' or ');
    reasons.push(
      `upgrade needs a newer release than ${release}, and there is none: choose --releases ${upgradableReleases}`,
    );
  }
  return [...new Set(reasons)];
}

/** Returns why a kind of fault does not work with a system, whatever its target. */
export function faultObstaclesOf(kind: FaultKind, run: OfSystem): string[] {
  return refusalsOf(
    (MECHANICS[kind].requires ?? []).map((ability) => [kind, ability]),
    run,
  );
}

function refusalsOf(requirements: readonly [string, Ability][], run: OfSystem): string[] {
  const { can } = systemOf(run);
  return requirements.flatMap(([feature, ability]) => (can(ability) ? [] : refusal(feature, ability, run)));
}

const DQLITE_SETTINGS = [
  'network_latency_ms',
  'snapshot_threshold',
  'snapshot_trailing',
  'busy_timeout_ms',
  'count',
  'voters',
  'standbys',
  'newcomers',
  'release',
  'remember_leader',
  'returning',
  'tcp_user_timeout_s',
];

const GO_CLIENT_SETTINGS = ['dial_timeout_s', 'probe_timeout_s', 'attempt_timeout_s'];

/** Yields each fault, target or setting of a run that not every system supports, together with the ability that it requires. */
function* requirementsOf(run: Configuration): Generator<[string, Ability]> {
  const { workload, faults, nodeSettings, client } = run;
  if (!client) yield [`the workload ${workload}`, 'benchmark-2022'];
  for (const { kind, target } of faults) {
    for (const ability of MECHANICS[kind].requires ?? []) yield [kind, ability];
    if (!['all', 'same', 'node', 'newcomer'].includes(target)) yield [`the target ${target}`, 'leader'];
  }
  for (const name of Object.keys({ ...nodeSettings, ...client })) {
    const areAllVoters = ['count', 'voters'].includes(name) && nodeSettings?.count === nodeSettings?.voters;
    if (areAllVoters && nodeSettings?.count === systemOf({ ...run, nodeSettings: {} }).nodes.length) continue;
    if (areAllVoters) yield [`nodes: ${nodeSettings?.count}`, 'more-voters'];
    else if (DQLITE_SETTINGS.includes(name)) yield [name, 'dqlite-settings'];
    if (GO_CLIENT_SETTINGS.includes(name)) yield [name, 'go-client'];
  }
  if (nodeSettings?.volume_MB) yield ['volume_MB', 'data-folder'];
  if (nodeSettings?.flush_ms !== undefined) yield ['flush_ms', 'data-folder'];
  if (nodeSettings?.election_timeout_ms) yield ['election_timeout_ms', 'etcd-settings'];
  if (nodeSettings?.timeouts === 'short') yield ['timeouts: short', 'short-timeouts'];
  if (client && client.policy !== 'bare') yield [`policy: ${client.policy}`, 'go-client'];
  if (client) for (const choice of requestChoicesOf(workload, client)) yield [choice, 'chosen-requests'];
  if (run.stack?.load) return; // that has refused all of the following
  if (workload === 'lists') yield ['the workload lists', 'all-operations'];
  else if (typeof client?.mix === 'object') {
    for (const [op, share] of Object.entries(client.mix))
      if (op !== 'read' && op !== 'write' && share > 0) yield [`the operation ${op}`, 'all-operations'];
  }
}

const RATE_IN_PERCENT = 'a rate in percent';
const REQUEST_SETTINGS = [
  'arrivals',
  'spacing',
  'mix',
  'keys',
  'zipf',
  'value_bytes',
  'padding',
  'operation_timeout_s',
  'tcp_retries2',
] as const;
const DEFAULT_SETTINGS = clientSchema.parse({});

/** Yields what a scenario says about its requests, beyond the defaults and a number per second. */
function* requestChoicesOf(workload: Configuration['workload'], client: ClientSettings): Generator<string> {
  if (workload !== 'registers') yield `the workload ${workload}`;
  if (shareOfCapacity(client) !== null) yield RATE_IN_PERCENT;
  yield* REQUEST_SETTINGS.filter((name) => client[name] !== DEFAULT_SETTINGS[name]);
}

function refusal(feature: string, ability: Ability, run: OfSystem): string {
  const { stack } = run;
  const { label, nodes } = systemOf({ ...run, combination: undefined });
  const leaveOut = `leave out ${feature} or ${label}`;
  if (ability === 'benchmark-2022')
    return `${feature} only works with dqlite, not with ${label}: choose the workload registers${stack ? '' : ' or lists'}`;
  if (ability === 'more-voters')
    return `${feature} does not work with ${label}, which has ${systemOf({ ...run, nodeSettings: {} }).nodes.length} nodes: ${leaveOut}`;
  if (ability === 'etcd-settings') return `${feature} only works with etcd, not with ${label}: ${leaveOut}`;
  if (ability === 'traced-writes')
    return `${feature} only works with dqlite, not with ${label}: for a slow disk, use disk-delay`;
  if (['count', 'voters'].includes(feature) && systemOf(run).can('more-voters'))
    return `all nodes of ${label} are voters: give their number, which may be 3, 5, 7 or 9, as in nodes: 5`;
  if (ability === 'patroni')
    return `${feature} only works with the built-in PostgreSQL, not with ${label}: ${leaveOut}`;
  const nameNode = `name a node in the scenario (target: ${nodes[0]})`;
  const forTarget = feature === 'the target leader' ? `${nameNode}, or add --hit-first-node` : nameNode;
  const withoutLeader = feature.startsWith('the target') ? forTarget : leaveOut;
  const ownLoad = `its service ${stack?.load?.service} makes the load`;
  const forOwnLoad = feature.startsWith('the workload')
    ? `${ownLoad}. Add --workloads registers, which leaves the requests to that service`
    : `${ownLoad}. Set that in the service, and leave out ${feature}`;
  const stackReasons: Partial<Record<Ability, string>> = {
    'chosen-requests':
      feature === RATE_IN_PERCENT
        ? `${ownLoad}, so its capacity is not measured. Give requests per second, as with --rate 50`
        : forOwnLoad,
    leader: `its file has no function leader(). Add that function, or ${withoutLeader}`,
    'hand-over': `its file does not say how a leader hands over. Add the function handOver(), or ${leaveOut}`,
    transfer: `its file does not say who leads and how a leader hands over. Give it the functions leader() and handOver(), or ${leaveOut}`,
    'data-folder': `its file does not say where a node keeps its data. Add a field such as data: '/data', or ${leaveOut}`,
    peers: `it has only one node. List more services in its field nodes, or ${leaveOut}`,
    'three-nodes': `it has fewer than three nodes. List more services in its field nodes, or ${leaveOut}`,
    'short-timeouts': `its timeouts are in its own files. Shorten them in a second stack, and leave out ${feature}`,
    'go-client': stack?.load
      ? forOwnLoad
      : `that is a setting of the Go client. Set the options of your own client in connect(), and leave out ${feature}`,
    'all-operations':
      'a stack only reads and writes keys. Choose the workload registers, with reads and writes',
  };
  const reason = stack && stackReasons[ability];
  if (reason) return `${feature} does not work with ${label}: ${reason}`;
  return `${feature} only works with dqlite, not with ${label}: ${leaveOut}`;
}

function* targetObstacles({ kind, target, node }: PlannedFault, system: System): Generator<string> {
  const { label, nodes, can } = system;
  if (node !== undefined && !nodes.includes(node)) {
    const suggestion = closestName(node, nodes);
    yield `${label} has no node ${node}${suggestion ? ` (did you mean ${suggestion}?)` : ''}: as the target, choose a role or one of ${nodes.join(', ')}`;
  }
  if (target.endsWith('follower') && !can('peers'))
    yield `the target ${target} does not work with ${label}: it has only one node. Choose the target ${nodes[0]}`;
  if (kind === 'transfer' && target !== 'leader' && can('transfer') && !can('choose-leader'))
    yield `transfer to ${node ?? `the target ${target}`} does not work with ${label}: handOver() cannot choose the new leader. Choose the target leader`;
}
