import type { Subject } from '../../results/findings/finding.js';
import { faultOf, loadKeyOf } from '../../results/findings/subjects.js';
import { listAll } from '../setup/values.js';
import type { SubjectWords } from './subjects.js';

const MAX_NAMED_PEERS = 3;

/** Returns `, against 18% in etcd and 10% in PostgreSQL (freeze)`. Of many systems, it names the last, which is the best. */
export function againstPeers<T extends { configuration: Subject }>(
  { configuration: own }: T,
  peers: readonly T[],
  textOf: (peer: T) => string,
  words: SubjectWords,
): string {
  const values = peers.map((peer) => {
    const other = peer.configuration;
    const isAlike =
      faultOf(other) === faultOf(own) && loadKeyOf(other) === loadKeyOf(own) && other.variant === own.variant;
    if (other.target_role !== own.target_role && !other.leaderless) return textOf(peer) + words.where(other);
    return textOf(peer) + words.inSystem(other) + (isAlike ? '' : words.details(other));
  });
  if (values.length > MAX_NAMED_PEERS) return `, against ${values.at(-1)}, the best of the other systems`;
  return values.length > 0 ? `, against ${listAll(values)}` : '';
}
