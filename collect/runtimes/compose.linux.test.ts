import assert from 'node:assert/strict';
import { release } from 'node:os';
import { type TestContext, test } from 'vitest';
import { fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { mockEngine } from '../../test/helpers/fakes/mock-engine.js';
import type { ClusterSpec } from '../model/cluster.js';
import type { Load } from '../model/load.js';
import type { RuntimeOptions } from '../model/runtime.js';
import { composeRuntime } from './compose.js';
import { composeFile } from './parts/compose-file.js';

const registers: ClusterSpec = {
  release: 'trixie',
  workload: 'registers',
  workers: 1,
  durationS: 1,
  driver: 'raft1',
};

test('leftovers of a campaign are removed on its own engine, and on no other', async (t) => {
  const [here, there] = await Promise.all(
    ['here', 'there'].map((container) =>
      mockEngine(t, {
        '/containers/json': [{ Id: container, Names: [`/${container}`], Labels: {} }],
        '/networks': [{ Id: 'net', Name: 'a-network', Labels: {} }],
        '/volumes': { Volumes: [{ Name: 'a-volume', Labels: {} }] },
      }),
    ),
  );
  const runtime = composeRuntime('a', () => {}, {}, there!.engine);
  assert.deepEqual((await runtime.removeLeftovers()).slice(0, 3), ['there', 'a-network', 'a-volume']);
  assert.deepEqual(there!.requests.filter((one) => one.startsWith('DELETE')).slice(0, 3), [
    'DELETE /v1.41/containers/there',
    'DELETE /v1.41/networks/net',
    'DELETE /v1.41/volumes/a-volume',
  ]);
  assert.deepEqual(here!.requests, []);
});

test('a container keeps the address of a dead node, unless the scenario has address: goes', () => {
  const nodes = [{ name: 'raft1', address: { host: '172.28.77.11', port: 9001 } }];
  const servicesOf = (address?: 'goes') => {
    const load = { settings: {} } as Load;
    const spec = { ...registers, load, nodeSettings: { address, tcp_retries2: 5 } } as ClusterSpec;
    const setting = { nodes, spec, image: 'nodes', subnet: '172.28.77', campaign: 'a', volumes: new Map() };
    return (composeFile(setting) as { services: Record<string, Record<string, unknown>> }).services;
  };
  const networkOf = ({ networks, sysctls }: Record<string, unknown> = {}) => ({ networks, sysctls });
  const network = {
    networks: { cluster: { ipv4_address: '172.28.77.11' } },
    sysctls: { 'net.ipv4.tcp_retries2': '5' },
  };
  const { raft1, 'raft1-address': holder, ...others } = servicesOf();
  assert.deepEqual([raft1!['network_mode'], raft1!['networks']], ['service:raft1-address', undefined]);
  assert.deepEqual(networkOf(holder), network);
  assert.deepEqual(Object.keys(others), ['client-address']);
  const alone = servicesOf('goes');
  assert.deepEqual(Object.keys(alone), ['raft1', 'client-address']);
  assert.deepEqual(networkOf(alone['raft1']), network);
});

/** A runtime in which `docker compose up` is replaced by a script. */
async function runtimeWith(t: TestContext, up: string, place: RuntimeOptions = {}) {
  const { path } = fakeHost(t, { docker: `[ "$2" = version ] && echo 2.40 || { ${up}; }` });
  const usual = process.env['PATH'];
  t.onTestFinished(() => {
    process.env['PATH'] = usual;
  });
  process.env['PATH'] = path;
  const { engine } = await mockEngine(t, {
    '/info': { KernelVersion: release(), OperatingSystem: 'Debian' },
    '/containers/json': [],
    '/networks': [],
    '/volumes': { Volumes: [] },
  });
  return composeRuntime('a', () => {}, place, engine);
}

test('if all addresses are in use, the error has the engine’s message and says what to do', async (t) => {
  const overlap = 'invalid pool request: Pool overlaps with other one on this address space';
  const runtime = await runtimeWith(t, `echo '${overlap}' >&2; exit 1`);
  await assert.rejects(runtime.up(registers), {
    name: 'UserError',
    message: /Pool overlaps .*--network.*VPN.*--runtime process$/,
  });
});

test('if Docker has given all of 172.28.0.0/16 to a network without a route, the nodes get other addresses', async (t) => {
  const up = `case "$(/bin/cat)" in *172.28.*) echo 'Pool overlaps' ;; *198.18.0.11*) echo 'got as far as 198.18.0.11' ;; esac; exit 1`;
  const runtime = await runtimeWith(t, up);
  await assert.rejects(runtime.up(registers), /got as far as 198.18.0.11/);
});

test('if the kernel sends packets for the nodes elsewhere, the run fails at once', async (t) => {
  const runtime = await runtimeWith(t, 'true', { network: '127.9.9.0/24' });
  await assert.rejects(runtime.up(registers), /127.9.9.11 .* lo .*VPN/);
});
