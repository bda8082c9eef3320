import { groupBy } from '../../common/group.js';
import type { Model } from '../../vocabulary/models.js';
import { ANOMALIES, type AnomalyName } from '../anomalies.js';
import { endOf } from '../history.js';
import type { DependencyGraph, Edge } from './edges.js';
import { edgesOnCycles, shortestPath } from './graph.js';

/** A step of a cycle from one operation straight to the next. It skips the helper nodes of the graph, which are no operations. */
export type Hop = Edge & { readonly kind: Exclude<Edge['kind'], 'via'> };

/** A contradiction: each operation must come before the next, and the last before the first. */
export interface Cycle {
  readonly name: AnomalyName;
  readonly hops: readonly Hop[];
  readonly allowedBy: Model;
}

/** One cycle would be proof enough, but the shortest of several is easier to read. */
const MAX_CYCLES_PER_SEARCH = 100;

type EdgeKinds = readonly Edge['kind'][];

const WITHOUT_RW: EdgeKinds = ['ww', 'wr', 'via'];
const WITH_RW: EdgeKinds = ['ww', 'wr', 'rw', 'via'];

/**
 * One search for each of Adya's cycles G0, G1c, G-single, G-nonadjacent and G2, the worst first. A cycle begins with an edge of
 * `firstKind`, and continues with edges of `otherKinds`. With `isRwApart`, no `rw` edge may directly follow another.
 */
const SEARCHES: readonly { firstKind: Edge['kind']; otherKinds: EdgeKinds; isRwApart?: boolean }[] = [
  { firstKind: 'ww', otherKinds: ['ww'] },
  { firstKind: 'wr', otherKinds: WITHOUT_RW },
  { firstKind: 'rw', otherKinds: WITHOUT_RW, isRwApart: true },
  { firstKind: 'rw', otherKinds: WITH_RW, isRwApart: true },
  { firstKind: 'rw', otherKinds: WITH_RW },
];

/** Finds cycles of dependencies between transactions: first those that ignore real time, then those that need a real-time edge (`rt`). */
export function findCycles(graph: DependencyGraph): Cycle[] {
  const usedEdges = new Set<Edge>();
  const cycles: Cycle[] = [];
  const addCycle = (path: readonly Edge[], isRealTime: boolean) => {
    if (path.every((edge) => usedEdges.has(edge))) return;
    for (const edge of path) usedEdges.add(edge);
    const hops = toHops(path);
    const [from, to] = [hops.at(-1)!.to, hops[0]!.from];
    if (isRealTime) hops.push({ from, to, kind: 'rt', listIndex: -1, elementIndex: -1, isUnread: false });
    const name = anomalyName(hops);
    // serializability ignores real time, so it allows any cycle that needs a real-time edge
    cycles.push({ name, hops, allowedBy: isRealTime ? 'serializability' : ANOMALIES[name] });
  };
  const cycleEdges = edgesOnCycles(graph.nodeCount, graph.edges);
  if (cycleEdges.length > 0)
    for (const path of searchCycles(graph.nodeCount, cycleEdges, usedEdges)) addCycle(path, false);
  for (const path of pathsBackInTime(graph)) addCycle(path, true);
  return cycles;
}

function* searchCycles(nodeCount: number, edges: readonly Edge[], usedEdges: ReadonlySet<Edge>) {
  for (const { firstKind, otherKinds, isRwApart = false } of SEARCHES) {
    const allowedEdges = edges.filter(({ kind }) => kind === firstKind || otherKinds.includes(kind));
    const allTransitions = allowedEdges.flatMap((edge) => transitionsOf(edge, isRwApart));
    const transitions = edgesOnCycles(2 * nodeCount, allTransitions);
    const continuations = transitions.filter(({ edge }) => otherKinds.includes(edge.kind));
    const outgoing = groupBy(continuations, ({ from }) => from);
    const starts = transitions.filter(({ edge }) => edge.kind === firstKind && !usedEdges.has(edge));
    for (const first of starts.slice(0, MAX_CYCLES_PER_SEARCH)) {
      const pathBack = shortestPath(outgoing, first.to, (state) => state === first.from);
      if (pathBack) yield [first, ...pathBack].map(({ edge }) => edge);
    }
  }
}

/**
 * Turns an edge into edges between search states. To keep `rw` edges apart, each node of the graph has two states: 2 × node + 1 if the path
 * reached it by an `rw` edge (not counting `via` edges), so that no `rw` may follow, and 2 × node otherwise.
 */
function transitionsOf(edge: Edge, isRwApart: boolean) {
  const [from, to] = [2 * edge.from, 2 * edge.to];
  if (!isRwApart) return [{ from, to, edge }];
  if (edge.kind === 'rw') return [{ from, to: to + 1, edge }];
  return [
    { from, to, edge },
    { from: from + 1, to: edge.kind === 'via' ? to + 1 : to, edge },
  ];
}

/**
 * Yields paths that lead back in time: the last operation must come after the first, but had ended before the first began. One real-time
 * edge makes such a path a cycle. Cycles with several real-time edges need no search, since each can be shortened to have only one.
 */
function* pathsBackInTime(graph: DependencyGraph): Generator<readonly Edge[]> {
  const { operations, edges } = graph;
  const endTimes = Float64Array.from(operations, endOf);
  const lateNodes = findLateNodes(graph, endTimes);
  if (lateNodes.length === 0) return;
  const outgoing = groupBy(edges, ({ from }) => from);
  for (const node of lateNodes.slice(0, MAX_CYCLES_PER_SEARCH)) {
    const begin = operations[node]!.invoked_ns;
    yield shortestPath(outgoing, node, (other) => endTimes[other]! < begin)!;
  }
}

/**
 * Returns the late operations. Operation A is late if a path of edges leads from A to an operation B, although B ended before A began. The
 * result is sorted by the length of that path, shortest first.
 */
function findLateNodes({ operations, nodeCount, edges }: DependencyGraph, endTimes: Float64Array): number[] {
  const predecessors = Array.from({ length: nodeCount }, (): number[] => []);
  for (const { from, to } of edges) predecessors[to]!.push(from);
  const distance = new Int32Array(nodeCount).fill(-1);
  const lateNodes: number[] = [];
  // To tell whether A is late, it is enough to compare A with the B that ended earliest. So this loop takes each operation as B, earliest
  // end first, and follows the edges backwards. The first visit to a node then comes from its earliest B, and no second visit is needed.
  for (const first of [...endTimes.keys()].sort((a, b) => endTimes[a]! - endTimes[b]!)) {
    if (distance[first]! >= 0) continue;
    distance[first] = 0;
    const queue = [first];
    for (const node of queue) {
      for (const next of predecessors[node]!) {
        if (distance[next]! >= 0) continue;
        distance[next] = distance[node]! + 1;
        queue.push(next);
        if (next < operations.length && operations[next]!.invoked_ns > endTimes[first]!) lateNodes.push(next);
      }
    }
  }
  return lateNodes.sort((a, b) => distance[a]! - distance[b]!);
}

/**
 * Shortens a path by merging consecutive edges that concern the same key: `ww ww` gives `ww`, `ww wr` gives `wr`, and `rw ww` gives `rw`.
 * The `via` edges of helper nodes disappear in the same way.
 */
function toHops(path: readonly Edge[]): Hop[] {
  const hops: Edge[] = [];
  for (const edge of path) {
    const last = hops.at(-1);
    const { to, kind, listIndex, elementIndex } = edge;
    const isSameList = last?.listIndex === listIndex;
    const goesForwardInList = isSameList && last.elementIndex <= elementIndex && last.from !== to;
    if (goesForwardInList && last.kind !== 'wr' && kind !== 'rw' && !(last.kind === 'rw' && kind === 'wr'))
      hops.splice(-1, 1, { ...edge, from: last.from, kind: last.kind === 'ww' ? kind : last.kind });
    else hops.push(edge);
  }
  return hops as Hop[];
}

function anomalyName(hops: readonly Hop[]): AnomalyName {
  const has = (kind: Hop['kind']) => hops.some((hop) => hop.kind === kind);
  const rwHops = hops.filter(({ kind }) => kind === 'rw');
  if (has('rt')) {
    if (hops.some(({ isUnread }) => isUnread)) return 'lost write';
    if (rwHops.length > 0) return 'stale read';
    if (has('wr')) return 'read before write';
    const lists = new Set(hops.filter(({ kind }) => kind === 'ww').map(({ listIndex }) => listIndex));
    return lists.size === 1 ? 'reordered append' : 'write cycle by time';
  }
  if (rwHops.length === 0) return has('wr') ? 'circular information flow' : 'write cycle';
  if (rwHops.length === 1) return gSingleName(hops);
  const isRwApart = hops.every((hop, i) => hop.kind !== 'rw' || hops[(i + 1) % hops.length]!.kind !== 'rw');
  return isRwApart ? 'long fork' : 'write skew';
}

/** Names a cycle with exactly one `rw` hop, which Adya calls G-single. */
function gSingleName(hops: readonly Hop[]): AnomalyName {
  if (hops.length > 2) return 'read skew';
  const [a, b] = hops as [Hop, Hop];
  if (a.kind === 'ww' || b.kind === 'ww') return a.listIndex === b.listIndex ? 'lost update' : 'read skew';
  return 'fractured read';
}
