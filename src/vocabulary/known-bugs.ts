import type { Release } from './releases.js';

/** A documented bug of dqlite, with a scenario in `collect/scenarios/known/` that provokes it. */
export interface KnownBug {
  readonly scenario: string;
  readonly about: string;
  /** Where it is documented, and which versions of dqlite have it. */
  readonly source: string;
  /** The releases that have the bug. */
  readonly releases: readonly Release[];
  /** The bug occurred if this text appears in a client's error, a verdict's reason, or a `node_exited` event. */
  readonly symptom: string;
}

/** The consistency check writes these words if clients saw an old value after a newer one. In its messages, “met” means “seen”. */
const OLD_VALUE_AFTER_NEW = ' was met after ';

export const KNOWN_BUGS: readonly KnownBug[] = [
  {
    scenario: 'empty-after-restart',
    about: 'Just after its start, a leader answers from an empty database',
    source: 'before 1.12: https://github.com/canonical/dqlite/issues/210',
    releases: ['bookworm'],
    symptom: 'was told “no such table: ',
  },
  {
    scenario: 'stale-leader',
    about: 'A leader that was cut off still answers reads after a new leader has committed writes',
    source: 'all: https://canonical.com/dqlite/docs/explanation/consistency-model',
    releases: ['bookworm', 'trixie', 'sid'],
    symptom: OLD_VALUE_AFTER_NEW,
  },
  {
    scenario: 'handover-error',
    about: 'While leadership is handed over, writes fail with “no more rows available”',
    source: 'before 1.18.2: https://github.com/canonical/dqlite/pull/757',
    releases: ['bookworm', 'trixie'],
    symptom: 'no more rows available (7)',
  },
  {
    scenario: 'returning',
    about: 'A write with RETURNING is acknowledged, but lost at once',
    source: 'before 1.15: https://github.com/canonical/go-dqlite/issues/141',
    releases: ['bookworm'],
    symptom: OLD_VALUE_AFTER_NEW,
  },
  {
    scenario: 'returning',
    about: 'A write with RETURNING ends the leader’s process',
    source: 'before 1.18.2: https://github.com/canonical/go-dqlite/issues/192',
    releases: ['bookworm', 'trixie'],
    symptom: 'Assertion `wal->n_tx == 0',
  },
  {
    scenario: 'membership-rollback',
    about: 'If a leader adds a member while it is cut off, it crashes when it is connected again',
    source: 'before raft 0.17.1: https://github.com/canonical/raft/issues/250',
    releases: ['bookworm'],
    symptom: 'it ended with 139',
  },
];
