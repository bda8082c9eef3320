import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { composeProject } from '../../../test/helpers/clusters/compose-project.js';
import { findCompose } from '../../docker/compose-command.js';
import { readCompose } from './read.js';

async function refusalOf(t: TestContext, file: string) {
  const stack = composeProject(t, { 'compose.yaml': file });
  const message = await readCompose(stack).then(
    () => assert.fail('not refused'),
    (error: Error) => error.message,
  );
  /** Does what the message says. */
  const follow = () => {
    const compose = JSON.parse(/compose: (\[.*\])/.exec(message)![1]!.replaceAll("'", '"'));
    writeFileSync(join(stack.folder, compose.at(-1)), message.split('\n\n')[1]!);
    return readCompose({ ...stack, description: { ...stack.description, compose } });
  };
  return { message, follow };
}

test('the override that a refusal prints is accepted', async (t) => {
  const { follow } = await refusalOf(
    t,
    `services:
       db:
         image: x
         privileged: true
         pid: host
         ipc: host
         userns_mode: host
         networks: [lan]
         volumes: ["/var/run/docker.sock:/var/run/docker.sock", "data:/data", "/proc:/host/proc:ro"]
       my.agent: { image: x, network_mode: host }
     networks: { lan: { driver: macvlan, driver_opts: { parent: eth0 } } }
     volumes: { data: { external: true } }`.replace(/^ {5}/gm, ''),
  );
  const { db } = (await follow()).config.services;
  assert.deepEqual(
    db!.volumes!.map(({ type }) => type),
    ['volume', 'volume', 'volume'],
  );
});

test('lists need a tag, which Compose 1 lacks', async (t) => {
  const { message, follow } = await refusalOf(
    t,
    `{ services: { db: { image: x, cap_add: [IPC_LOCK, SYS_ADMIN], devices: ["/dev/null:/dev/a"], volumes: ["data:/data"] } },
       volumes: { data: { driver_opts: { type: tmpfs } } } }`,
  );
  assert.match(message, /cap_add: !override \[ IPC_LOCK \]/);
  assert.match(message, /devices: !reset null.*driver_opts: !reset null/s);
  if ((await findCompose()).version.startsWith('1.')) assert.match(message, /in a copy of the Compose file/);
  else assert.deepEqual((await follow()).config.services['db']!.cap_add, ['IPC_LOCK']);
});

test('a profile is only advised where it leaves the service out', async (t) => {
  const file = (more: string) =>
    `services: { db: { image: x, ${more} }, agent: { image: x, privileged: true } }`;
  assert.match((await refusalOf(t, file(''))).message, /does not need agent.*profiles/);
  const { message } = await refusalOf(t, file('depends_on: [agent]'));
  assert.match(message, /agent starts even with a profile.*: db/);
  assert.doesNotMatch(message, /profiles: /);
});
