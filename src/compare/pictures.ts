import { groupBy } from '../common/group.js';
import { figures } from '../figures/index.js';
import type { FaultPlot } from '../figures/parts/fault-plot.js';
import type { Figure } from '../figures/parts/figure.js';
import type { Estimates } from '../results/derived/estimates.js';
import { hardestEffects } from '../results/derived/hardest-effects.js';
import type { LeaderLoss } from '../results/derived/losses.js';
import { releaseOf } from '../vocabulary/databases.js';

export interface FigureData {
  name: string;
  effects: readonly Estimates[];
  losses: readonly LeaderLoss[];
}

/** Returns the figures that can show A and B side by side. They are made to compare releases, so A and B are passed off as releases. */
export function comparisonFigures(sides: readonly FigureData[]): Figure[] {
  const relabel = <T extends Estimates | LeaderLoss>(
    { name, effects, losses }: FigureData,
    all: readonly T[],
  ) => {
    // if A or B is a dataset with several releases, the label must also name the release
    const hasOneRelease = new Set([...effects, ...losses].map((one) => releaseOf(one))).size === 1;
    const labelOf = (one: T) => (hasOneRelease ? name : `${name} ${releaseOf(one)}`);
    return all.map((one) => ({ ...one, database: null, debian_release: labelOf(one) }));
  };
  const dataByFigure: Record<string, unknown[] | FaultPlot> = {
    // `recovery` is the former name of the figure `outage-anatomy`
    recovery: sides.flatMap((side) => relabel(side, side.losses)),
  };
  for (const role of ['leader', 'follower'] as const) {
    const all = sides.flatMap((side) =>
      hardestEffects(relabel(side, side.effects), relabel(side, side.losses), role, []),
    );
    const byFault = groupBy(all, ({ configuration: { fault, lifted } }) => `${fault} ${lifted}`);
    const rows = [...byFault.values()].flat();
    for (const measure of ['throughput', 'latency'] as const)
      dataByFigure[`${role}-${measure}`] = { role, measure, rows };
  }
  return figures.flatMap((figure) => {
    const data = dataByFigure[figure.name];
    const isEmpty = !data || ('rows' in data ? data.rows : data).length === 0;
    return isEmpty ? [] : [{ ...figure, query: async () => data }];
  });
}
