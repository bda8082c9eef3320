import { rethrowBugs } from '../../src/common/environment-error.js';
import { addressOf, type Node } from '../model/node.js';
import { leaderClientOf } from './connect.js';

/** A new leader is noticed after about one interval, and a lost leader after MAX_ANSWER_AGE_MS. */
const POLL_INTERVAL_MS = 50;
const MAX_ANSWER_AGE_MS = 400;

/** Polls all nodes for the leader until the returned function is called. Calls `onChange` with each change that `LeaderTracker` finds. */
export function watchLeader(
  nodes: readonly Node[],
  onChange: (leader: Node | null, isSilent?: boolean) => void,
  onBug: (error: unknown) => void,
): () => void {
  const views = new Map<string, View>();
  const clients = nodes.map((node) => ({ node, client: leaderClientOf(node, 500), isPending: false }));
  const tracker = new LeaderTracker(nodes);
  const poll = async (one: (typeof clients)[number]) => {
    if (one.isPending) return;
    one.isPending = true;
    try {
      views.set(one.node.name, { leader: await one.client.leader(), at: performance.now() });
    } catch (error) {
      rethrowBugs(error); // if a node does not answer, its last answer counts until it is older than MAX_ANSWER_AGE_MS
    }
    one.isPending = false;
    const change = tracker.update(views, performance.now());
    if (change) onChange(change.leader, change.isSilent);
  };
  const timer = setInterval(() => {
    for (const one of clients) poll(one).catch(onBug);
  }, POLL_INTERVAL_MS);
  return () => {
    clearInterval(timer);
    for (const { client } of clients) client.close?.();
  };
}

/** The leader (host:port) that a node has named, and the time of its answer in ms. */
export interface View {
  leader: string | undefined;
  at: number;
}

interface Leadership {
  readonly leader: Node | null;
  /** Without a leader: whether the last one merely does not answer in time, while the other nodes still name it. */
  readonly isSilent: boolean;
}

/** Tells from the answers of the nodes who leads. */
export class LeaderTracker {
  private current: Leadership = { leader: null, isSilent: false };
  private lastLeader: Node | null = null;
  private readonly deposed = new Set<Node>();

  constructor(private readonly nodes: readonly Node[]) {}

  /** Takes the last answer of each node, by its name. Returns who leads now; undefined if that has not changed. */
  update(views: ReadonlyMap<string, View>, now: number): Leadership | undefined {
    const answering = this.nodes.filter(
      ({ name }) => now - (views.get(name)?.at ?? -Infinity) < MAX_ANSWER_AGE_MS,
    );
    const names = (node: Node, leader: Node) => views.get(node.name)?.leader === addressOf(leader);
    const supporters = (leader: Node) => answering.filter((node) => names(node, leader)).length;
    // If several nodes name themselves during a partition, the one that most nodes name leads. A deposed leader needs a second voice,
    // because a node of PostgreSQL that is cut off names itself for ever: its etcd member keeps the old key
    const [leader = null] = answering
      .filter((node) => names(node, node) && (!this.deposed.has(node) || supporters(node) > 1))
      // of two with as many voices, the one that did not lead before was elected later
      .sort(
        (a, b) =>
          supporters(b) - supporters(a) || Number(a === this.lastLeader) - Number(b === this.lastLeader),
      );
    const isStillNamed = (last: Node) => {
      // one voice against it is not always enough, because a spare never knows the leader
      const isOutdated = (node: Node) => this.deposed.has(node) && names(node, node);
      const against = answering.filter((node) => !names(node, last) && !isOutdated(node));
      const inFavour = this.nodes.filter((node) => node !== last && names(node, last));
      return !against.includes(last) && (against.length === 0 || against.length < inFavour.length);
    };
    const wasLost = this.current.leader === null && !this.current.isSilent;
    const isSilent = leader === null && !wasLost && isStillNamed(this.lastLeader!);
    if (leader === this.current.leader && isSilent === this.current.isSilent) return undefined;
    if (leader) {
      if (this.lastLeader) this.deposed.add(this.lastLeader);
      this.deposed.delete(leader);
      this.lastLeader = leader;
    }
    this.current = { leader, isSilent };
    return this.current;
  }
}
