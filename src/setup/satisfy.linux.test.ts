import assert from 'node:assert/strict';
import { test } from 'vitest';
import { fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { UserError } from '../common/errors.js';
import { baseImage } from './base-image.js';
import { compose, dockerEngine } from './docker.js';
import type { Host } from './host.js';
import { jupyter } from './jupyter.js';
import { programs, ssh } from './programs.js';
import { satisfy } from './satisfy.js';

const silent = () => {};
const all = [dockerEngine, compose, baseImage('trixie'), jupyter];
const POLICY = 'for p in "$@"; do [ "$p" = policy ] || printf "%s:\\n  Candidate: 1.0\\n" "$p"; done';
const DOCKER = `case "$1 $2" in
'version --format') echo 26.1 ;;
'image inspect') echo sha256:0123456789abcdef ;;
*) exit 1 ;;
esac`;

async function complaint(host: Host, requirements = all): Promise<string> {
  const error: unknown = await satisfy(requirements, host, silent).catch((error) => error);
  assert.ok(error instanceof UserError, String(error));
  return error.message;
}

test('without apt, one error names everything missing and how to get it', async (t) => {
  const message = await complaint(fakeHost(t, {}));
  assert.match(message, /Docker engine\n {2}not installed: https:\/\/docs\.docker\.com/);
  assert.match(message, /Compose\n {2}not found: https:\/\/docs\.docker\.com/);
  assert.match(message, /Base image debian:trixie-slim\n {2}needs the Docker engine/);
  assert.match(message, /Jupyter\n {2}not found.*: uv, python3, micromamba, mamba, conda\n {2}install uv/);
});

test.for([
  ['colima', 'darwin', /run "colima start"/],
  ['colima-big', 'linux', /run "colima start big"/],
  ['desktop-linux', 'linux', /start Docker Desktop/],
  ['orbstack', 'darwin', /context orbstack.*\n.*start that engine/],
] as const)(
  'a stopped engine in the context %s gets its own advice, and no second engine',
  async ([name, platform, advice], t) => {
    const docker = `[ "$1" = context ] && echo "${name} unix://$FOLDER/docker.sock"`;
    const host = fakeHost(t, { docker }, { platform });
    assert.match(await complaint(host, [dockerEngine]), advice);
    assert.deepEqual(await dockerEngine.packages(host), []);
  },
);

test('a Mac whose Colima has stopped, and so has removed its context, is told to start it', async (t) => {
  const host = fakeHost(t, { docker: 'exit 1', colima: '' }, { platform: 'darwin' });
  assert.match(await complaint(host, [dockerEngine]), /not running: run "colima start"/);
});

test('a Mac that lacks Compose and cannot pull an image is not advised to use Linux tools', async (t) => {
  const host = fakeHost(t, { docker: '[ "$1" = version ] && echo 28.5' }, { platform: 'darwin' });
  const message = await complaint(host, [compose, baseImage('trixie')]);
  assert.match(message, /brew install docker-compose.*docker pull/s);
  assert.doesNotMatch(message, /mmdebstrap|apt/);
});

test('on Debian without root, the error names the packages', async (t) => {
  const message = await complaint(fakeHost(t, {}, { isDebian: true }), [...all, ssh]);
  assert.match(message, /sudo apt-get install docker\.io\n/);
  assert.match(message, /sudo apt-get install openssh-client/);
  assert.doesNotMatch(message, /sudo.*jupyter/);
});

test('on Debian as root, one call of apt installs everything', async (t) => {
  const install = `[ "$1" = update ] || for command in jq yq; do cp "$0" "$BIN/$command"; done`;
  const host = fakeHost(t, { 'apt-get': install }, { isDebian: true, isRoot: true });
  const tools = ['jq', 'yq'].map((name) => programs(name, { [name]: `${name}-package` }, 'no way'));
  assert.deepEqual(await satisfy(tools, host, silent), [
    { name: 'jq', description: 'jq' },
    { name: 'yq', description: 'yq' },
  ]);
  assert.equal(host.calls().length, 2);
  assert.match(host.calls()[1]!, /^apt-get install .* --no-remove .* jq-package yq-package$/);
});

test('when apt fails, the end of its output is shown', async (t) => {
  const broken = `[ "$1" = update ] || { echo "E: no space left" >&2; exit 100; }`;
  const host = fakeHost(t, { 'apt-get': broken }, { isDebian: true, isRoot: true });
  assert.match(await complaint(host, [jupyter]), /apt-get install .* failed:\n {2}E: no space left/);
});

test('nothing is installed on a machine that has everything', async (t) => {
  const host = fakeHost(
    t,
    { docker: DOCKER, 'docker-compose': 'exit 1', 'apt-get': 'exit 1' },
    { isDebian: true, isRoot: true },
  );
  assert.deepEqual(await satisfy([dockerEngine, compose, baseImage('sid')], host, silent), [
    { name: 'Docker engine', description: '26.1' },
    { name: 'Compose', description: `${host.path}/docker-compose` },
    { name: 'Base image debian:sid-slim', description: '0123456789ab' },
  ]);
  assert.ok(!host.calls().some((call) => call.startsWith('apt-get')));
});

test('an image that exists is neither pulled nor made once the engine runs', async (t) => {
  const docker = `[ -e "$FOLDER/engine-runs" ] || exit 1\n${DOCKER}`;
  const systemctl = 'touch "$FOLDER/engine-runs"';
  const host = fakeHost(t, { docker, dockerd: '', systemctl }, { isRoot: true, hasSystemd: true });
  await satisfy([dockerEngine, baseImage('trixie')], host, silent);
  assert.ok(!host.calls().some((call) => call.startsWith('docker pull')));
});

test('Compose is installed by the name that the archive has for it', async (t) => {
  const policy =
    'printf "docker-compose-v2:\\n  Installed: (none)\\n  Candidate: (none)\\n  Version table:\\n"\n';
  const commands = {
    docker: DOCKER,
    'apt-cache': `${policy}printf "docker-compose:\\n  Installed: (none)\\n  Candidate: 1.29.2-3\\n"`,
    'apt-get': '[ "$1" = update ] || cp "$0" "$BIN/docker-compose"',
  };
  const host = fakeHost(t, commands, { isDebian: true, isRoot: true });
  await satisfy([compose], host, silent);
  assert.match(host.calls().find((call) => call.startsWith('apt-get install'))!, / docker-compose$/);
});

test('only the missing one of Docker’s engine and client is installed', async (t) => {
  const root: Partial<Host> = { isDebian: true, isRoot: true };
  const noEngine = fakeHost(t, { docker: 'exit 1', 'apt-cache': POLICY }, root);
  assert.deepEqual(await dockerEngine.packages(noEngine), ['docker.io']);
  const noClient = fakeHost(t, { dockerd: '', 'apt-cache': POLICY }, root);
  assert.deepEqual(await dockerEngine.packages(noClient), ['docker-cli']);
});

test('a user who may not use the engine is told to join the group docker', async (t) => {
  const denied = 'echo "permission denied while trying to connect to the Docker daemon socket" >&2; exit 1';
  const message = await complaint(fakeHost(t, { docker: denied, dockerd: '' }), [dockerEngine]);
  assert.match(message, /sudo usermod -aG docker/);
});

test('the error for an image that cannot be had quotes the registry', async (t) => {
  const docker = `[ "$1" = version ] && { echo 26.1; exit 0; }
[ "$1" = pull ] && { echo "toomanyrequests: rate limit" >&2; exit 1; }
exit 1`;
  const message = await complaint(fakeHost(t, { docker }), [dockerEngine, baseImage('trixie')]);
  assert.match(message, /docker pull debian:trixie-slim failed: toomanyrequests: rate limit\n.*mmdebstrap/);
  assert.ok(!message.includes('Docker engine\n'));
});

test('with DOCKER_HOST, a missing client is installed, but no engine', async (t) => {
  const { env } = process;
  t.onTestFinished(() => void Object.assign(process, { env }));
  const host = fakeHost(t, { 'apt-cache': POLICY }, { isDebian: true, isRoot: true });
  process.env = { ...env, DOCKER_HOST: `unix://${host.folder}/engine` };
  assert.deepEqual(await dockerEngine.packages(host), ['docker-cli']);
  assert.deepEqual(await dockerEngine.packages(fakeHost(t, { docker: '' })), []);
});
