import type { Address } from '../../model/node.js';
import type { MemberRole } from '../../model/node-roles.js';
import type { Database, NodeClient } from '../parts/database.js';
import { postJson } from '../parts/post-json.js';

interface Member {
  ID: string;
  clientURLs?: string[];
  isLearner?: boolean;
}

export default {
  image: { build: 'golang-etcd-server-dev', run: 'etcd-server', imports: 'go.etcd.io/etcd/client/v3' },
  connect,
} satisfies Database;

/** Connects to a node through etcd's JSON gateway. The node answers from its own state, without asking the other nodes. */
function connect(address: Address, timeoutMs: number): NodeClient {
  const addressesById = new Map<string, string>();
  const readMembers = async () => {
    const { members } = await postJson<{ members: Member[] }>(address, '/v3/cluster/member/list', timeoutMs);
    const membersByAddress = new Map<string, { role: MemberRole }>();
    // a member without an address has not started yet
    for (const { ID, clientURLs: [url] = [], isLearner } of members) {
      if (!url) continue;
      const { host } = new URL(url);
      addressesById.set(ID, host);
      membersByAddress.set(host, { role: isLearner ? 'standby' : 'voter' });
    }
    return membersByAddress;
  };
  return {
    async leader() {
      const { leader } = await postJson<{ leader?: string }>(address, '/v3/maintenance/status', timeoutMs);
      if (leader === undefined || leader === '0') return undefined;
      if (!addressesById.has(leader)) await readMembers();
      return addressesById.get(leader);
    },
    members: readMembers,
  };
}
