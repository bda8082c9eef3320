import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test, vi } from 'vitest';
import { composeProject } from '../../../test/helpers/clusters/compose-project.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { localEngine } from '../../docker/api.js';
import { prepareImages } from './images.js';
import { readCompose } from './read.js';

test('variables come from .env and the shell as Compose reads them, and all values are secrets', async (t) => {
  vi.stubEnv('FROM_SHELL', 'shell-value');
  vi.stubEnv('PASSED', 'passed-value');
  vi.stubEnv('UNUSED', 'unused-value');
  t.onTestFinished(() => void vi.unstubAllEnvs());
  const stack = composeProject(t, {
    '.env': `PASSWORD=1e3\r\n# a comment\r\nexport URL="db://\${PASSWORD}/x"\r\n`,
    'db.env': 'TOKEN=0o14',
    'base/base.yml': `services: { base: { image: x, command: "run \${FROM_SHELL} \${UNSET:-default-value} $$UNUSED" } }`,
    'compose.yaml': `
      services:
        db:
          extends: { file: base/base.yml, service: base }
          build: { context: ., args: { A: argument-value } }
          env_file: db.env
          environment: [PASSED, PASSWORD]`,
  });
  const { variables, config, redact } = await readCompose(stack);
  assert.deepEqual(variables, {
    PASSWORD: '1e3',
    URL: 'db://1e3/x',
    FROM_SHELL: 'shell-value',
    PASSED: 'passed-value',
  });
  assert.deepEqual(config.services['db']!.environment, {
    PASSED: 'passed-value',
    PASSWORD: '1e3',
    TOKEN: '0o14',
  });
  const log = '1e3 0o14 shell-value passed-value default-value argument-value';
  assert.equal(redact(log), log.replace(/\S+/g, '[redacted]'));
});

test('the profiles of the nodes are started, and what other profiles have is not refused', async (t) => {
  const file = `
    services:
      db: { image: x, profiles: [cluster] }
      sentinel: { image: x, profiles: [cluster] }
      always: { image: x }
      debug: { image: x, profiles: [debug], privileged: true }`;
  const { config } = await readCompose(composeProject(t, { 'ops/a.yml': file }, { compose: ['ops/a.yml'] }));
  assert.deepEqual(Object.keys(config.services).sort(), ['always', 'db', 'sentinel']);
});

test('one message has all that cannot be isolated', async (t) => {
  const file = `
    services: { db: { image: x, privileged: true, volumes: ["./docker.sock:/s", "data:/data"] } }
    volumes: { data: { external: true } }`;
  await assertUserError(
    readCompose(composeProject(t, { 'docker-compose.yml': file })),
    /services.db.privileged: .*\n.*volumes.data.external: .*\n.*socket of Docker/,
  );
});

test('a missing file, a broken file and an unknown node are each named', async (t) => {
  const read = (files: Record<string, string>) => readCompose(composeProject(t, files));
  await assertUserError(read({}), /expected compose.yaml or docker-compose.yml beside it/);
  await assertUserError(read({ 'compose.yaml': 'services: { db: { imag: x } }' }), /cannot read.*imag/s);
  await assertUserError(
    read({ 'compose.yaml': 'services: { db1: { image: x } }' }),
    /`nodes`: db \(did you mean db1/,
  );
});

test('the name of an image is only redacted if a variable went into it', async (t) => {
  const nameOf = async (image: string) => {
    const files = { 'compose.yaml': `services: { db: { image: "${image}" } }`, '.env': 'TAG=trixie-slim' };
    const [db] = await prepareImages(await readCompose(composeProject(t, files)), localEngine(), () => {});
    return db!.name;
  };
  assert.equal(await nameOf('debian:trixie-slim'), 'debian:trixie-slim');
  assert.equal(await nameOf('debian:$TAG'), 'debian:[redacted]');
});

test('an image that cannot be pulled or built is named, with the cause', async (t) => {
  const registry = createServer((_, response) => response.writeHead(404).end()).listen(0, '127.0.0.1');
  t.onTestFinished(() => void registry.close());
  await once(registry, 'listening');
  const prepare = async (service: string, files = {}) => {
    const stack = composeProject(t, { 'compose.yaml': `services: { db: ${service} }`, ...files });
    return prepareImages(await readCompose(stack), localEngine(), () => {});
  };
  const image = `127.0.0.1:${(registry.address() as AddressInfo).port}/db:1`;
  await assertUserError(prepare(`{ image: "${image}" }`), /db:1 of db is not on this machine.*docker load/s);
  const broken = prepare('{ build: ./db }', { 'db/Dockerfile': 'FROM scratch\nCOPY missing.conf /' });
  await assertUserError(broken, /image of db could not be built from db:.*missing.conf/s);
});
