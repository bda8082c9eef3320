import { z } from '../../src/common/bundled/zod.js';
import { combinationsOf } from '../../src/common/combinations.js';
import { UserError } from '../../src/common/errors.js';

const logEntryCount = z.int().min(1).max(1_000_000);
const flushMs = z.number().min(0).max(1000);

/** What a file states as `flush_ms` to ask for the machine's disk. Plans and runs then have no flush time. */
export const REAL_DISK = 'real';
export const REAL_DISK_WITH_DELAY = `nodes.flush_ms: disk-delay cannot delay the ${REAL_DISK} disk. Give a time in ms, or leave out flush_ms`;

/** Settings of nodes. The nodes of the 2022 benchmark take no settings. Most defaults come from the database. */
export const nodeSettingsSchema = z.strictObject({
  /** The one-way latency that dqlite assumes. The timing of heartbeats and elections depends on it. */
  network_latency_ms: z.int().min(1).max(3600).optional(),
  /** dqlite takes a snapshot after this many log entries. */
  snapshot_threshold: logEntryCount.optional(),
  /** dqlite keeps this many log entries after a snapshot. */
  snapshot_trailing: logEntryCount.optional(),
  /** The number of nodes. Default: 3. */
  count: z.int().min(3).max(9).optional(),
  /** Up to `voters` nodes become voters, up to `standbys` further nodes become standbys, and the rest are spares. Both default to 3. */
  voters: z.literal([3, 5, 7, 9]).optional(),
  standbys: z.int().min(0).max(9).optional(),
  /** The number of nodes, at the end of the list, that do not start until a fault adds them to the cluster. Default: 0. */
  newcomers: z.int().min(0).max(6).optional(),
  /** The CPU time that each node may use, in cores. Default: the nodes share all CPUs. */
  cpus: z.number().min(0.01).max(1024).optional(),
  /** Gives each node its own file system of this size in MiB. Default: none, or DEFAULT_VOLUME_MB if a fault needs one. */
  volume_MB: z.int().min(64).max(65_536).optional(),
  /** Gives each node its own file system, whose flushes take this long and never reach the real disk. Default: the machine's disk. */
  flush_ms: flushMs.optional(),
  /**
   * What happens to a node's address when its program ends. `stays`: the host is alive and refuses
   * connections at once. `goes`: the host is gone, so connections get no answer. Default: `stays`.
   */
  address: z.enum(['stays', 'goes']).optional(),
  /** How many times the kernel retransmits a packet before it drops the connection (net.ipv4.tcp_retries2). */
  tcp_retries2: z.int().min(1).max(15).optional(),
  /** The time-outs of the nodes. `default`: the defaults of the database. `short`: short ones that its documentation allows. */
  timeouts: z.enum(['default', 'short']).optional(),
  /** How long a follower of etcd waits for the leader before it begins an election. etcd allows no more. Default: 1,000. */
  election_timeout_ms: z.int().min(50).max(50_000).optional(),
  /** How long a write waits for another write to end. After that time, dqlite refuses the waiting write. Default: no waiting. */
  busy_timeout_ms: z.int().min(1).max(3_600_000).optional(),
});

export type NodeSettings = z.infer<typeof nodeSettingsSchema>;

const statedSettings = { ...nodeSettingsSchema.shape, flush_ms: z.union([flushMs, z.literal(REAL_DISK)]) };

/** The node settings of a scenario. Each setting may have a list of values. Each combination of values is a configuration. */
export const scenarioNodeSettingsSchema = z.strictObject(
  Object.fromEntries(Object.entries(statedSettings).map(([name, value]) => [name, oneOrMore(value)])),
);

function oneOrMore(value: z.ZodType) {
  return z.union([value, z.array(value).min(1)]).optional();
}

export function asksForRealDisk(settings: Record<string, unknown> = {}): boolean {
  return [settings['flush_ms']].flat().includes(REAL_DISK);
}

/**
 * Returns every combination of node settings. `stated` has its values as the file spells them. `nameParts`, such as
 * `latency50`, tell the configurations apart in their names.
 */
export function nodeVariantsOf(settings: Record<string, unknown> = {}) {
  const choices = Object.entries(settings).map(([name, oneOrMany]) => {
    const values = [oneOrMany].flat();
    const label = name.replace(/_ms$|^network_|^snapshot_/g, '');
    return values.map((value) => ({ name, value, nameParts: values.length > 1 ? [`${label}${value}`] : [] }));
  });
  return combinationsOf(...choices).map((chosen) => {
    const entries = chosen.map(({ name, value }) => [name, value] as const);
    return {
      stated: Object.fromEntries(entries),
      nodes: Object.fromEntries(entries.filter(([, value]) => value !== REAL_DISK)) as NodeSettings,
      nameParts: chosen.flatMap(({ nameParts }) => nameParts),
    };
  });
}

/** @throws UserError if no cluster can have that many voters */
export function withAllVoting(settings: NodeSettings): NodeSettings {
  const result = nodeSettingsSchema.safeParse({ ...settings, voters: settings.count });
  if (result.success) return result.data;
  throw new UserError(
    'nodes: expected 3, 5, 7 or 9 for a built-in database, ' +
      `and for a driver the number that it lists, received ${settings.count}`,
  );
}
