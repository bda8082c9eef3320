import type { Fault } from './parts/fault.js';
import { networkInjection } from './parts/network.js';

/** Limits the outgoing bytes per second. Packets above this rate are queued or dropped. */
export default {
  needs: ['network', 'rate'],
  prepare: (context) =>
    networkInjection(context, {
      inject: () => `tc qdisc add dev eth0 root tbf rate ${context.severity}bps burst 16kb latency 500ms`,
      lift: () => 'tc qdisc del dev eth0 root',
      statsCommand: 'tc -s qdisc show dev eth0',
      metric: 'packets_queued',
      countPackets: (output) => Number(/qdisc tbf[\s\S]*?overlimits (\d+)/.exec(output)?.[1] ?? 0),
    }),
} satisfies Fault;
