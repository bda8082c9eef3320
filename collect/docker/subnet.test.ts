import assert from 'node:assert/strict';
import { test } from 'vitest';
import { freeSubnet, isAddressRange } from './subnet.js';

const HEAD = 'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n';

test('the first network is free if there is only a default route', () => {
  assert.equal(
    freeSubnet(`${HEAD}eth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000\t0\t0\t0\n`),
    '172.28.77',
  );
});

test('the first network is free if a VPN replaces the default route by two halves', () => {
  const halves = ['00000000', '00000080'].map(
    (half) => `tun0\t${half}\t0100080A\t0003\t0\t0\t0\t00000080\t0\t0\t0\n`,
  );
  assert.equal(freeSubnet(HEAD + halves.join('')), '172.28.77');
});

test('a network that another campaign may be taking is left out', () => {
  assert.equal(freeSubnet(HEAD, 1), '172.28.78');
});

test('a network that a route covers is left out', () => {
  const narrow = 'br0\t004D1CAC\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\n';
  assert.equal(freeSubnet(HEAD + narrow), '172.28.78');
});

test('if all networks are covered, the error says what to do', () => {
  const wide = 'br0\t00001CAC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0\n';
  assert.throws(() => freeSubnet(HEAD + wide), /--network.*VPN.*--runtime process/);
});

test('with --network, the search goes up to the end of the given range', () => {
  const wide = `${HEAD}tun0\t00001CAC\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0\n`;
  assert.equal(freeSubnet(wide, 1, '198.18.0.0/16'), '198.18.1');
  assert.equal(freeSubnet(wide, 0, '10.9.8.0/24'), '10.9.8');
  assert.throws(() => freeSubnet(wide, 1, '10.9.8.0/24'), / 10.9.8.0/);
  assert.deepEqual(
    ['198.18.0.0/16', '10.9.8.0/24', '10.9.8.7/24', '10.9.8.0/25', '10.300.0.0/16', 'eth0'].filter(
      isAddressRange,
    ),
    ['198.18.0.0/16', '10.9.8.0/24'],
  );
});
