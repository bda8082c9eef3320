import assert from 'node:assert/strict';
import { test } from 'vitest';
import { freeSubnets, isAddressRange } from './subnet.js';

const HEAD = 'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n';

const COVERS_172_28 = 'tun0\t00001CAC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0\n';
const firstFree = (routes: string) => freeSubnets(undefined, HEAD + routes)[0];

test('the first network is free if there is only a default route', () => {
  assert.equal(firstFree('eth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000\t0\t0\t0\n'), '172.28.77');
});

test('the first network is free if a VPN replaces the default route by two halves', () => {
  const halves = ['00000000', '00000080'].map(
    (half) => `tun0\t${half}\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0\n`,
  );
  assert.equal(firstFree(halves.join('')), '172.28.77');
});

test('the next network follows, because another campaign may be taking the first', () => {
  assert.equal(freeSubnets(undefined, HEAD)[1], '172.28.78');
});

test('a network that a route covers is left out', () => {
  assert.equal(firstFree('br0\t004D1CAC\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\n'), '172.28.78');
  assert.equal(firstFree(COVERS_172_28), '198.18.0');
});

test('if all networks are covered, the error says what to do', () => {
  const covers198_18 = 'tun0\t000012C6\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0\n';
  assert.throws(() => firstFree(COVERS_172_28 + covers198_18), /--network.*VPN.*--runtime process/);
});

test('with --network, the search goes up to the end of the given range, and no further', () => {
  assert.deepEqual(freeSubnets('10.9.8.0/23', HEAD), ['10.9.8', '10.9.9']);
  assert.throws(() => freeSubnets('172.28.5.0/24', HEAD + COVERS_172_28), / 172.28.5.0/);
  assert.deepEqual(
    ['198.18.0.0/16', '10.9.8.0/24', '10.9.8.7/24', '10.9.8.0/25', '10.300.0.0/16', 'eth0'].filter(
      isAddressRange,
    ),
    ['198.18.0.0/16', '10.9.8.0/24'],
  );
});
