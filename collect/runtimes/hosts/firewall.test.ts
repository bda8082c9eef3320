import assert from 'node:assert/strict';
import { test } from 'vitest';
import { CREATE_CHAINS, REMOVE_CHAINS, restrictToCluster } from './firewall.js';

test('a fault only drops packets of the cluster', () => {
  assert.equal(
    restrictToCluster('iptables -w -I INPUT -j DROP && iptables -w -I OUTPUT -d 10.0.0.1 -j DROP'),
    'iptables -w -I DQLITE-IN -j DROP && iptables -w -I DQLITE-OUT -d 10.0.0.1 -j DROP',
  );
});

test('only the packets that the cluster’s rules have dropped are counted', () => {
  assert.equal(
    restrictToCluster('iptables -w -L -v -x -n'),
    'iptables -w -L DQLITE-IN -v -x -n; iptables -w -L DQLITE-OUT -v -x -n',
  );
});

test('every rule that is added is removed again', () => {
  const made = [...CREATE_CHAINS.matchAll(/-I (\S+ -p tcp --\S+ 9001 -j \S+)/g)].map(([, rule]) => rule);
  assert.equal(made.length, 4);
  for (const rule of made) assert.ok(REMOVE_CHAINS.includes(`-D ${rule}`), rule);
});

test('pings pass the rules of faults, because they are the evidence of a partition', () => {
  for (const rule of [
    'INPUT -p icmp --icmp-type echo-request -j DQLITE-IN',
    'OUTPUT -p icmp --icmp-type echo-request -j DQLITE-OUT',
  ]) {
    assert.ok(CREATE_CHAINS.includes(`-I ${rule}`), rule);
    assert.ok(REMOVE_CHAINS.includes(`-D ${rule}`), rule);
  }
});
