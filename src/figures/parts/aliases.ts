import { MissingData } from '../../results/core/query.js';
import type { Figure } from './figure.js';
import { rememberDatabases } from './text/database-name.js';

const COST_FIGURES = ['leader-or-follower', 'leader-throughput', 'follower-throughput'] as const;

/** Former names of figures, which papers and programs still use. Each name draws the first figure in its list that has data. */
export const ALIASES = {
  capacity: ['baseline'],
  'client-impact': COST_FIGURES,
  'client-outcomes': ['errors'],
  impact: COST_FIGURES,
  'latency-heat': ['every-request'],
  outage: ['outage-anatomy'],
  recovery: ['outage-anatomy'],
  'response-times': ['latency-distribution'],
  'service-over-time': ['timeline'],
  'severity-heat': ['danger-zone'],
  'timeline-cut': ['every-request'],
  'timeline-pause': ['every-request'],
} as const satisfies Record<string, readonly string[]>;

export type FigureAlias = keyof typeof ALIASES;

/** Figures that earlier releases also drew without any mark. Papers may include their files, so these link to another figure. */
export const STAND_INS: Record<string, readonly string[]> = {
  'leader-latency': ['outage-anatomy'],
  'leader-throughput': ['outage-anatomy'],
};

/** Returns the names that promise what their picture lacks, if `every-request` shows these faults. */
export function misleadingNames(faults: readonly string[]): string[] {
  const lacks = (kind: string) => !faults.some((fault) => fault.includes(kind));
  return [
    ...Object.keys(STAND_INS),
    ...(lacks('network-cut') ? ['timeline-cut'] : []),
    ...(lacks('pause') ? ['timeline-pause'] : []),
  ];
}

/**
 * Returns each former name with the figure that stands for it. Leaves out a name if none of its successors is in `drawn`, or if it is itself.
 * @param lacking the figures for which the dataset has no runs. Only these get a stand-in
 */
export function successorsAmong<T extends { name: string }>(
  drawn: readonly T[],
  lacking: readonly string[],
): [string, T][] {
  const standIns = Object.entries(STAND_INS).filter(([name]) => lacking.includes(name));
  const named = (name: string) => drawn.filter((one) => one.name === name);
  return [...Object.entries(ALIASES), ...standIns].flatMap(([name, currentNames]): [string, T][] => {
    const [successor] = currentNames.flatMap(named);
    return successor && named(name).length === 0 ? [[name, successor]] : [];
  });
}

export function withAliases(all: readonly Figure[]): Figure[] {
  const former = Object.entries(ALIASES).flatMap(([name, currentNames]): Figure[] => {
    // a figure that did not compile is missing from `all`, and is skipped
    const successors = currentNames.flatMap((current) => all.find((one) => one.name === current) ?? []);
    const [first] = successors;
    if (!first) return [];
    return [{ ...firstWithData(successors), name, file: first.file ?? first.name, drawnAs: first.name }];
  });
  return [...all, ...former];
}

/** Returns a figure that draws the first of `all` for which the dataset has data. */
function firstWithData(all: readonly Figure[]): Figure {
  const [first] = all;
  if (all.length === 1) return first!;
  const combined: Figure<{ chosen: Figure; answer: unknown }> = {
    ...first!,
    // the title and the question fit `COST_FIGURES`, the only list with several figures
    title: 'What faults cost clients',
    question: 'What do faults cost clients?',
    async query(data, options) {
      for (const chosen of all) {
        try {
          const result = { chosen, answer: await chosen.query(data, options) };
          await rememberDatabases(result, data);
          return result;
        } catch (error) {
          if (!(error instanceof MissingData) || chosen === all.at(-1)) throw error;
        }
      }
      throw new MissingData('no figure to choose from');
    },
    spec: ({ chosen, answer }, widthPx) => chosen.spec(answer, widthPx),
    offer: ({ chosen, answer }) => chosen.offer?.(answer) ?? { options: [], faults: [], labels: [] },
    isWide: ({ chosen, answer }) => chosen.isWide?.(answer) ?? false,
    short: ({ chosen, answer }) => (chosen.short ?? chosen.caption)(answer),
    caption: ({ chosen, answer }) => chosen.caption(answer),
    numbers: ({ chosen, answer }) => chosen.numbers?.(answer),
    tables: ({ chosen, answer }) => chosen.tables?.(answer) ?? {},
  };
  return combined as Figure;
}
