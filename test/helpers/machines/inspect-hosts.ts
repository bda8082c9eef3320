// Asks the kernel and the Docker engines of test hosts, and not the collector, what is on them.

import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { execa } from 'execa';
import { Engine } from '../../../collect/docker/api.js';
import { pollUntil } from '../../../collect/observe/clock.js';
import { thisHost } from '../../../src/setup/host.js';
import type { SimulatedHosts } from './hosts-bed.js';

const OVERLAY_PORT = 9001;
const SHOW_DELAYS = ['sh', '-ec', 'tc qdisc show dev eth0; iptables -w -t mangle -S'];
const DELAY = /netem|NFQUEUE/;
const SHOW_NETWORK = ['sh', '-ec', 'iptables-save; tc qdisc show; ip -details -oneline link; ss -Hlnut'];
const NETWORK_LEFTOVER = /DQLITE|NFQUEUE|netem|vxlan|:9001\b/;
/** A host gives up a silent collector after 60 s. */
const CLEAN_UP_MS = 90_000;

/** Waits until the hosts have no container, volume, firewall rule, device or open port of a campaign. */
export async function assertHostsBecomeClean(bed: SimulatedHosts, hosts = bed.hosts): Promise<void> {
  const leftovers = async () => (await Promise.all(hosts.map((host) => leftoversOn(bed, host)))).flat();
  await pollUntil(async () => (await leftovers()).length === 0, { everyMs: 1000, forMs: CLEAN_UP_MS });
  assert.deepEqual(await leftovers(), []);
}

async function leftoversOn(bed: SimulatedHosts, host: number): Promise<string[]> {
  const network = await bed.run(host, SHOW_NETWORK);
  const inNetwork = network.split('\n').filter((line) => NETWORK_LEFTOVER.test(line));
  return [...(await dockerObjects(bed.socket(host))), ...inNetwork].map((line) => `h${host}: ${line}`);
}

/** Returns a line with the name and labels of each container, volume and added network of an engine. */
export async function dockerObjects(socket: string): Promise<string[]> {
  const listings = [
    ['ps', '--all', '--format', 'container {{.Names}} {{.Labels}}'],
    ['volume', 'ls', '--format', 'volume {{.Name}} {{.Labels}}'],
    ['network', 'ls', '--filter', 'type=custom', '--format', 'network {{.Name}} {{.Labels}}'],
  ];
  const results = await Promise.all(
    listings.map((args) => execa('docker', ['-H', `unix://${socket}`, ...args], { lines: true })),
  );
  return results.flatMap(({ stdout }) => stdout);
}

export async function isAnyNodeDelayed(bed: SimulatedHosts): Promise<boolean> {
  const pids = await Promise.all(bed.hosts.map((host) => nodePids(bed.socket(host))));
  // a node may have ended meanwhile
  const options = { env: { PATH: thisHost().path }, reject: false };
  for (const pid of pids.flat()) {
    const { stdout } = await execa('nsenter', ['--target', String(pid), '--net', ...SHOW_DELAYS], options);
    if (DELAY.test(stdout)) return true;
  }
  return false;
}

async function nodePids(socket: string): Promise<number[]> {
  const engine = new Engine(async () => socket);
  const containers = await engine.call<{ Id: string; Labels: Record<string, string> }[]>(
    'GET',
    '/containers/json',
  );
  const nodes = containers.filter(({ Labels }) => Labels['dqlite-reliability.node']);
  const results = await Promise.allSettled(
    nodes.map(({ Id }) => engine.call<{ State: { Pid: number } }>('GET', `/containers/${Id}/json`)),
  );
  const pids = results.flatMap((result) => (result.status === 'fulfilled' ? result.value.State.Pid : []));
  return pids.filter((pid) => pid > 0);
}

/** Whether a delay hits the own interface of a host. */
export async function isAnyHostDelayed(bed: SimulatedHosts): Promise<boolean> {
  const listings = await Promise.all(bed.hosts.map((host) => bed.run(host, SHOW_DELAYS)));
  return listings.some((listing) => DELAY.test(listing));
}

/** Whether a host's firewall lets a packet from the bridge's address through to the overlay's port. */
export async function acceptsUnlistedAddress(bed: SimulatedHosts, host: number): Promise<boolean> {
  // without a target, a rule only counts. That in `mangle` comes before the firewall, and that in `filter` after it
  const counter = ['INPUT', '-s', bed.bridgeAddress, '-p', 'udp', '--dport', String(OVERLAY_PORT)];
  const tables = ['mangle', 'filter'];
  const iptables = (table: string, ...args: string[]) =>
    bed.run(host, ['iptables', '-w', '-t', table, ...args]);
  const hasCounted = async (table: string) => {
    const rules = (await iptables(table, '-nvx', '-L', 'INPUT')).split('\n');
    return Number.parseInt(rules.at(-1) ?? '', 10) > 0;
  };
  for (const table of tables) await iptables(table, '-A', ...counter);
  const socket = createSocket('udp4').bind(0, bed.bridgeAddress);
  try {
    socket.send('hello', OVERLAY_PORT, bed.address(host));
    assert.ok(
      await pollUntil(() => hasCounted('mangle'), { everyMs: 50, forMs: 10_000 }),
      'no packet arrived',
    );
    return await hasCounted('filter');
  } finally {
    socket.close();
    for (const table of tables) await iptables(table, '-D', ...counter);
  }
}
