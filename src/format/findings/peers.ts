import type { Subject } from '../../results/findings/finding.js';
import { listAll } from '../setup/values.js';
import type { SubjectWords } from './subjects.js';

const MAX_NAMED_PEERS = 3;

/** Returns `, against 18% in etcd and 10% in PostgreSQL`. Of many systems, it names the last, which is the best. */
export function againstPeers<T extends { configuration: Subject }>(
  peers: readonly T[],
  textOf: (peer: T) => string,
  words: SubjectWords,
): string {
  const values = peers.map((peer) => textOf(peer) + words.inSystem(peer.configuration));
  if (values.length > MAX_NAMED_PEERS) return `, against ${values.at(-1)}, the best of the other systems`;
  return values.length > 0 ? `, against ${listAll(values)}` : '';
}
