/** The operations that the client can send. The first three work on registers, the others on lists. */
export const CLIENT_OPS = ['read', 'write', 'cas', 'append', 'read-list', 'txn'] as const;
export type ClientOp = (typeof CLIENT_OPS)[number];

/** A request of somebody's own load whose file does not tell whether it reads or writes. It is both an operation and a kind. */
export const ANY_REQUEST = 'request';

/** The operations in the table `attempts`. */
export const ATTEMPT_OPS = [...CLIENT_OPS, ANY_REQUEST] as const;

export const REQUEST_KINDS = ['read', 'write', ANY_REQUEST] as const;
export type RequestKind = (typeof REQUEST_KINDS)[number];

/** The operations that only read. `txn` is not among them, because a transaction can also write. */
export const CLIENT_READS = ['read', 'read-list'] as const satisfies readonly ClientOp[];

export const ATTEMPT_OUTCOMES = {
  ok: 'it was answered, and happened',
  fail: 'it did not happen',
  unknown: 'it was sent, and may have happened or not',
  dropped: 'it was never sent, because too many others were waiting',
} as const;

export const ATTEMPT_REASONS = {
  busy: 'refused, because of another write or a checkpoint',
  'not-leader': 'refused by a node that is not the leader',
  unconnected:
    'nothing was sent: there was no connection, or the write waited in the client for too long, behind other writes',
  unsent: 'the request was sent only in part, for example without its COMMIT',
  refused: 'refused for another reason, without any effect',
  lost: 'sent, but the answer is missing, or does not say whether it happened',
  error: 'answered with an error of the server, such as a full disk; it may have happened or not',
} as const;

export const CONSISTENCY_VERDICTS = ['valid', 'invalid', 'unknown'] as const;
