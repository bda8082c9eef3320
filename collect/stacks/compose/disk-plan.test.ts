import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../../src/common/paths.js';
import { parseConfig } from './config.js';
import { planDisks } from './disk-plan.js';

const LOAD = { service: 'bench', file: '/results/log', hasSetUp: false };

function plan(services: object, folders: Record<string, string[]> = {}, load?: typeof LOAD) {
  const config = parseConfig(JSON.stringify({ services, volumes: { data: {} } }));
  const result = planDisks(
    config,
    { nodes: ['db'], ...(load && { load }) },
    new Map(Object.entries(folders)),
  );
  const mountsOf = (name: string) =>
    result.config.services[name]!.volumes!.map(({ type, source, target }) => `${type} ${source}:${target}`);
  return { ...result, mountsOf };
}

test('each place that a service can write gets a disk, but a mounted file stays', () => {
  const file = packagePath('package.json');
  const { mountsOf, volumes, refusals } = plan(
    {
      db: {
        volumes: ['data:/data', '/wal', '/home/me/files:/files', `${file}:/db.conf`, '/certs:/certs:ro'],
      },
      sentinel: { volumes: ['/home/me/files:/seen:ro'] },
    },
    { db: ['/data/', '/var/lib'], sentinel: ['/state'] },
  );
  assert.deepEqual(mountsOf('db'), [
    ...['volume data:/data', 'volume disk1:/wal', 'volume disk2:/files', `bind ${file}:/db.conf`],
    ...['bind /certs:/certs', 'volume disk3:/var/lib'],
  ]);
  assert.deepEqual(mountsOf('sentinel'), ['volume disk2:/seen', 'volume disk4:/state']);
  assert.deepEqual([...volumes.keys()], ['data', 'disk1', 'disk2', 'disk3', 'disk4']);
  assert.deepEqual([volumes.get('disk2'), refusals], ['/home/me/files', []]);
});

test('a service that loses its power keeps its address', () => {
  const networks = { default: {} };
  assert.deepEqual(
    plan({ db: { networks }, sentinel: { networks }, proxy: { networks } }, { sentinel: ['/state'] }).held,
    ['sentinel'],
  );
});

test('what cannot lose its power is refused with its path', () => {
  const shared = plan({ db: { volumes: ['data:/data'] }, bench: { volumes: ['data:/db:ro'] } }, {}, LOAD);
  assert.match(shared.refusals.join(), /db shares the volume at \/data with bench/);
  const replicated = plan({ db: {}, sentinel: { scale: 3 } }, { sentinel: ['/state'] });
  assert.match(replicated.refusals.join(), /sentinel writes to \/state, and its replicas/);
});

test('the load keeps its power, and so does a service that only shares its volume', () => {
  const { volumes, held, refusals } = plan(
    {
      db: { volumes: ['data:/data'] },
      bench: { volumes: ['results:/results', '/scratch'] },
      viewer: { volumes: ['results:/results'], networks: { default: {} } },
    },
    {},
    LOAD,
  );
  assert.deepEqual([[...volumes.keys()], held, refusals], [['data'], [], []]);
});

test('a folder in memory gets no disk', () => {
  assert.deepEqual(plan({ db: { tmpfs: ['/data:size=1g'] } }, { db: ['/data'] }).mountsOf('db'), []);
});

test('a mounted folder becomes a writable volume with a free name, and without the files of the image', () => {
  const services = { db: { volumes: [{ type: 'bind', source: '/home/me/files', target: '/files' }] } };
  const original = parseConfig(JSON.stringify({ services, volumes: { disk0: {} } }));
  assert.deepEqual(planDisks(original, { nodes: ['db'] }, new Map()).config.services['db']?.volumes, [
    { type: 'volume', source: 'disk1', target: '/files', read_only: false, volume: { nocopy: true } },
  ]);
});

test('the Compose file declares each new volume', () => {
  assert.deepEqual(plan({ db: { volumes: ['/wal'] } }).config.volumes, { data: {}, disk0: {} });
});
