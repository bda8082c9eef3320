import type { Fault } from './parts/fault.js';
import { networkInjection, onEachDevice } from './parts/network.js';

/** Limits the outgoing bytes per second. Packets above this rate are queued or dropped. */
export default {
  needs: ['network', 'rate'],
  queuesPackets: true,
  prepare: (context) =>
    networkInjection(context, {
      inject: () =>
        onEachDevice(`tc qdisc add dev $dev root tbf rate ${context.severity}bps burst 16kb latency 500ms`),
      lift: () => onEachDevice('tc qdisc del dev $dev root'),
      statsCommand: 'tc -s qdisc show',
      metric: 'packets_queued',
      countPackets: (output) =>
        [...output.matchAll(/qdisc tbf[\s\S]*?overlimits (\d+)/g)].reduce(
          (sum, [, count]) => sum + Number(count),
          0,
        ),
    }),
} satisfies Fault;
