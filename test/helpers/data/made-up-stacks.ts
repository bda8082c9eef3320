import type { MadeUpLoad } from './made-up-client.js';

/** The five losses of a node, with the downtime in s that each costs a system whose `slowness` is 1. */
const LOSSES = [
  { scenario: 'killed', fault: 'crash', downtimeS: 1 },
  { scenario: 'host-gone', fault: 'crash', node_address: 'goes', downtimeS: 2 },
  { scenario: 'cut-off', fault: 'network-cut', downtimeS: 3 },
  { scenario: 'frozen', fault: 'pause', downtimeS: 4 },
  { scenario: 'cut-off-from-peers', fault: 'network-cut-peers', downtimeS: 5 },
] as const;

export interface MadeUpSystem {
  /** Without a label, it is a built-in database. */
  label?: string;
  hasLeader?: boolean;
  slowness?: number;
  /** Whether it loses the writes of one second when it is cut off from its peers. */
  losesWrites?: boolean;
  lagMs?: number;
}

/** Returns one trial of each of the five losses for each system, by the names of the runs. */
export function fiveLosses(systems: Record<string, MadeUpSystem>): Record<string, MadeUpLoad> {
  const runs = Object.entries(systems).flatMap(([database, system]) =>
    LOSSES.map(({ downtimeS, ...loss }): [string, MadeUpLoad] => {
      const { label, hasLeader = true, slowness = 1, losesWrites, lagMs } = system;
      const isLossy = losesWrites && loss.scenario === 'cut-off-from-peers';
      const software = label
        ? { database_label: label, may_lose_writes: false, client_version: 'ioredis 6.2.0' }
        : { debian_release: 'trixie' };
      const load: MadeUpLoad = {
        durationS: 20,
        perS: 20,
        outage: { fromS: 2, toS: 3 + slowness * downtimeS },
        verify: isLossy ? { lost: { fromS: 1, toS: 2 } } : {},
        ...(label && { stack: { nodes: ['db-a', 'db-b'], lagMs } }),
        run: {
          node_address: 'stays',
          ...loss,
          ...software,
          database,
          runtime: 'compose',
          target_role: hasLeader ? 'leader' : 'node',
          consistency_expected: 'none',
        },
      };
      return [`${loss.scenario}-${database}`, load];
    }),
  );
  return Object.fromEntries(runs);
}

const HANDOVER = { scenario: 'handed-over', fault: 'shutdown' };
const SERVER_ALONE = { scenario: 'server-killed', fault: 'crash-server' };

/**
 * Returns a comparison of built-in databases and stacks, each with settings of its own. All but the one without a leader also hand over,
 * and PostgreSQL has a fault that the others lack. A system that loses writes does so in its first trial only.
 */
export function manySystems(systems: Record<string, MadeUpSystem>, trials = 2): Record<string, MadeUpLoad> {
  const runs = Object.entries(fiveLosses(systems)).flatMap(([name, load]) => {
    const { database, scenario, target_role } = load.run!;
    const further = [
      ...(target_role === 'leader' ? [HANDOVER] : []),
      ...(database!.startsWith('postgres') ? [SERVER_ALONE] : []),
    ].map((loss): [string, MadeUpLoad] => [
      `${loss.scenario}-${database}`,
      { ...load, outage: { fromS: 2, toS: loss === HANDOVER ? 3.2 : 5 }, run: { ...load.run, ...loss } },
    ]);
    return [[name, load] as const, ...(scenario === 'killed' ? further : [])];
  });
  const trialsOf = ([name, load]: (typeof runs)[number]) =>
    Array.from({ length: trials }, (_, i): [string, MadeUpLoad] => [
      `${name}-t${i + 1}`,
      {
        ...load,
        ...(i > 0 && { verify: {}, outage: { fromS: 2, toS: load.outage!.toS + 1 } }),
        run: {
          ...load.run,
          trial: i + 1,
          client_settings: JSON.stringify({ policy: load.stack ? 'bare' : 'one-writer', rate: '20' }),
          ...(load.run!.database === 'dqlite' && { debian_release: 'sid', go_dqlite_version: '3.0.4' }),
        },
      },
    ]);
  return Object.fromEntries(runs.flatMap(trialsOf));
}
