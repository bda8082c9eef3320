import { hostsOf, type Node } from '../../model/node.js';
import type { Fault, Measurement } from './fault.js';
import { onEachDevice, openShells, otherEnd } from './network.js';

interface DelayOptions {
  readonly scope: 'all-links' | 'one-link';
  /** Each packet is delayed by `minMs`, plus a random time of up to `spreadMs`. */
  delayRange(severity: number): { minMs: number; spreadMs: number };
  readonly metric: Measurement['metric'];
  readonly pingCount: number;
  /** Computes one value from the times of the round trips, in ms; null if there are none. */
  summarize(roundTripsMs: readonly number[]): number | null;
  /** Returns how much the fault should add to the result of `summarize`, in ms. */
  expectedIncreaseMs(severity: number): number;
  /** The fault is confirmed if it adds at least this share of `expectedIncreaseMs`. */
  readonly minShare: number;
}

/** Returns the commands for netem, the kernel's network emulator. They delay the outgoing packets on all links. */
const netemCommands = (minMs: number, spreadMs: number) => ({
  name: 'netem',
  inject: () =>
    onEachDevice(
      `tc qdisc add dev $dev root netem delay ${minMs + spreadMs / 2}ms ${spreadMs > 0 ? `${spreadMs / 2}ms` : ''}`,
    ),
  lift: () => onEachDevice('tc qdisc del dev $dev root'),
});

/** Each fault gets its own queue, because faults can overlap. The numbers wrap around, because the kernel allows none above 65,535. */
let lastQueueNumber = 0;

/**
 * Returns the commands that delay incoming packets in an NFQUEUE, a kernel queue from which the program nfq-delay releases them. The rule
 * is in the iptables table `mangle`, which comes before `filter`, so that the rules of other faults can still drop a delayed packet.
 */
function queueCommands(minMs: number, spreadMs: number) {
  lastQueueNumber = (lastQueueNumber % 60_000) + 1;
  const number = lastQueueNumber;
  // if nfq-delay does not run, packets bypass the queue, and the fault is not confirmed. Like netem, the rule spares the loopback
  const rule = (verb: string, from: Node | null) =>
    `iptables -w -t mangle ${verb} INPUT ! -i lo ${from ? `-s ${hostsOf(from)} ` : ''}-j NFQUEUE --queue-num ${number} --queue-bypass`;
  return {
    name: 'a queue',
    inject: (from: Node | null) =>
      `nfq-delay ${number} ${minMs} ${spreadMs} & sleep 0.05; ${rule('-I', from)}`,
    lift: (from: Node | null) => `${rule('-D', from)}; pkill -f '^nfq-delay ${number} ' || true`,
  };
}

const NETEM_PROBE =
  'tc qdisc add dev lo root netem delay 1ms 2>/dev/null && tc qdisc del dev lo root && echo netem || true';

/** Defines a fault that delays packets. It uses netem for `all-links` if the kernel has netem, and an NFQUEUE in every other case. */
export function delayFault(options: DelayOptions): Fault {
  return {
    needs: ['network', options.scope === 'all-links' ? 'delay' : 'packet-queue'],
    queuesPackets: true,
    async prepare({ cluster, severity }) {
      const { running, run, forgetStaleShells, close } = await openShells(cluster);
      const usesNetem = options.scope === 'all-links' && /netem/.test(await run(running[0]!, NETEM_PROBE));
      const { minMs, spreadMs } = options.delayRange(severity);
      const commands = (usesNetem ? netemCommands : queueCommands)(minMs, spreadMs);
      const expectedMs = options.expectedIncreaseMs(severity);
      const pingTimeoutMs = 300 + 2 * (minMs + spreadMs);
      const measureRoundTrips = async (node: Node, to: Node) => {
        // -U makes ping include the time that a reply spends in this node's NFQUEUE. Otherwise, the clock stops when the reply arrives
        const ping = `ping -U -n -c ${options.pingCount} -i 0.01 -W ${pingTimeoutMs / 1000} ${to.address.host}`;
        const output = await run(node, `${ping} || true`);
        return options.summarize([...output.matchAll(/time=([\d.]+) ms/g)].map(([, ms]) => Number(ms)));
      };
      const valuesBefore = new Map<string, number | null>();
      for (const node of running) {
        valuesBefore.set(node.name, await measureRoundTrips(node, otherEnd(cluster, node, null)));
      }
      let other: Node;
      const sender = () => (options.scope === 'all-links' ? null : other);
      return {
        async inject(node, leader) {
          other = otherEnd(cluster, node, leader);
          await forgetStaleShells();
          await run(node, commands.inject(sender()));
        },
        describeInjection: () => `by ${commands.name}${sender() ? `, from ${other.name}` : ''}`,
        async measure(node) {
          const during = await measureRoundTrips(node, other);
          if (during === null) return [];
          const valueBefore = valuesBefore.get(node.name) ?? null;
          const threshold = (valueBefore ?? 0) + options.minShare * expectedMs;
          return [{ metric: options.metric, node: node.name, before: valueBefore, during, threshold }];
        },
        lift: (node) => run(node, commands.lift(sender())),
        async hasEnded(node) {
          const value = await measureRoundTrips(node, other);
          return value !== null && value - (valuesBefore.get(node.name) ?? 0) < expectedMs / 2;
        },
        cleanUp: close,
      };
    },
  };
}

/** Defines a fault that delays each packet by the severity, in ms. The evidence is the median round-trip time of a few pings. */
export function constantDelayFault(scope: DelayOptions['scope']): Fault {
  return delayFault({
    scope,
    delayRange: (ms) => ({ minMs: ms, spreadMs: 0 }),
    metric: 'round_trip_time',
    pingCount: 5,
    summarize: (times) => times.toSorted((a, b) => a - b)[Math.floor(times.length / 2)] ?? null,
    expectedIncreaseMs: (ms) => ms,
    minShare: 0.9,
  });
}
