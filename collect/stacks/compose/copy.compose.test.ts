import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { execa } from 'execa';
import { beforeAll, test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { composeProject } from '../../../test/helpers/clusters/compose-project.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { localEngine } from '../../docker/api.js';
import { imageName } from '../../image/build.js';
import { type Copy, logsOfCopy, startCopy } from './copy.js';
import { prepareImages, type ServiceImage } from './images.js';
import { readCompose, type StackCompose } from './read.js';
import { removeAbandonedCopies, removeCopy } from './remove.js';
import { runCompose } from './run-compose.js';

const DEBIAN = 'debian:trixie-slim';
const engine = localEngine();
/** The name of the user's project, container, image, network and volume. */
const mine = `test-mine-${process.pid}`;
const campaign = `test-copy-${process.pid}`;
const label = `dqlite-reliability.campaign=${campaign}`;
const options = { engine, campaign, label, holderImage: DEBIAN };

const FILES = {
  '.env': `COMPOSE_PROJECT_NAME=${mine}\nPASSWORD=hunter2\n`,
  'db.env': "GREETING='costs $5'\n",
  'token.txt': 'tok-123456\n',
  'data/db1/key': 'real',
  'conf/name': 'from-conf',
  'db/Dockerfile': `FROM ${DEBIAN}\nCOPY serve.pl /\nRUN install -d -o 999 -m 750 /data && echo first >/data/seed`,
  'db/serve.pl': `use IO::Socket::INET; $server = IO::Socket::INET->new(LocalPort => 7000, Listen => 9);
    while ($client = $server->accept) { print $client \`cat /data/key\`; close $client }`,
  'compose.yaml': `
    x-db: &db
      image: ${mine}
      command: sh -c 'echo "login $$PASSWORD $$(cat /run/secrets/token)"; exec perl /serve.pl'
      environment: ["PASSWORD=\${PASSWORD}"]
      env_file: db.env
      secrets: [token]
      restart: unless-stopped
      depends_on: { init: { condition: service_completed_successfully } }
    services:
      init:
        image: ${DEBIAN}
        command: sh -c 'echo $$HOSTNAME >>/shared/starts'
        volumes: ["shared:/shared"]
        network_mode: none
      db1:
        <<: *db
        build: ./db
        container_name: ${mine}
        hostname: first
        networks: [back]
        volumes: ["./data/db1:/data", "./conf:/conf", "shared:/shared"]
        healthcheck: { test: [CMD, "true"], interval: 1s, timeout: 3s, retries: 30 }
        labels: [traefik.enable=true]
      db2:
        <<: *db
        networks: [back]
        volumes: [/data]
        tmpfs: /scratch
        mem_limit: 100m
      sidecar:
        image: ${DEBIAN}
        command: sleep infinity
        network_mode: service:db1
        profiles: [extra]
      proxy:
        image: ${DEBIAN}
        command: sleep infinity
        tty: true
        links: ["db1:primary"]
        depends_on: { db1: { condition: service_healthy } }
        extra_hosts: ["host.docker.internal:host-gateway"]
        networks: [front, back]
    networks: { front: , back: { name: ${mine} } }
    volumes: { shared: { name: ${mine} } }
    secrets: { token: { file: ./token.txt } }`,
};

const docker = async (...args: string[]) => (await execa('docker', args)).stdout;
const inspect = (id: string, format: string) => docker('inspect', '--format', format, id);
const inside = (id: string, script: string) => docker('exec', id, 'bash', '-c', script);
/** A script that prints what a server says, or `unreachable`. */
const ask = (host: string, port = 7000) =>
  `timeout 2 bash -c 'cat </dev/tcp/${host}/${port}' || echo unreachable`;
const idOf = (service: string) => copy.services.get(service)!.id;

async function listen(answer: string, host: string) {
  const server = createServer((socket) => socket.on('error', () => {}).end(answer)).listen(0, host);
  await once(server, 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

let folder: string;
let port: number;
let before: string;
let compose: StackCompose;
let images: ServiceImage[];
let copy: Copy;

const stateOfMine = async () =>
  [
    await inspect(mine, '{{.State.StartedAt}} {{.State.Status}}'),
    await docker('image', 'inspect', '--format', '{{.Id}}', mine),
    await inside(mine, 'cat /shared/starts /conf/name; ls /data'),
    await text(connect(port, '127.0.0.1')),
  ].join('\n');

beforeAll(async () => {
  const free = await listen('', '127.0.0.1');
  port = free.port;
  free.server.close();
  const override = `services: { db1: { ports: ["127.0.0.1:${port}:7000"] } }`;
  const stack = composeProject(
    afterFile,
    { ...FILES, 'compose.override.yaml': override },
    { nodes: ['db1', 'db2'], proxies: ['proxy'], profiles: ['extra'], data: '/data' },
  );
  folder = stack.folder;
  chmodSync(join(folder, 'conf/name'), 0o640);
  afterFile.onTestFinished(async () => {
    await removeCopy(engine, campaign, label);
    await runCompose(['down', '--volumes', '--timeout', '0'], { cwd: folder });
    const ours = await docker(
      'image',
      'inspect',
      '--format',
      '{{join .RepoTags " "}}',
      compose.imageIds.get('db1')!,
    );
    await docker('rmi', mine, ...ours.split(' '));
  });
  await docker('build', '--label', 'built-by=user', '-t', mine, join(folder, 'db'));
  const started = await runCompose(['up', '-d', 'db1'], { cwd: folder });
  assert.ok(!started.failed, started.all);

  before = await stateOfMine();
  compose = await readCompose(stack);
  images = await prepareImages(compose, engine, () => {});
  copy = await startCopy(compose, {
    ...options,
    holderImage: imageName('network-tools', 'trixie'),
    nodeDisks: { target: '/data', volumeMB: 64 },
    nodeSysctls: { 'net.ipv4.tcp_retries2': '5' },
    clientSysctls: { 'net.ipv4.tcp_retries2': '6' },
  });
});

test('the copy has all services, and builds their image once under a name of its own', async () => {
  assert.deepEqual([...copy.services.keys()], ['db1', 'db2', 'init', 'proxy', 'sidecar']);
  assert.deepEqual(
    [...copy.services.values()].map(({ addresses }) => addresses.length),
    [1, 1, 0, 2, 0],
  );
  const [db1, db2] = ['db1', 'db2'].map((name) => images.find(({ service }) => service === name)!);
  assert.deepEqual([db2!.name, db2!.id], [mine, db1!.id]);
  assert.equal(await inspect(idOf('db2'), '{{.Image}}'), db1!.id);
  assert.ok(!before.includes(db1!.id));
});

test('a node has its settings, copies of its mounts, a new volume, and none of the real data', async () => {
  const script = `echo "$HOSTNAME $GREETING"; ls /data; stat -c '%a %u' /conf/name; wc -l </shared/starts
    cat /proc/sys/net/ipv4/tcp_retries2`;
  assert.deepEqual((await inside(idOf('db1'), script)).split('\n'), [
    'first costs $5',
    `640 ${process.getuid!()}`,
    '1',
    '5',
  ]);
  assert.equal(await inspect(idOf('db1'), '{{index .Config.Labels "traefik.enable"}}'), 'false');
});

test('a disk gets the owner, mode and content of a new volume', async () => {
  assert.equal(await inside(idOf('db2'), `stat -c '%u %a' /data`), '999 750');
  assert.match(await inside(idOf('db2'), 'df --output=source /data'), /\/dev\/loop/);
  assert.equal(await inside(idOf('db2'), 'ls /data'), 'seed');
});

test('all names of a node lead to the copy, and writes there do not reach the user’s stack', async () => {
  await inside(idOf('db1'), 'echo copy >/data/key; echo changed >/conf/name; echo more >>/shared/starts');
  const byEachName = ['db1', mine, 'primary'].map((name) => ask(name)).join('; ');
  assert.equal(await inside(idOf('proxy'), byEachName), 'copy\ncopy\ncopy');
  assert.equal(await inside(copy.clientHolderId, ask('db1')), 'copy');
  assert.equal(await inside(idOf('sidecar'), ask('127.0.0.1')), 'copy');
  assert.equal(await stateOfMine(), before);
});

test('the copy reaches neither a server of this machine nor the user’s stack', async (t) => {
  const { server, port } = await listen('host', '0.0.0.0');
  t.onTestFinished(() => void server.close());
  const ofMine = await inspect(mine, '{{range .NetworkSettings.Networks}}{{.Gateway}} {{.IPAddress}}{{end}}');
  const [gateway = '', realAddress = ''] = ofMine.split(' ');
  assert.equal(await inside(mine, ask(gateway, port)), 'host');
  const bridge = copy.services.get('db1')!.addresses[0]!.replace(/\d+$/, '1');
  const attempts = [
    ask(bridge, port),
    ask(gateway, port),
    ask('host.docker.internal', port),
    ask(realAddress),
  ];
  const script = `${attempts.map((one) => `(${one}) &`).join(' ')} wait`;
  const answers = await Promise.all(
    [idOf('db1'), idOf('proxy'), copy.clientHolderId].map((id) => inside(id, script)),
  );
  assert.deepEqual(answers.join('\n').split('\n'), Array(12).fill('unreachable'));
});

test('the look-up of an unknown name is answered, and does not wait for a time-out', async () => {
  // getent ends with 2 if there is no such name, and `timeout` with 124
  const script = 'RES_OPTIONS=timeout:30 timeout 20 getent ahosts db.production.invalid; echo $?';
  for (const id of [idOf('db1'), idOf('proxy'), copy.clientHolderId])
    assert.equal(await inside(id, script), '2');
});

test('logs have no secrets', async () => {
  assert.match((await logsOfCopy(engine, label, compose)).get('db1')!, /Z login \[redacted] \[redacted]\n/);
});

test('a dead node keeps its name and address', async () => {
  await docker('kill', idOf('db2'));
  const found = await inside(copy.clientHolderId, 'getent hosts db2');
  assert.equal(found.split(' ')[0], copy.services.get('db2')!.addresses[0]);
});

test('the copy of a running campaign is not taken for abandoned', async () => {
  assert.deepEqual(await removeAbandonedCopies(engine, new RegExp(`^${campaign}$`)), []);
  assert.equal(await inspect(idOf('db1'), '{{.State.Status}}'), 'running');
});

test('the removal takes the whole copy, with frozen nodes and files of root, and leaves the user’s stack as it was', async () => {
  await inside(idOf('db1'), 'mkdir -m 700 /data/private; touch /data/private/file');
  await docker('pause', idOf('db1'));
  const removed = await removeCopy(engine, campaign, label);
  assert.ok(removed.includes(copy.folder) && !existsSync(copy.folder));
  for (const kind of [
    ['ps', '--all'],
    ['network', 'ls'],
    ['volume', 'ls'],
  ])
    assert.equal(await docker(...kind, '--quiet', '--filter', `label=${label}`), '');
  assert.equal(await stateOfMine(), before);
  assert.deepEqual(readdirSync(join(folder, 'data/db1')), ['key']);
  assert.equal(readFileSync(join(folder, 'data/db1/key'), 'utf8'), 'real');
});

test('a stack that never gets healthy fails with the cause, and leaves its containers for their logs', async (t) => {
  const file = `
    services:
      db:
        image: ${DEBIAN}
        command: sh -c 'echo no quorum; sleep infinity'
        healthcheck: { test: [CMD, "false"], interval: 300ms, retries: 1 }
        networks: { default: { ipv4_address: 198.19.231.2 } }
      app: { image: "${DEBIAN}", depends_on: { db: { condition: service_healthy } } }
    networks: { default: { ipam: { config: [{ subnet: 198.19.231.0/24 }] } } }`;
  const broken = await readCompose(composeProject(t, { 'docker-compose.yml': file }));
  await prepareImages(broken, engine, () => {});
  await assertUserError(startCopy(broken, options), /could not be started: .*unhealthy.*\n {2}db: Up/s);
  assert.match((await logsOfCopy(engine, label, broken)).get('db')!, /no quorum/);
  await assertUserError(startCopy(broken, options), /198.19.231.0\/24 is in use/);
});
