import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import { agreeOnLeader, haveJoined } from '../../../collect/databases/cluster-api.js';
import { leaderClientOf, tryRequest } from '../../../collect/databases/connect.js';
import { membership } from '../../../collect/databases/membership.js';
import { localEngine } from '../../../collect/docker/api.js';
import { CAMPAIGN_LABEL } from '../../../collect/docker/containers.js';
import { MECHANICS } from '../../../collect/faults/index.js';
import { clientSchema } from '../../../collect/model/client-settings.js';
import type { Cluster, NetworkShell } from '../../../collect/model/cluster.js';
import { usageOf } from '../../../collect/model/cluster.js';
import { addressOf, CLIENT_NODE, type Node } from '../../../collect/model/node.js';
import { DEFAULT_VOLUME_MB } from '../../../collect/model/node-roles.js';
import { cgroupOf } from '../../../collect/observe/cgroup.js';
import { pollUntil } from '../../../collect/observe/clock.js';
import { composeRuntime } from '../../../collect/runtimes/compose.js';
import { readIfThere } from '../../../src/common/read-if-there.js';
import { confirmsFault } from '../../../src/vocabulary/evidence.js';
import type { FaultKind } from '../../../src/vocabulary/faults.js';

/** What can be seen of a node, or of a link between two, by a name such as `target: memory limit`. */
type View = ReadonlyMap<string, string>;

/** The files of a control group, in versions 1 and 2, that a fault may change. */
const CGROUP_FILES = {
  frozen: ['freezer', 'freezer.state', 'cgroup.freeze'],
  cores: ['cpuset', 'cpuset.cpus', 'cpuset.cpus.effective'],
  'CPU limit': ['cpu', 'cpu.cfs_quota_us', 'cpu.max'],
  'memory limit': ['memory', 'memory.limit_in_bytes', 'memory.max'],
  'disk limit': ['blkio', 'blkio.throttle.write_bps_device', 'io.max'],
} as const;

const PINGS = 20;
/** A busy machine delays single packets. A fault must delay most of them by more than this. */
const MAX_MEDIAN_MS = 40;
const PATIENCE = { everyMs: 100, forMs: 90_000 };

const engine = localEngine();

const until = async (what: string, check: () => Promise<unknown>) =>
  assert.ok(await pollUntil(check, PATIENCE), `waited in vain until ${what}`);

/** Measures until a result is as wanted. A failure shows the last result, or its error. */
async function measureUntil<T>(what: string, measure: () => Promise<T>, isWanted: (result: T) => boolean) {
  let last: unknown;
  const check = async () => {
    try {
      const result = await measure();
      last = result;
      return isWanted(result);
    } catch (error) {
      last = error;
      return false;
    }
  };
  if (!(await pollUntil(check, PATIENCE)))
    assert.fail(`waited in vain until ${what}. The last measurement: ${inspect(last)}`);
}

/** A real cluster under load, in which faults are injected one after another, and looked at by other means than their own evidence. */
export async function watchedCluster(release = 'trixie') {
  const campaign = `test-spared-${process.pid}`;
  const runtime = composeRuntime(campaign, () => {});
  await runtime.prepare(release, new Set(['registers']));
  assert.equal(await runtime.whyUnavailable('volumes'), undefined);
  const settings = clientSchema.parse({ rate: 40, value_bytes: 4096 });
  const work = { workload: 'registers', workers: 2, durationS: 1800 } as const;
  const cluster = await runtime.up({
    ...work,
    release,
    driver: CLIENT_NODE.name,
    load: { ...work, settings, ratePerS: 40, seed: 1 },
    volumeMB: DEFAULT_VOLUME_MB,
    ...(release === 'trixie' && { nodeSettings: { count: 4, voters: 5, newcomers: 1, timeouts: 'short' } }),
  });
  const voters = cluster.nodes.slice(0, 3);
  const isWhole = async () =>
    (await agreeOnLeader(voters)) && (await haveJoined(voters, ['voter', 'voter', 'voter']));
  if (!(await pollUntil(isWhole, PATIENCE))) {
    const logs = await Promise.all(voters.map((node) => cluster.log(node)));
    await runtime.removeLeftovers();
    assert.fail(`the cluster did not form:\n${logs.map((log) => log.slice(-3000)).join('\n\n')}`);
  }
  await cluster.start(CLIENT_NODE);
  const shells = await Promise.all([...voters, CLIENT_NODE].map((node) => cluster.networkShell(node)));
  const shellOf = (node: Node) => shells[voters.indexOf(node)] ?? (shells[3] as NetworkShell);

  return {
    /** Injects a fault, and returns the names of all that it has changed. Asserts that the lift has put back all but processes. */
    async changesBy(
      kind: FaultKind,
      level: number | 'memory in use' = 0,
      role: 'follower' | 'newcomer' = 'follower',
    ) {
      // with short time-outs, a whole cluster can be in an election again before it is asked for its leader
      const leader = await pollUntil(async () => (await isWhole()) && leaderOf(voters), PATIENCE);
      assert.ok(leader, 'waited in vain until the cluster is whole');
      const [follower, other] = voters.filter((node) => node !== leader);
      assert.ok(follower && other);
      const roles = role === 'follower' ? { target: follower, leader, other } : { leader, follower, other };
      const target = (role === 'newcomer' && cluster.nodes[3]) || follower;
      const look = () => viewOf(cluster, campaign, roles, shellOf);
      const before = await look();
      // without swap, the kernel refuses a limit below what the node has at that moment
      const usedMB = ((await usageOf(cluster, target))?.memory_bytes ?? 0) / 2 ** 20;
      const severity = level === 'memory in use' ? usedMB : level;
      const whyNotBack = async () => ((await isWhole()) ? undefined : 'it is not whole');
      const signs = { name: 'members', areServersBack: isWhole, whyNotBack };
      const injection = await MECHANICS[kind].prepare({ cluster, membership, signs, release, severity });
      try {
        await injection.onWorkloadStart?.();
        if (kind === 'disk-throttle') await untilWriting(cluster, target, 4 * severity);
        await injection.inject(target, leader);
        const measure = () => injection.measure(target);
        const during = await measureUntil(`${kind} is confirmed`, measure, (all) => all.some(confirmsFault))
          .then(look)
          .finally(() => injection.lift(target));
        await until(`${kind} has ended`, () => injection.hasEnded(target));
        const lasting = async () => differences(before, await look()).filter((name) => !/process/.test(name));
        await pollUntil(async () => (await lasting()).length === 0, { everyMs: 100, forMs: 10_000 });
        assert.deepEqual(await lasting(), [], 'after the lift');
        return differences(before, during);
      } finally {
        await injection.cleanUp?.();
      }
    },
    async close() {
      await Promise.all(shells.map((shell) => shell.close()));
      await runtime.removeLeftovers();
    },
  };
}

/**
 * A throttled disk is compared with what the node wrote since the workload's start, so wait until that rate is well above the limit. A
 * cluster may be whole and yet write nothing: after a network fault, the client's connections can wait until their requests' deadline.
 */
async function untilWriting(cluster: Cluster, node: Node, minBytesPerS: number): Promise<void> {
  const first = await usageOf(cluster, node);
  assert.ok(first, `${node.name} is not running`);
  const measure = async () => {
    const last = (await usageOf(cluster, node)) ?? first;
    const bytes = (last.written_bytes ?? 0) - (first.written_bytes ?? 0);
    return { bytes, seconds: Number(last.time_ns - first.time_ns) / 1e9 };
  };
  const isWriting = ({ bytes, seconds }: Awaited<ReturnType<typeof measure>>) =>
    seconds >= 1.5 && bytes >= minBytesPerS * seconds;
  await measureUntil(`${node.name} writes ${minBytesPerS} bytes/s`, measure, isWriting);
}

async function leaderOf(nodes: readonly Node[]): Promise<Node | undefined> {
  const addresses = await Promise.all(
    nodes.map((node) => tryRequest(leaderClientOf(node, 2000), (one) => one.leader())),
  );
  return nodes.find((node) => addresses.includes(addressOf(node)));
}

/** What cannot be seen of a node that has ended, such as its limits, does not count as changed. */
function differences(before: View, after: View): string[] {
  return [...after].flatMap(([name, value]) => (value === before.get(name) ? [] : name)).sort();
}

async function viewOf(
  cluster: Cluster,
  campaign: string,
  roles: Partial<Record<string, Node>>,
  shellOf: (node: Node) => NetworkShell,
): Promise<View> {
  const nodes = Object.entries(roles) as [string, Node][];
  const view = new Map<string, string>();
  const lookAtNode = async ([role, node]: [string, Node]) => {
    for (const [name, value] of await processView(campaign, node)) view.set(`${role}: ${name}`, value);
    view.set(`${role}: disk`, (await cluster.volume(node).tryWrite()) ?? 'writable');
  };
  const links: [name: string, from: Node, to: string][] = nodes.flatMap(([role, node], i) => [
    [`${role}: loopback`, node, '127.0.0.1'],
    [`${role}: own address`, node, node.address.host],
    [`${role} - client`, CLIENT_NODE, node.address.host],
    ...nodes
      .slice(i + 1)
      .map(([peer, { address }]): [string, Node, string] => [`${role} - ${peer}`, node, address.host]),
  ]);
  const lookFrom = async (from: Node) => {
    const own = links.filter((link) => link[1] === from);
    const pings = own.map(
      ([, , to], i) => `timeout 3 ping -U -n -c ${PINGS} -i 0.01 -W 0.7 -s 1400 ${to} | sed 's/^/${i} /' &`,
    );
    const output = await shellOf(from).run(`(${pings.join(' ')} wait)`);
    for (const [i, [name]] of own.entries()) {
      const times = [...output.matchAll(new RegExp(`^${i} .*time=([\\d.]+)`, 'gm'))].map(([, ms]) =>
        Number(ms),
      );
      const isQuick = times.filter((ms) => ms < MAX_MEDIAN_MS).length > PINGS / 2;
      view.set(name, isQuick && times.length === PINGS ? 'clear' : 'disturbed');
    }
  };
  await Promise.all([
    ...nodes.map(lookAtNode),
    ...[...nodes.map(([, node]) => node), CLIENT_NODE].map(lookFrom),
  ]);
  return view;
}

/** Returns 0 if the node is not running. */
async function pidOf(campaign: string, { name }: Node): Promise<number> {
  const label = [`${CAMPAIGN_LABEL}=${campaign}`, `dqlite-reliability.node=${name}`];
  const filters = encodeURIComponent(JSON.stringify({ label }));
  const [container] = await engine.call<{ Id: string }[]>('GET', `/containers/json?filters=${filters}`);
  if (!container) return 0;
  const { State } = await engine.call<{ State: { Pid: number } }>('GET', `/containers/${container.Id}/json`);
  return State.Pid;
}

async function processView(campaign: string, node: Node): Promise<[string, string][]> {
  const pid = await pidOf(campaign, node);
  const group = cgroupOf(pid);
  if (!group) return [['process', 'ended']];
  const limits = Object.entries(CGROUP_FILES).map(([aspect, [controller, ...files]]): [string, string] => [
    aspect,
    files.map((file) => readIfThere(`${group(controller)}/${file}`)).join(),
  ]);
  const pids =
    readIfThere(`${group('freezer')}/cgroup.procs`)
      ?.trim()
      .split('\n') ?? [];
  const statuses = pids.map((one) => readIfThere(`/proc/${one}/status`) ?? '');
  const pidsOf = (program: RegExp) => pids.filter((_, i) => program.test(statuses[i] ?? '')).join();
  return [
    ['process', String(pid)],
    ['traced', String(statuses.some((status) => /TracerPid:\s+[1-9]/.test(status)))],
    ['processes of Patroni and etcd', pidsOf(/^Name:\s+(patroni|etcd)/)],
    ['first process of PostgreSQL', pidsOf(/^Name:\s+postgres/).split(',')[0] ?? ''],
    ...limits,
  ];
}
