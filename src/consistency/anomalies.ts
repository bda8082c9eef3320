import type { Model } from '../vocabulary/models.js';

/**
 * Every anomaly, with the strongest consistency model that allows it. Parentheses give its name in the literature (Adya 1999, Elle,
 * Berenson). Serializability ignores real time, so it allows the anomalies that only contradict real time, in registers as in lists.
 */
export const ANOMALIES = {
  /** A read returned an old state, although a newer one was acknowledged or read before the read began (G-single-realtime). */
  'stale read': 'serializability',
  /** A write was acknowledged, but no later read saw it (G-single-realtime). */
  'lost write': 'serializability',
  /** An older value was read after a newer one, and the newer one was never read again (G-single-realtime). */
  'resurrected write': 'serializability',
  /** A read returned a value, but ended before the write of that value was sent (G1c-realtime). */
  'read before write': 'serializability',
  /** Several lists together show an order of appends that contradicts real time (G0-realtime). */
  'write cycle by time': 'serializability',
  /** Two transactions each read what the other one changed, and both saw the state before the change (G2-item). */
  'write skew': 'snapshot isolation',
  /** Two readers saw two independent changes in opposite orders (G-nonadjacent). */
  'long fork': 'read committed',
  /** Two operations read the same state, and both changed it (lost-update). */
  'lost update': 'read committed',
  /** A transaction saw one part of another transaction, but not the rest (G-single). */
  'fractured read': 'read committed',
  /** A transaction saw change B, but not the earlier change A, on which B depends (G-single). */
  'read skew': 'read committed',
  /** Reads of one transaction contradict each other or its own appends (internal). */
  'internal inconsistency': 'read committed',
  /** A read returned what a failed operation had written (G1a). */
  'aborted read': 'read uncommitted',
  /** An append of unknown outcome was read, and was gone afterwards (G1a). */
  'dirty read': 'read uncommitted',
  /** A read saw a state between two appends of the same transaction (G1b). */
  'intermediate read': 'read uncommitted',
  /** Transactions saw each other's changes in a cycle (G1c). */
  'circular information flow': 'read uncommitted',
  /** The appends put transactions into a cycle. For example, A comes before B in one list, and after B in another (G0). */
  'write cycle': 'none',
  /** An element that was appended once appears in a list more than once (duplicate-elements). */
  'duplicate append': 'none',
  /**
   * The order of a list contradicts real time, another read, or the order of a transaction's appends (incompatible-order).
   * If it contradicts only real time, even serializability allows it. `findCycles` handles that case.
   */
  'reordered append': 'read uncommitted',
  /** An acknowledged append was read, and was gone afterwards (incompatible-order). */
  'vanished append': 'read uncommitted',
  /** A read returned what nobody had written. */
  'unwritten value': 'none',
  /** No order of the operations both respects real time and explains their results. */
  'no order': 'none',
} as const satisfies Record<string, Model>;

export type AnomalyName = keyof typeof ANOMALIES;
