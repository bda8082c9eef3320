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
