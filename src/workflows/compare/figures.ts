import { ROLE_FIGURES } from '../../figures/faults.js';
import { figures } from '../../figures/index.js';
import { chooseFaults } from '../../figures/parts/fault-choice.js';
import type { Figure } from '../../figures/parts/figure.js';
import type { Configuration } from '../../results/derived/configurations.js';
import type { LeaderOutage } from '../../results/derived/impacts.js';
import type { Mean } from '../../results/performance/means.js';
import { hasOutage } from '../../results/performance/notes.js';
import { releaseOf } from '../../vocabulary/databases.js';

export interface FigureData {
  name: string;
  means: readonly Mean[];
  losses: readonly LeaderOutage[];
}

/** Returns the figures that show the two sides of a comparison together. */
export function comparisonFigures(sides: readonly FigureData[]): Figure[] {
  const releases = sides.map(asRelease);
  const losses = releases.flatMap((one) => one.losses);
  const faults = { means: releases.flatMap((one) => one.means), outages: losses.filter(hasOutage) };
  // `figures` lists the figure `outage-anatomy` under the alias `recovery` as well. Use the alias, because users expect recovery.svg
  const answers: Record<string, unknown> = { recovery: losses.length > 0 && losses };
  for (const { name, role, measures } of ROLE_FIGURES)
    answers[name] = chooseFaults(faults, { role, measures, published: [], choices: {} });
  return figures.flatMap((figure) => {
    const answer = answers[figure.name];
    return answer ? { ...figure, query: async () => answer } : [];
  });
}

/** Labels the data of a side as a release with the side's name, because the figures can only tell releases apart. */
function asRelease({ name, means, losses }: FigureData) {
  // if the side is a dataset with several releases, the label must also name the release
  const hasOneRelease = new Set([...means, ...losses].map(releaseOf)).size === 1;
  const relabel = <T extends Configuration>(one: T) => {
    const label = hasOneRelease ? name : `${name} ${releaseOf(one)}`;
    return { ...one, database: null, database_label: null, debian_release: label };
  };
  const baselines = new Map(means.map(({ baseline }) => [baseline, baseline && relabel(baseline)]));
  return {
    means: means.map((one) => ({ ...relabel(one), baseline: baselines.get(one.baseline) ?? null })),
    losses: losses.map(relabel),
  };
}
