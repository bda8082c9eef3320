import type { AnyStack } from '../../model/stack.js';
import { call, LONG_PATIENCE_MS, NotReady } from './calls.js';
import type { NodeFinder } from './node-names.js';
import { show } from './values.js';

/** While a cluster forms, its leader may be the only node that knows it. So this must last before it is taken for the nodes' way to answer. */
const LONE_CLAIM_MS = 5000;

/**
 * Asks the nodes who leads. Where each only knows its own role, the leader names itself, and the others name none. Their answer is then taken
 * to be the node that was the last to become leader.
 */
export class Leaders {
  private onlyKnowOwnRole = false;
  private loneClaim: { node: string; since: number } | undefined;
  /** The nodes whose last answer was their own name, in the order in which they began to give it. */
  private readonly claimants = new Set<string>();

  constructor(
    private readonly stack: AnyStack,
    private readonly findNode: NodeFinder,
  ) {}

  /** Returns the node that `node` takes for the leader; undefined if it knows none. */
  async ask(node: string): Promise<string | undefined> {
    const leader = await this.findNode(await this.stack.leader!(node));
    if (leader === node) this.claimants.add(node);
    else this.claimants.delete(node);
    if (leader && leader !== node) this.onlyKnowOwnRole = false;
    return leader ?? (this.onlyKnowOwnRole ? [...this.claimants].at(-1) : undefined);
  }

  /** @throws NotReady unless all nodes name one leader, or one has named itself for some time while the others name none */
  async expectOne(): Promise<void> {
    const { stack, findNode, loneClaim } = this;
    const { nodes } = stack;
    this.loneClaim = undefined;
    const answers: unknown[] = [];
    // one after another, so that the same problem always gives the same reason
    for (const node of nodes) answers.push(await call(`leader('${node}')`, async () => stack.leader!(node)));
    const leaders = await Promise.all(answers.map(findNode));
    const stranger = answers.findIndex((answer, i) => (answer ?? '') !== '' && !leaders[i]);
    if (stranger >= 0)
      throw new NotReady(
        `leader('${nodes[stranger]}'): expected the name or address of one of the nodes ${nodes.join(', ')}, received ${show(answers[stranger])}`,
        LONG_PATIENCE_MS,
      );
    if (leaders[0] && new Set(leaders).size === 1) return;
    const [node, other] = nodes.filter((_, i) => leaders[i]);
    if (node && !other && leaders[nodes.indexOf(node)] === node) {
      this.loneClaim = loneClaim?.node === node ? loneClaim : { node, since: performance.now() };
      this.onlyKnowOwnRole = performance.now() - this.loneClaim.since >= LONE_CLAIM_MS;
      if (this.onlyKnowOwnRole) return void this.claimants.add(node);
    }
    const received = nodes.map((one, i) => `${show(answers[i])} from ${one}`).join(', ');
    throw new NotReady(
      `leader(node): expected all nodes to name the same leader, or one to name itself and the others none, received ${received}`,
    );
  }
}
