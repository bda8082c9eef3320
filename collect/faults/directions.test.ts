import assert from 'node:assert/strict';
import { test } from 'vitest';
import { MECHANICS } from './index.js';
import type { FaultContext } from './parts/fault.js';

/** The rules that faults may use. The groups are: verb, chain, loopback, peer, probability, tag. */
const RULE =
  /^iptables -w (?:-t mangle )?-([ID]) (INPUT(?! ! -o| -d)|OUTPUT(?! ! -i| -s))( ! -[io] lo)?(?: -[sd] (\S+))?(?: -m statistic --mode random --probability (\S+))? -j (?:DROP|NFQUEUE .*?)(?: -m comment --comment (\S+))?$/;

/** Simulates the firewalls of five nodes, whose names are also their addresses. a leads. x stands for the client. */
function network() {
  const nodes = [...'abcde'].map((name) => ({ name, address: { host: name, port: 9001 } }));
  const stopped = new Set<string>();
  const rules = new Map<string, RegExpExecArray>();
  const matches = (host: string, chain: string, peer: string) =>
    [...rules].some(
      ([key, [, , ownChain, sparesLoopback, onlyPeer = peer]]) =>
        key.startsWith(host) &&
        ownChain === chain &&
        onlyPeer.split(',').includes(peer) &&
        !(sparesLoopback && peer === host),
    );
  const isHit = (from: string, to: string) => matches(from, 'OUTPUT', to) || matches(to, 'INPUT', from);
  const reaches = (a: string, b: string) => !isHit(a, b) && !isHit(b, a);
  const run = (host: string, line: string) => {
    const pinged = /^for host in (.*?);/.exec(line)?.[1]?.match(/\S+/g);
    if (pinged) return 'reached\n'.repeat(pinged.filter((peer) => reaches(host, peer)).length);
    // each rule has dropped 10 packets
    if (line.startsWith('iptables -w -L'))
      return [...rules.values()].map((rule) => `  10  600 DROP /* ${rule[6]} */`).join('\n');
    for (const command of line.split(/ && |; /).filter((one) => one.startsWith('iptables'))) {
      const rule = RULE.exec(command);
      assert.ok(rule, `unknown rule: ${command}`);
      const key = `${host} ${command.replace(/ -[ID] /, ' ')}`;
      if (rule[1] === 'I') rules.set(key, rule);
      else assert.ok(rules.delete(key), `no such rule: ${command}`);
    }
    return '';
  };
  const cluster = {
    nodes,
    state: async ({ name }: { name: string }) => ({ running: !stopped.has(name) }),
    networkShell: async ({ name }: { name: string }) => ({
      run: async (line: string) => run(name, line),
      close: async () => {},
    }),
  };
  const hosts = [...'abcdex'];
  const pairs = hosts.flatMap((from) => hosts.map((to) => [from, to] as const));
  return {
    stopped,
    rules,
    node: (name: string) => nodes.find((one) => one.name === name)!,
    prepare: (kind: keyof typeof MECHANICS) =>
      MECHANICS[kind].prepare({ cluster, severity: 5 } as unknown as FaultContext),
    /** The directions in which packets are dropped or delayed, such as `a>b`. */
    directionsHit: () => pairs.filter(([from, to]) => isHit(from, to)).map((pair) => pair.join('>')),
  };
}

const INTO_C = ['a>c', 'b>c', 'd>c', 'e>c', 'x>c'];
const OUT_OF_C = ['c>a', 'c>b', 'c>d', 'c>e', 'c>x'];
const bothWays = (links: string) => links.split(' ').flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]);

test.for([
  ['network-cut', 'c', [...INTO_C, ...OUT_OF_C]],
  ['network-cut-peers', 'c', bothWays('ac bc cd ce')],
  ['network-cut-in', 'c', INTO_C],
  ['network-cut-out', 'c', OUT_OF_C],
  ['network-loss', 'c', INTO_C],
  ['network-cut-link', 'c', bothWays('ac')],
  ['network-cut-link', 'a', bothWays('ab')],
  ['network-cut-link-out', 'c', ['c>a']],
  ['network-cut-link-out', 'a', ['a>b']],
  ['network-loss-link', 'c', ['a>c']],
  ['network-delay-link', 'c', ['a>c']],
  ['partition-chained', 'c', bothWays('ad ae bc be cd ce')], // leaves c-a-b-d-e
  ['partition-constrained', 'c', bothWays('ab ac ad ae bd be de')],
  ['partition-quorum-loss', 'c', bothWays('ab ad ae bd be de')],
] as const)(
  '%s on node %s hits only its directions, and leaves no rule',
  async ([kind, target, expected]) => {
    const { node, prepare, directionsHit, rules } = network();
    const fault = await prepare(kind);
    await fault.inject(node(target), node('a'));
    assert.deepEqual(directionsHit(), expected.toSorted());
    await fault.lift(node(target));
    assert.deepEqual([...rules.keys()], []);
  },
);

test('a link and a chain begin at the node that leads, even if it is not the first', async () => {
  for (const [kind, expected] of [
    ['network-cut-link', bothWays('cd')],
    ['partition-chained', bothWays('ac ae bc bd ce de')], // leaves c-d-a-b-e
  ] as const) {
    const { node, prepare, directionsHit } = network();
    await (await prepare(kind)).inject(node('c'), node('d'));
    assert.deepEqual(directionsHit(), expected.toSorted());
  }
});

test.for(['network-loss', 'network-loss-link'] as const)(
  '%s of 5 per cent drops one packet in 20',
  async (kind) => {
    const { node, prepare, rules } = network();
    await (await prepare(kind)).inject(node('c'), node('a'));
    assert.deepEqual(
      [...rules.values()].map((rule) => rule[5]),
      ['0.05'],
    );
  },
);

test('of two faults on one node, each counts only its own packets', async () => {
  const { node, prepare } = network();
  const [cut, loss] = [await prepare('network-cut-link'), await prepare('network-loss')];
  for (const fault of [cut, loss]) await fault.inject(node('c'), node('a'));
  assert.equal((await cut.measure(node('c')))[0]!.during, 20);
  await cut.lift(node('c'));
  assert.deepEqual([await cut.hasEnded(node('c')), await loss.hasEnded(node('c'))], [true, false]);
});

test('a partition includes a standby that has started late, and a node that may come back', async () => {
  const { node, prepare, stopped, directionsHit } = network();
  stopped.add('d');
  const fault = await prepare('partition-quorum-loss');
  stopped.delete('d');
  stopped.add('e');
  await fault.inject(node('c'), node('a'));
  assert.deepEqual(directionsHit(), bothWays('ab ad ae bd be de').sort());
  const [evidence] = await fault.measure(node('c'));
  assert.deepEqual([evidence!.during, evidence!.threshold], [6, 6]);
});
