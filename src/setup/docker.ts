import { UserError } from '../common/errors.js';
import { firstAvailable, queryDocker } from './command.js';
import { type Host, which } from './host.js';
import type { Requirement } from './satisfy.js';
import { startEngine } from './start-engine.js';

export const dockerEngine: Requirement = {
  name: 'Docker engine',
  check: async (host) => (await engineStatus(host)).version,
  packages: async (host) => {
    const packages = process.env['DOCKER_HOST'] || which(host, 'dockerd') ? [] : ['docker.io'];
    // newer Debian releases have a separate package for the client
    if (!which(host, 'docker')) packages.push((await firstAvailable(host, ['docker-cli'])) ?? 'docker.io');
    return [...new Set(packages)];
  },
  fixOrExplain: async (host, say) => {
    const { reason } = await engineStatus(host);
    const { DOCKER_HOST } = process.env;
    if (DOCKER_HOST && which(host, 'docker'))
      return `no engine answers at DOCKER_HOST=${DOCKER_HOST}: ${reason}\nstart the engine there, or unset DOCKER_HOST to use the engine of this machine`;
    if (/permission denied/i.test(reason))
      return `this user has no right to use the engine. Run this command, and then log in again: sudo usermod -aG docker "$USER"`;
    if (!which(host, 'docker') || (host.platform === 'linux' && !which(host, 'dockerd')))
      return `not installed: ${howToGetDocker(host)}`;
    if (host.platform !== 'linux') return 'not running: start Docker Desktop';
    if (!host.isRoot)
      return `not running: sudo ${host.hasSystemd ? 'systemctl start docker' : 'service docker start'}`;
    say('starting the Docker engine …');
    await startEngine(host, async () => (await engineStatus(host)).version !== null);
    return undefined;
  },
};

async function engineStatus(host: Host): Promise<{ version: string | null; reason: string }> {
  const result = await queryDocker(host, 'version', '--format', '{{.Server.Version}}');
  const version = result.failed ? null : result.stdout.trim() || null;
  return { version, reason: result.stderr?.trim() || result.shortMessage || 'no answer' };
}

function howToGetDocker(host: Host): string {
  if (host.isDebian) return 'sudo apt-get install docker.io';
  if (host.platform === 'linux') return 'https://docs.docker.com/engine/install/';
  return 'https://docs.docker.com/desktop/';
}

/** The names of the Compose package on Ubuntu, in Docker's own archive, and on Debian, in this order. */
const COMPOSE_PACKAGES = ['docker-compose-v2', 'docker-compose-plugin', 'docker-compose'];

/** Compose, either as the plugin `docker compose` or as the command `docker-compose`. */
export const compose: Requirement = {
  name: 'Compose',
  check: async (host) => {
    const plugin = await queryDocker(host, 'compose', 'version', '--short');
    if (!plugin.failed) return `docker compose ${plugin.stdout.trim()}`;
    // return the path and not the version, because asking docker-compose for its version takes longer than all other checks together
    return which(host, 'docker-compose') ?? null;
  },
  packages: async (host) => [(await firstAvailable(host, COMPOSE_PACKAGES)) ?? 'docker-compose'],
  fixOrExplain: async (host) =>
    host.isDebian
      ? 'not found: sudo apt-get install docker-compose (on Ubuntu docker-compose-v2)'
      : 'not found: https://docs.docker.com/compose/install/',
};

/** Describes the engines whose containers cannot be reached at their own IP addresses. Each key is a text that `docker info` prints. */
const ISOLATED_ENGINES = {
  'name=rootless': 'is rootless',
  'Docker Desktop': 'is Docker Desktop, which runs in a virtual machine',
};

const OTHER_ENGINE = "use the system's engine: export DOCKER_HOST=unix:///var/run/docker.sock";

/** Required because campaigns connect to the nodes at the IP addresses of their containers. */
export const reachableContainers: Requirement = {
  name: 'Containers that can be reached',
  check: async (host) => ((await whyUnreachable(host)) ? null : 'at their own addresses'),
  packages: async () => [],
  fixOrExplain: async (host) =>
    `this Docker engine ${await whyUnreachable(host)}, so campaigns cannot reach the containers
choose --runtime process for campaigns, or ${OTHER_ENGINE}`,
};

/** The containers of a stack must also be able to enter private folders of the user. @throws UserError that names the engine */
export async function requireEngineForStacks(host: Host): Promise<void> {
  const why = await whyUnreachable(host, { ...ISOLATED_ENGINES, 'name=userns': 'has userns-remap' });
  if (!why) return;
  throw new UserError(
    `this Docker engine ${why}, so it cannot run an isolated copy of your Compose file
Start the system yourself, and give the stack its faults as functions: see “A cluster of your own” in docs/reference/recipes.md. That needs no Docker
On Linux, you can also ${OTHER_ENGINE}`,
  );
}

async function whyUnreachable(
  host: Host,
  engines: Readonly<Record<string, string>> = ISOLATED_ENGINES,
): Promise<string | undefined> {
  const format = '{{.SecurityOptions}} {{.OperatingSystem}}';
  const { stdout, failed } = await queryDocker(host, 'info', '--format', format);
  if (failed) {
    // Podman has other fields than Docker. Any other failure is ignored, because `dockerEngine` already reports a missing engine
    const podman = await queryDocker(host, 'info', '--format', '{{.Host.Security.Rootless}}');
    return podman.stdout?.trim() === 'true' ? 'is Podman without root' : undefined;
  }
  const known = Object.entries(engines).find(([word]) => stdout?.includes(word))?.[1];
  return known ?? (host.platform === 'linux' ? undefined : 'runs in a virtual machine');
}
