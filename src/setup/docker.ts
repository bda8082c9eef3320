import { firstAvailable, queryDocker } from './command.js';
import { type Host, which } from './host.js';
import type { Requirement, Say } from './satisfy.js';
import { startEngine } from './start-engine.js';

export const dockerEngine: Requirement = {
  name: 'Docker engine',
  check: async (host) => (await engineStatus(host)).version,
  packages: async (host) => {
    const hasEngine = process.env['DOCKER_HOST'] || which(host, 'dockerd') || (await otherContext(host));
    const packages = hasEngine ? [] : ['docker.io'];
    // newer Debian releases have a separate package for the client
    if (!which(host, 'docker')) packages.push((await firstAvailable(host, ['docker-cli'])) ?? 'docker.io');
    return [...new Set(packages)];
  },
  fixOrExplain: async (host, say) => {
    const { reason } = await engineStatus(host);
    const { DOCKER_HOST } = process.env;
    if (DOCKER_HOST && which(host, 'docker'))
      return `no engine answers at DOCKER_HOST=${DOCKER_HOST}: ${reason}\nstart the engine there, or unset DOCKER_HOST to use the engine of this machine`;
    const context = await otherContext(host);
    if (context)
      return `no engine answers in the Docker context ${context}: ${reason}\n${howToStart(context)}, or choose another context with: docker context use NAME`;
    if (host.platform !== 'linux')
      return which(host, 'docker')
        ? `not running: ${howToStart(which(host, 'colima') ? 'colima' : 'desktop-linux')}`
        : `not installed: ${howToGetDocker(host)}`;
    return startSystemEngine(host, reason, say);
  },
};

/** Returns what the user must do if the engine cannot be started for them. */
async function startSystemEngine(host: Host, reason: string, say: Say): Promise<string | undefined> {
  if (/permission denied/i.test(reason))
    return `this user has no right to use the engine. Run this command, and then log in again: sudo usermod -aG docker "$USER"`;
  if (!which(host, 'docker') || !which(host, 'dockerd')) return `not installed: ${howToGetDocker(host)}`;
  if (!host.isRoot)
    return `not running: sudo ${host.hasSystemd ? 'systemctl start docker' : 'service docker start'}`;
  say('starting the Docker engine …');
  await startEngine(host, async () => (await engineStatus(host)).version !== null);
  return undefined;
}

async function engineStatus(host: Host): Promise<{ version: string | null; reason: string }> {
  const result = await queryDocker(host, 'version', '--format', '{{.Server.Version}}');
  const version = result.failed ? null : result.stdout.trim() || null;
  return { version, reason: result.stderr?.trim() || result.shortMessage || 'no answer' };
}

/** Returns the name of the user's Docker context, unless it leads to the system's engine. */
async function otherContext(host: Host): Promise<string | undefined> {
  const result = await queryDocker(
    host,
    'context',
    'inspect',
    '--format',
    '{{.Name}} {{.Endpoints.docker.Host}}',
  );
  if (result.failed) return undefined;
  const [name, endpoint] = result.stdout.trim().split(' ');
  if (!endpoint || name === 'default') return undefined;
  return /^unix:\/\/(\/var)?\/run\/docker\.sock$/.test(endpoint) ? undefined : name;
}

function howToStart(context: string): string {
  if (context === 'desktop-linux') return 'start Docker Desktop';
  // Colima names the context of a profile `colima-PROFILE`
  const colima = /^colima(?:-(.+))?$/.exec(context);
  if (!colima) return 'start that engine';
  return colima[1] ? `run "colima start ${colima[1]}"` : 'run "colima start"';
}

function howToGetDocker(host: Host): string {
  if (host.isDebian) return 'sudo apt-get install docker.io';
  if (host.platform === 'linux') return 'https://docs.docker.com/engine/install/';
  const colima = host.platform === 'darwin' ? ', or brew install colima docker docker-compose' : '';
  return `https://docs.docker.com/desktop/${colima}`;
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
  fixOrExplain: async (host) => {
    if (host.isDebian) return 'not found: sudo apt-get install docker-compose (on Ubuntu docker-compose-v2)';
    const homebrew = host.platform === 'darwin' ? ', or brew install docker-compose' : '';
    return `not found: https://docs.docker.com/compose/install/${homebrew}`;
  },
};
