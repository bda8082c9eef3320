import { z } from '../../src/common/bundled/zod.js';
import { CLIENT_OPS } from '../../src/vocabulary/attempts.js';
import { RELEASES } from '../../src/vocabulary/releases.js';
import { MIXES } from '../../src/vocabulary/workloads.js';

const MIX_NAMES = Object.keys(MIXES) as (keyof typeof MIXES)[];

export const PERCENT = /^(\d+(\.\d+)?)%$/;

/** Requests per second, or a percentage of the capacity (the highest throughput). 0.5 is refused, because it probably means 50%. */
export const rateSchema = z.custom<number | string>(
  (value) =>
    (typeof value === 'number' && value >= 1) ||
    (typeof value === 'string' && Number(PERCENT.exec(value)?.[1]) > 0),
  {
    error: ({ input }) =>
      typeof input === 'number' && input > 0 && input < 1
        ? `at least 1 request per second (did you mean ${Number((100 * input).toFixed(6))}% of the measured capacity?)`
        : 'requests per second, such as 200, or a percentage of the measured capacity, such as 50%',
  },
);
const share = z.number().min(0);
const seconds = z.number().positive();
const deadline = z.union([seconds, z.literal('none')]);
const mix = z.union([z.enum(MIX_NAMES), z.partialRecord(z.enum(CLIENT_OPS), share)]);

/** The client can imitate the retries of kine or LXD. Those programs change over time, so the full name of such a policy has a year. */
const CURRENT_POLICY: Readonly<Record<string, string>> = { kine: 'kine-2025', lxd: 'lxd-2022' };

/** The client's settings. The name of a setting ends with its unit. */
export const clientSchema = z.strictObject({
  /** open: requests follow a schedule, even if earlier ones are unanswered. closed: each worker sends its next request after an answer. */
  arrivals: z.enum(['open', 'closed']).default('open'),
  rate: rateSchema.default('50%'),
  spacing: z.enum(['uniform', 'poisson']).default('poisson'),
  /** The name of one of the `MIXES`, or the share of each kind of request. Shares need not add up to 1. Default: the workload's mix. */
  mix: mix.optional(),
  keys: z.int().min(1).max(1_000_000).default(10),
  /** Whether each write to a register takes a new key. Reads then choose among `keys` keys that were written last. Default: false. */
  fresh_keys: z.boolean().optional(),
  /** The exponent of Zipf's law, by which some keys are used more than others; 0 is uniform. */
  zipf: z.number().min(0).max(10).default(0),
  value_bytes: z.int().min(0).max(1_048_576).default(0),
  /** Whether those bytes are new in every write. Default: random. A stored run without this setting had constant bytes. */
  padding: z.enum(['random', 'constant']).optional(),
  /** Whether writes to registers return the row that they wrote (RETURNING). Default: false. */
  returning: z.boolean().optional(),
  /** How the client retries requests and queues writes (docs/reference/client.md). */
  policy: z
    .enum(['bare', 'retry', 'one-writer', 'kine', 'kine-2025', 'kine-2023', 'lxd', 'lxd-2022'])
    .transform((name) => CURRENT_POLICY[name] ?? name)
    .default('one-writer'),
  /** Whether a new connection asks the last known leader first. Default: what go-dqlite does in the client's release. */
  remember_leader: z.boolean().optional(),
  /** The time-out for connecting to a node. Default: the default of go-dqlite. */
  dial_timeout_s: seconds.optional(),
  /** The time-out for asking a node who the leader is. Default: the default of go-dqlite. */
  probe_timeout_s: seconds.optional(),
  /** The TCP_USER_TIMEOUT of each connection. Default: none. */
  tcp_user_timeout_s: seconds.optional(),
  /** The time-out for each attempt of a request. Default: none. */
  attempt_timeout_s: seconds.optional(),
  /** The time-out for a request with all its attempts, counted from the time when the request is due. */
  operation_timeout_s: deadline.default(10),
  /** A stack's load only begins, and on a cluster of your own only ends, once requests succeed within this time. Default: 1. */
  late_after_s: seconds.optional(),
  /** Whether to read every written key once more after the workload, to detect lost writes. Default: false. */
  final_reads: z.boolean().optional(),
  /** The kernel's net.ipv4.tcp_retries2 for the client's connections. Default: the kernel's own setting. */
  tcp_retries2: z.int().min(1).max(15).optional(),
  /** The client uses the go-dqlite of this Debian release. Default: the release of the nodes. */
  release: z.enum(RELEASES).optional(),
});

/** The client's settings in a scenario. Each combination of rates, mixes and deadlines (`operation_timeout_s`) is a configuration. */
export const scenarioClientSchema = clientSchema.extend({
  rate: z.union([rateSchema, z.array(rateSchema).min(1)]).default('50%'),
  mix: z.union([mix, z.array(mix).min(1)]).optional(),
  operation_timeout_s: z.union([deadline, z.array(deadline).min(1)]).default(10),
});

export type ClientSettings = z.infer<typeof clientSchema>;

/** Returns the rate as a share of the capacity; null if it does not depend on the capacity. */
export function shareOfCapacity({ arrivals, rate }: ClientSettings): number | null {
  if (arrivals === 'closed' || typeof rate === 'number') return null;
  return Number(PERCENT.exec(rate)![1]) / 100;
}
