import stronglyConnectedComponents from 'strongly-connected-components';

export interface DirectedEdge {
  readonly from: number;
  readonly to: number;
}

export function edgesOnCycles<S extends DirectedEdge>(nodeCount: number, edges: readonly S[]): S[] {
  const adjacency = Array.from({ length: nodeCount }, (): number[] => []);
  for (const { from, to } of edges) adjacency[from]!.push(to);
  const component = new Int32Array(nodeCount);
  stronglyConnectedComponents(adjacency).components.forEach((members, i) => {
    for (const node of members) component[node] = i;
  });
  return edges.filter(({ from, to }) => component[from] === component[to]);
}

export function shortestPath<S extends DirectedEdge>(
  outgoing: ReadonlyMap<number, readonly S[]>,
  from: number,
  isGoal: (node: number) => boolean,
): S[] | undefined {
  const cameBy = new Map<number, S | undefined>([[from, undefined]]);
  for (const node of cameBy.keys()) {
    for (const edge of outgoing.get(node) ?? []) {
      if (cameBy.has(edge.to)) continue;
      cameBy.set(edge.to, edge);
      if (!isGoal(edge.to)) continue;
      const path: S[] = [];
      for (let last: S | undefined = edge; last; last = cameBy.get(last.from)) path.push(last);
      return path.reverse();
    }
  }
  return undefined;
}
