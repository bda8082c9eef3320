import { cpuSettings, freezeSettings, pinSettings, type Setting } from '../../containers/cgroup-limits.js';
import type { EngineInfo, Machine } from '../../containers/machine.js';
import { openShell } from '../../docker/network-shell.js';
import { imageName } from '../../image/build.js';
import { type CgroupFolders, cgroupOf, cgroupUsage, networkUsage } from '../../observe/cgroup.js';
import { CREATE_CHAINS, REMOVE_CHAINS, restrictToCluster } from './firewall.js';
import { convertDriverTimes, HostClock, preciseUnixNs } from './host-clock.js';
import { parsePrintedFiles, printFilesCommand } from './printed-files.js';
import type { Tunnel } from './tunnel.js';

export type Helper = Awaited<ReturnType<typeof openHelper>>;

/** Starts a helper: a container with access to its host's network, processes and cgroups. */
export async function openHelper(
  { engine, socket }: Tunnel,
  { campaign, release, hasFirewall }: { campaign: string; release: string; hasFirewall: boolean },
) {
  const info = await engine.call<EngineInfo>('GET', '/info');
  const version = info.CgroupVersion === '2' ? 2 : 1;
  const clock = new HostClock();
  const engineOptions = ['-H', `unix://${socket}`];
  const name = `dqlite-reliability-${campaign}-helper`;
  const namespaces = ['--network', 'host', '--pid', 'host', '--cgroupns', 'host', '--cap-add', 'NET_ADMIN'];
  const label = `dqlite-reliability.campaign=${campaign}`;
  const options = ['-v', '/sys/fs/cgroup:/sys/fs/cgroup', '--label', label];
  const run = ['run', '--rm', '-i', '--name', name, ...namespaces, ...options];
  const command = [...engineOptions, ...run, imageName('network-tools', release), 'sh'];
  const shell = await openShell('docker', command, { detached: true });
  // the firewall chains for faults are removed when the shell exits, which it also does if this program dies
  if (hasFirewall) await shell.run(`trap '${REMOVE_CHAINS}' EXIT; ${CREATE_CHAINS}`);
  const succeeds = async (commands: string) =>
    (await shell.runBuffered(`{ ${commands} && echo done; } 2>/dev/null || true`)).includes('done');
  const writeSettings = (settings: readonly Setting[]) =>
    succeeds(settings.map(([path, value]) => `echo '${value}' > '${path}'`).join(' && '));
  const machine: Machine = {
    engine,
    info,
    async groupOf(pid) {
      const text = await shell.runBuffered(`cat /proc/${pid}/cgroup 2>/dev/null || true`);
      return cgroupOf(pid, () => text || undefined, version);
    },
    async usage(node, pid, group) {
      const network = `/proc/${pid}/net/dev`;
      const paths = [...usageFilesOf(group, version), network];
      const sentNs = preciseUnixNs();
      const answer = await shell.runBuffered(`date +%s%N; ${printFilesCommand(paths)}`);
      const receivedNs = preciseUnixNs();
      const [remoteNs = '', ...rest] = answer.split('\n');
      const files = parsePrintedFiles(rest.join('\n'));
      const usage = cgroupUsage(group, (path) => files.get(path), version);
      if (!usage) return undefined;
      clock.add(sentNs, BigInt(remoteNs), receivedNs);
      const time_ns = clock.toLocalNs(BigInt(remoteNs));
      return { time_ns, node, ...usage, ...networkUsage(pid, (path) => files.get(path)) };
    },
    signal(pid, container, signal) {
      // check that the process is in the container, because the host may have given its id to another process
      const sendSignal = `grep -q ${container} /proc/${pid}/cgroup && kill -s ${signal.slice('SIG'.length)} ${pid}`;
      // a zombie counts as dead, because it only waits for the engine to reap it
      const checkAlive = `grep -q '^State:.[^ZX]' /proc/${pid}/status`;
      const waitForDeath = `for i in $(seq 200); do ${checkAlive} || break; sleep 0.005; done`;
      return succeeds(signal === 'SIGKILL' ? `${sendSignal} && ${waitForDeath}` : sendSignal);
    },
    freeze: (group, frozen) => writeSettings(freezeSettings(group, frozen, version)),
    pin: (group, cpus) => writeSettings(pinSettings(group, cpus)),
    limitCpu: (group, cpus) => writeSettings(cpuSettings(group, cpus, version)),
    // leave this limit to the engine, which knows whether the host's kernel can also limit swap
    limitMemory: async () => false,
    async networkShell() {
      const args = [...engineOptions, 'exec', '-i', name, 'sh'];
      const ownShell = await openShell('docker', args, { detached: true });
      return { ...ownShell, run: (command) => ownShell.run(restrictToCluster(command)) };
    },
    convertTimes: (outputFile) => convertDriverTimes(outputFile, clock),
    forgetOldClockOffsets: () => void clock.offsets.splice(0, clock.offsets.length - 1),
  };
  return {
    ...machine,
    clock,
    ask: shell.runBuffered,
    now: async () => BigInt(await shell.runBuffered('date +%s%N')),
    ended: shell.ended,
    close: shell.close,
  };
}

/** Returns the paths that {@link cgroupUsage} reads, by calling it with a reader that only records each path. */
function usageFilesOf(group: CgroupFolders, version: 1 | 2): string[] {
  const paths = new Set<string>();
  const record = (path: string) => {
    paths.add(path);
    return '0';
  };
  cgroupUsage(group, record, version);
  return [...paths];
}
