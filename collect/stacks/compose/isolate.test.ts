import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseConfig, printConfig } from './config.js';
import { type IsolateOptions, isolate } from './isolate.js';
import { clientAddressIn } from './networks.js';
import { selectServices } from './select.js';

function copyOf(file: string, options: Partial<IsolateOptions> = {}) {
  const config = selectServices(parseConfig(file), { nodes: ['db'], proxies: [], profiles: [] });
  return isolate(config, {
    project: 'copy',
    folder: '/mine',
    nodes: ['db'],
    labels: { campaign: 'a' },
    imageIds: new Map(Object.keys(config.services).map((name) => [name, `id-of-${name}`])),
    holderImage: 'holder',
    disks: new Map(),
    nodeSysctls: {},
    copyOf: (path) => `/scratch${path}`,
    nameServerIn: (network) => `client-in-${network}`,
    ...options,
  });
}

test('a mount keeps its label for SELinux, in the form that every Compose takes', () => {
  const mounts = '["/conf:/a:ro,z", { type: bind, source: /data, target: /b, bind: { selinux: Z } }]';
  const { db } = copyOf(`services: { db: { volumes: ${mounts} } }`).services;
  assert.deepEqual(JSON.parse(printConfig(db!)).volumes, ['/scratch/conf:/a:ro,z', '/scratch/data:/b:rw,Z']);
});

test('a service loses what would publish it, or make another program pick it up', () => {
  const { app } = copyOf(`
    services:
      db: {}
      app:
        image: mine
        build: { context: /mine }
        container_name: my-app
        ports: ["80:80"]
        labels: { traefik.http.routers.a.rule: x }
        logging: { driver: syslog }
        cgroup_parent: production
        dns: [192.0.2.1]
        extra_hosts: ["host=host-gateway", "old:host-gateway", "a=10.0.0.1"]
        mem_limit: 1g`).services;
  assert.deepEqual(JSON.parse(printConfig(app!)), {
    image: 'id-of-app',
    labels: { campaign: 'a', 'dqlite-reliability.service': 'app' },
    logging: { driver: 'json-file' },
    networks: { default: { aliases: ['app', 'my-app'] } },
    dns: ['client-in-default'],
    dns_search: ['.'],
    extra_hosts: ['a=10.0.0.1'],
    mem_limit: '1g',
    depends_on: {},
    security_opt: [],
    volumes: [],
  });
});

test('networks and volumes lose their names, and mounts, secrets and configs are copies', () => {
  const { services, networks, volumes, secrets, configs } = copyOf(`
    services:
      db:
        volumes: ["data:/data:rw", "/mine/a.conf:/a.conf:ro,z", /cache]
        secrets: [{ source: key }]
        configs: [{ source: text }]
    networks: { default: { name: production } }
    volumes: { data: { name: production }, unused: { external: true } }
    secrets: { key: { file: /mine/key, name: production } }
    configs: { text: { content: hello } }`);
  assert.deepEqual(services['db']!.volumes, [
    { type: 'volume', source: 'data', target: '/data', read_only: false },
    {
      type: 'bind',
      source: '/scratch/mine/a.conf',
      target: '/a.conf',
      read_only: true,
      bind: { selinux: 'z' },
    },
    { type: 'volume', target: '/cache' },
  ]);
  assert.deepEqual(networks, { default: { external: true, name: 'copy_default' } });
  assert.deepEqual(volumes, { data: { labels: { campaign: 'a' } } });
  assert.deepEqual(
    [secrets, configs],
    [{ key: { file: '/scratch/mine/key' } }, { text: { content: 'hello' } }],
  );
});

test('the holder of a node has its names, its address and the settings of its network', () => {
  const file = `
    services:
      db:
        hostname: first
        networks: { back: { ipv4_address: 10.0.0.5, aliases: [primary] } }
        sysctls: { net.core.somaxconn: 99, kernel.shmmax: 1 }
      db-address: { links: ["db:database"] }
      sidecar: { network_mode: "service:db" }
    networks: { back: }`;
  const { db, sidecar, 'db-address-2': holder } = copyOf(file, { nodeSysctls: { 'net.a': '5' } }).services;
  assert.deepEqual(holder!.networks, {
    back: { ipv4_address: '10.0.0.5', aliases: ['db', 'database', 'primary'] },
  });
  assert.deepEqual(
    [holder!['hostname'], holder!.sysctls],
    ['first', { 'net.core.somaxconn': '99', 'net.a': '5' }],
  );
  assert.deepEqual(
    [db!.networks, db!['hostname'], db!.sysctls],
    [undefined, undefined, { 'kernel.shmmax': '1' }],
  );
  assert.deepEqual(
    [db!.network_mode, sidecar!.network_mode],
    ['service:db-address-2', 'service:db-address-2'],
  );
  assert.deepEqual(Object.keys(sidecar!.depends_on!), ['db']);
});

test('a disk replaces the data folder of a node, also for a service that prepares that folder', () => {
  const file = `
    services: { db: { volumes: ["data:/data/"] }, init: { volumes: ["data:/prepare"] } }
    volumes: { data: }`;
  const { db, init } = copyOf(file, {
    disks: new Map([['db', { volume: 'disk', target: '/data' }]]),
  }).services;
  const disk = { type: 'volume', source: 'disk', read_only: false, volume: { nocopy: false } };
  assert.deepEqual(db!.volumes, [{ ...disk, target: '/data' }]);
  assert.deepEqual(init!.volumes, [{ ...disk, target: '/prepare' }]);
});

test('the client takes an address that no service asks for', () => {
  const config = parseConfig(`
    services: { db: { networks: { a: { ipv4_address: 10.0.0.253 } } } }
    networks: { a: { ipam: { config: [{ subnet: 10.0.0.0/24, gateway: 10.0.0.254 }] } }, b: }`);
  assert.deepEqual([clientAddressIn(config, 'a'), clientAddressIn(config, 'b')], ['10.0.0.252', undefined]);
});
