import { existsSync } from 'node:fs';
import { release } from 'node:os';
import { UserError } from '../common/errors.js';
import { queryDocker } from './command.js';
import { type Host, which } from './host.js';
import type { Requirement } from './satisfy.js';

/** Faults change control groups and networks, which a rootless engine may not do. The engine may run in a virtual machine. */
export const supportedEngine: Requirement = {
  name: 'Engine that can inject faults',
  check: async (host) => {
    const { rootless, virtualMachine } = await engineTraits(host);
    if (rootless || host.platform === 'win32') return null;
    return virtualMachine ? 'in a virtual machine' : 'on this machine';
  },
  packages: async () => [],
  fixOrExplain: async (host) => {
    if (host.platform === 'win32')
      return 'campaigns cannot start from Windows itself: run the command in WSL 2';
    const { rootless } = await engineTraits(host);
    const advice =
      host.platform === 'linux'
        ? `choose --runtime process for collect and reproduce, or ${systemEngineAdvice(host)}`
        : 'start Docker Desktop or Colima, and choose it with: docker context use NAME';
    return `this Docker engine ${rootless}, so campaigns cannot limit or reach the containers\n${advice}`;
  },
};

/** The containers of a stack share private folders and a socket with this process. @throws UserError that names the engine */
export async function requireEngineForStacks(host: Host): Promise<void> {
  const { rootless, virtualMachine, remapsUsers } = await engineTraits(host);
  const reason = rootless ?? virtualMachine ?? remapsUsers;
  if (!reason) return;
  // userns-remap is a setting of the system's engine
  const otherRoute =
    host.platform === 'linux' && reason !== remapsUsers
      ? systemEngineAdvice(host)
      : 'run this command on a Linux machine whose own Docker engine has the default settings';
  throw new UserError(
    `this Docker engine ${reason}, so it cannot run an isolated copy of your Compose file
Start the system yourself, and give the stack its faults as functions: see “A cluster of your own” in docs/reference/recipes.md. That needs no Docker
Or ${otherRoute}`,
  );
}

function systemEngineAdvice(host: Host): string {
  const action = which(host, 'dockerd') ? "use the system's engine" : 'install Docker Engine, and use it';
  return `${action}: export DOCKER_HOST=unix:///var/run/docker.sock`;
}

/** Each text completes “this Docker engine …”. */
interface EngineTraits {
  rootless?: string | undefined;
  virtualMachine?: string | undefined;
  remapsUsers?: string | undefined;
}

async function engineTraits(host: Host): Promise<EngineTraits> {
  const format = '{{.SecurityOptions}} {{.OperatingSystem}} kernel={{.KernelVersion}}';
  const { stdout: info, failed } = await queryDocker(host, 'info', '--format', format);
  if (failed) {
    // Podman has other fields than Docker. Any other failure is ignored, because `dockerEngine` already reports a missing engine
    const podman = await queryDocker(host, 'info', '--format', '{{.Host.Security.Rootless}}');
    return {
      rootless: podman.stdout?.trim() === 'true' ? 'is Podman without root' : undefined,
      virtualMachine: describeVirtualMachine(host, ''),
    };
  }
  return {
    rootless: info.includes('name=rootless') ? 'is rootless' : undefined,
    virtualMachine: describeVirtualMachine(host, info),
    remapsUsers: info.includes('name=userns') ? 'has userns-remap' : undefined,
  };
}

function describeVirtualMachine(host: Host, info: string): string | undefined {
  if (info.includes('Docker Desktop')) return 'is Docker Desktop, which runs in a virtual machine';
  if (host.platform !== 'linux' || !existsSync('/proc/self')) return 'runs in a virtual machine';
  const kernel = /kernel=(\S+)/.exec(info)?.[1];
  return kernel && kernel !== release()
    ? `runs on another kernel (${kernel}), as in a virtual machine`
    : undefined;
}
