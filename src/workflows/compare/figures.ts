import { groupBy } from '../../common/group.js';
import { figures } from '../../figures/index.js';
import { type FaultPlot, hasBars, latencyStatistic } from '../../figures/parts/fault-rows.js';
import type { Figure } from '../../figures/parts/figure.js';
import type { Configuration } from '../../results/derived/configurations.js';
import type { Effect } from '../../results/derived/effects.js';
import { hardestEffects } from '../../results/derived/hardest-effects.js';
import type { LeaderOutage } from '../../results/derived/impacts.js';
import { releaseOf } from '../../vocabulary/databases.js';

export interface FigureData {
  name: string;
  effects: readonly Effect[];
  losses: readonly LeaderOutage[];
}

/** Returns the figures that show the two sides of a comparison together. */
export function comparisonFigures(sides: readonly FigureData[]): Figure[] {
  const releases = sides.map(asRelease);
  const dataByFigure: Record<string, unknown[] | FaultPlot> = {
    // `figures` lists the figure `outage-anatomy` under the alias `recovery` as well. Use the alias, because users expect recovery.svg
    recovery: releases.flatMap(({ losses }) => losses),
  };
  const latency = latencyStatistic(sides.flatMap(({ effects }) => effects));
  for (const role of ['leader', 'follower'] as const) {
    const all = releases.flatMap(({ effects, losses }) => hardestEffects(effects, losses, role, []));
    const byFault = groupBy(all, ({ configuration: { fault, lifted } }) => `${fault} ${lifted}`);
    const rows = [...byFault.values()].flat();
    dataByFigure[`${role}-throughput`] = { role, statistic: 'served', rows, published: [] };
    dataByFigure[`${role}-latency`] = { role, statistic: latency, rows, published: [] };
  }
  return figures.flatMap((figure) => {
    const data = dataByFigure[figure.name];
    const isEmpty = !data || ('rows' in data ? !hasBars(data) : data.length === 0);
    return isEmpty ? [] : [{ ...figure, query: async () => data }];
  });
}

/** Labels the data of a side as a release with the side's name, because the figures can only tell releases apart. */
function asRelease({ name, effects, losses }: FigureData) {
  // if the side is a dataset with several releases, the label must also name the release
  const hasOneRelease = new Set([...effects, ...losses].map(releaseOf)).size === 1;
  const relabel = <T extends Configuration>(one: T) => {
    const label = hasOneRelease ? name : `${name} ${releaseOf(one)}`;
    return { ...one, database: null, database_label: null, debian_release: label };
  };
  return {
    effects: effects.map((one) => ({ ...relabel(one), baseline: relabel(one.baseline) })),
    losses: losses.map(relabel),
  };
}
