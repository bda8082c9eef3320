import { z } from '../../src/common/bundled/zod.js';

const logEntryCount = z.int().min(1).max(1_000_000);

/** Settings of nodes. The nodes of the 2022 benchmark take no settings. Most defaults come from the database. */
export const nodeSettingsSchema = z.strictObject({
  /** The one-way latency that dqlite assumes. The timing of heartbeats and elections depends on it. */
  network_latency_ms: z.int().min(1).max(3600).optional(),
  /** dqlite takes a snapshot after this many log entries. */
  snapshot_threshold: logEntryCount.optional(),
  /** dqlite keeps this many log entries after a snapshot. */
  snapshot_trailing: logEntryCount.optional(),
  count: z.int().min(3).max(9).optional(),
  /** The first nodes are voters, the next are standbys, the rest are spares. Default: 3 voters and 3 standbys. */
  voters: z.literal([3, 5, 7, 9]).optional(),
  standbys: z.int().min(0).max(9).optional(),
  /** The number of nodes, at the end of the list, that do not start until a fault adds them to the cluster. Default: 0. */
  newcomers: z.int().min(0).max(6).optional(),
  /** Gives each node its own file system of this size in MiB. Default: none, or DEFAULT_VOLUME_MB if a fault needs one. */
  volume_MB: z.int().min(64).max(65_536).optional(),
  /**
   * What happens to a node's address when its program ends. `stays`: the host is alive and refuses
   * connections at once. `goes`: the host is gone, so connections get no answer. Default: `stays`.
   */
  address: z.enum(['stays', 'goes']).optional(),
  /** How many times the kernel retransmits a packet before it drops the connection (net.ipv4.tcp_retries2). */
  tcp_retries2: z.int().min(1).max(15).optional(),
  /** The time-outs of the nodes. `default`: the defaults of the database. `short`: short ones that its documentation allows. */
  timeouts: z.enum(['default', 'short']).optional(),
  /** How long a write waits for another write to end. After that time, dqlite refuses the waiting write. Default: no waiting. */
  busy_timeout_ms: z.int().min(1).max(3_600_000).optional(),
});

export type NodeSettings = z.infer<typeof nodeSettingsSchema>;

type Shape = typeof nodeSettingsSchema.shape;

/** The node settings of a scenario. Each setting may have a list of values. Each combination of values is a configuration. */
export const scenarioNodeSettingsSchema = z.strictObject(
  Object.fromEntries(
    Object.entries(nodeSettingsSchema.shape).map(([name, value]) => [name, oneOrMore<z.ZodType>(value)]),
  ) as { [Name in keyof Shape]: ReturnType<typeof oneOrMore<Extract<Shape[Name], z.ZodType>>> },
);

function oneOrMore<T extends z.ZodType>(value: T) {
  return z.union([value, z.array(value).min(1)]).optional();
}

/** Returns every combination of node settings. `nameParts`, such as `latency50`, tell the configurations apart in their names. */
export function nodeVariantsOf(settings: z.infer<typeof scenarioNodeSettingsSchema> | undefined) {
  let combinations: { nodes: NodeSettings; nameParts: string[] }[] = [{ nodes: {}, nameParts: [] }];
  for (const [name, value] of Object.entries(settings ?? {})) {
    const values = [value].flat();
    const label = name.replace(/_ms$|^network_|^snapshot_/g, '');
    combinations = combinations.flatMap(({ nodes, nameParts }) =>
      values.map((one) => ({
        nodes: { ...nodes, [name]: one },
        nameParts: values.length > 1 ? [...nameParts, `${label}${one}`] : nameParts,
      })),
    );
  }
  return combinations;
}
