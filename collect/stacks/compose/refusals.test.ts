import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseConfig } from './config.js';
import { subnetRefusals } from './networks.js';
import { refusalsOf } from './refusals.js';

/** Returns the names of the refused settings. */
const refused = (file: string) => refusalsOf(parseConfig(file), ['db']).map((one) => one.split(': ')[0]);

test.each([
  ['privileged: true', 'privileged'],
  ['devices: [/dev/sda]', 'devices'],
  ['device_cgroup_rules: ["b 8:* rmw"]', 'device_cgroup_rules'],
  ['deploy: { resources: { reservations: { devices: [{}] } } }', 'deploy.resources.reservations.devices'],
  ['network_mode: host', 'network_mode'],
  ['network_mode: "container:production"', 'network_mode'],
  ['network_mode: "service:other"', 'network_mode'],
  ['pid: host', 'pid'],
  ['ipc: "container:production"', 'ipc'],
  ['uts: host', 'uts'],
  ['userns_mode: host', 'userns_mode'],
  ['cgroup: host', 'cgroup'],
  ['cap_add: [IPC_LOCK, cap_sys_admin]', 'cap_add'],
  ['cap_add: [ALL]', 'cap_add'],
  ['security_opt: [systempaths=unconfined]', 'security_opt'],
  ['volumes_from: ["container:production:ro"]', 'volumes_from'],
  ['volumes: [{ type: cluster, source: a, target: /a }]', 'volumes'],
  ['volume_driver: nfs', 'volume_driver'],
  ['external_links: [production]', 'external_links'],
  ['provider: { type: cloud }', 'provider'],
  ['use_api_socket: true', 'use_api_socket'],
  ['post_start: [{ command: x, privileged: true }]', 'post_start.privileged'],
  ['build: { entitlements: [security.insecure] }', 'build.entitlements'],
  ['runtime: nvidia', 'runtime'],
  ['networks: { a: { ipv6_address: "fd00::1" } }', 'networks.a.ipv6_address'],
  ['deploy: { replicas: 3 }', 'deploy.replicas'],
  ['scale: 2', 'scale'],
  ['links: ["other:db"]', 'links'],
  ['setting_of_next_year: true', 'setting_of_next_year'],
])('a node with `%s` is refused', (setting, name) => {
  assert.deepEqual(refused(`services: { db: { ${setting} } }`), [`services.db.${name}`]);
});

test.each([
  ['volumes: { a: { external: true } }', 'volumes.a.external'],
  ['volumes: { a: { driver_opts: { o: bind, device: /srv } } }', 'volumes.a.driver_opts'],
  ['volumes: { a: { driver: rexray } }', 'volumes.a.driver'],
  ['networks: { a: { external: { name: production } } }', 'networks.a.external'],
  ['networks: { a: { driver: macvlan } }', 'networks.a.driver'],
  ['networks: { a: { ipam: { driver: dhcp } } }', 'networks.a.ipam.driver'],
  ['secrets: { a: { external: true } }', 'secrets.a.external'],
])('`%s` is refused', (file, name) => {
  assert.deepEqual(refused(file), [name]);
});

test('what stays within the stack is not refused', () => {
  const file = `
    services:
      db: { privileged: false, cap_add: [IPC_LOCK], ipc: shareable, ports: ["1:1"], x-note: 1 }
      sidecar: { network_mode: "service:db", pid: "service:db", volumes_from: ["service:db:ro"] }
      sentinel: { deploy: { replicas: 3 } }
    networks: { a: { driver_opts: { com.docker.network.driver.mtu: 1400 } } }`;
  assert.deepEqual(refused(file), []);
});

test('a fixed subnet is refused if this machine is in it', () => {
  const routes = 'head\nbr0\t00001CAC\t0\t1\t0\t0\t0\t0000FFFF\ntun0\t0000000A\t0\t1\t0\t0\t0\t000000FF\n';
  const isRefused = (subnet: string) =>
    subnetRefusals(parseConfig(`networks: { a: { ipam: { config: [{ subnet: "${subnet}" }] } } }`), routes)
      .length > 0;
  const subnets = [
    '172.28.0.0/16',
    '172.28.5.0/24',
    '172.16.0.0/12',
    '172.29.0.0/16',
    '10.5.0.0/16',
    'fd00::/64',
  ];
  assert.deepEqual(subnets.filter(isRefused), subnets.slice(0, 3));
});
