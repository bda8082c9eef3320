import { rethrowBugs } from '../../../src/common/environment-error.js';
import { agreeOnLeader } from '../../databases/cluster-api.js';
import { watchLeader } from '../../databases/leader-watch.js';
import type { Cluster } from '../../model/cluster.js';
import { addressOf, type Node, nodeNamed } from '../../model/node.js';
import type { StackDescription } from '../../model/stack.js';
import { leaderQuestions } from '../agent/leader-questions.js';
import type { WatcherCalls } from '../agent/watcher-calls.js';

/** A call of `primary` may start a program, so it gets this long before its answer is given up. */
const PRIMARY_TIMEOUT_MS = 5000;

interface Leadership {
  readonly watch: NonNullable<Cluster['watchLeader']>;
  /** Whether a new connection would find one leader. */
  isSettled(): Promise<boolean>;
}

/** Finds the leader of a cluster through `primary`, or through `leader` of each node. */
export function leadershipOf(
  { nodes: names, hasLeader, cluster }: StackDescription,
  watcher: WatcherCalls,
): Leadership {
  if (!hasLeader) return { watch: () => () => {}, isSettled: async () => true };
  if (cluster!.hasPrimary) return byPrimary(watcher);
  const nodes = names.map(
    (name): Node => ({
      ...nodeNamed(name),
      connect: (timeoutMs) => ({
        async leader() {
          const leader = await watcher.leader(name, timeoutMs);
          return leader && addressOf(nodeNamed(leader));
        },
      }),
    }),
  );
  return {
    watch: (onChange, onBug) => watchLeader(nodes, onChange, onBug),
    isSettled: () => agreeOnLeader(nodes),
  };
}

function byPrimary(watcher: WatcherCalls): Leadership {
  const question = leaderQuestions('primary', () => watcher.ask('primary'));
  /** Gives null if the call fails, which says nothing about the cluster. */
  const ask = () => question(PRIMARY_TIMEOUT_MS).catch((error) => rethrowBugs(error) && null);
  return {
    isSettled: async () => Boolean(await ask()),
    watch(onChange, onBug) {
      let isOver = false;
      const poll = async () => {
        for (let last: string | undefined; !isOver;) {
          const name = await ask();
          if (isOver || name === null || name === last) continue;
          last = name;
          onChange(name === undefined ? null : nodeNamed(name));
        }
      };
      poll().catch(onBug);
      return () => {
        isOver = true;
      };
    },
  };
}
