import { SIGNS } from '../../src/vocabulary/restarts.js';
import type { Signs } from '../model/cluster.js';
import type { LoadContext } from './load.js';

/** Returns the signs of a stack, or else those of a built-in database, whose nodes tell their leader and their members. */
export function signsOf(context: Pick<LoadContext, 'plan' | 'cluster' | 'surroundings'>): Signs {
  const { plan, cluster, surroundings } = context;
  const { agreeOnLeader, haveJoined } = surroundings.clusterApi;
  // a spare knows no leader, and a newcomer has not joined
  const members = cluster.nodes.filter((_, i) => plan.roles[i] === 'voter' || plan.roles[i] === 'standby');
  // standbys and spares take the roles of nodes that are away
  const keepsRoles = plan.roles.every((role) => role === 'voter');
  const areServersBack = async () =>
    (await agreeOnLeader(members)) && (!keepsRoles || (await haveJoined(members, plan.roles)));
  return (
    cluster.signs ?? {
      name: SIGNS.members,
      areServersBack,
      whyNotBack: async () => ((await areServersBack()) ? undefined : 'the members do not name one leader'),
    }
  );
}
