import { Cgroups } from '../../containers/cgroups.js';
import { openHelperShell } from '../../containers/helper.js';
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
  const label = `dqlite-reliability.campaign=${campaign}`;
  const options = ['--name', name, '--network', 'host', '--cap-add', 'NET_ADMIN'];
  const shell = await openHelperShell(imageName('network-tools', release), label, options, engineOptions);
  // the firewall chains for faults are removed when the shell exits, which it also does if this program dies
  if (hasFirewall) await shell.run(`trap '${REMOVE_CHAINS}' EXIT; ${CREATE_CHAINS}`);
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
    run: shell.runBuffered,
    cgroups: new Cgroups(shell.runBuffered, version),
    async networkShell() {
      const args = [...engineOptions, 'exec', '-i', name, 'sh'];
      const ownShell = await openShell('docker', args, { detached: true });
      return { ...ownShell, run: (command) => ownShell.run(restrictToCluster(command)) };
    },
    toLocalMs: (remoteMs) => Number(clock.toLocalNs(BigInt(remoteMs) * 1_000_000n) / 1_000_000n),
    convertTimes: (outputFile) => convertDriverTimes(outputFile, clock),
    forgetOldClockOffsets: () => void clock.offsets.splice(0, clock.offsets.length - 1),
  };
  return {
    ...machine,
    clock,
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
