import { capitalize, faultWords, onRole } from '../answers/words.js';
import { meansCsv, type WithOpenLoops, withOpenLoops } from '../compat/estimates/figure-csv.js';
import { campaignAdvice } from '../results/core/setting.js';
import { published } from '../results/derived/published.js';
import { LATENCY_STATISTICS } from '../results/performance/table.js';
import { formerFaultWords, typedName } from '../vocabulary/fault-labels.js';
import { type Choices, choicesIn, givenChoices, UnmetChoice } from './parts/choices.js';
import { faultDetails, faultFindings } from './parts/fault-caption.js';
import {
  allFaultsOf,
  chooseFaults,
  type FaultPlot,
  type Faults,
  faultsOf,
  type Role,
  roleOf,
} from './parts/fault-choice.js';
import { faultOffer, faultPart, isWidePlot } from './parts/fault-plot.js';
import {
  COLUMN_PX,
  type Figure,
  type FigureOptions,
  figure,
  MissingData,
  type Queryable,
} from './parts/figure.js';
import { sentences, singleSpec, withMovedWords } from './parts/five-plots.js';
import { type Measure, requireMeasured, THROUGHPUT } from './parts/statistic.js';

interface Definition extends Pick<Figure, 'name' | 'order' | 'title' | 'question' | 'drawnAs'> {
  role: Role;
  measures: readonly Measure[];
  /** Set for a figure of levels. It shows the first of these faults that has several. */
  faults?: readonly string[];
}

const QUESTIONS = {
  throughput: 'How many requests are served',
  latency: 'How long do reads and writes take',
};
const MEASURES = ['throughput', 'latency'] as const;

/** These figures show all faults on one role. */
function roleFigures(role: Role, orders: Record<Measure, number>): Definition[] {
  return MEASURES.map((measure) => ({
    name: `${role}-${measure}`,
    order: orders[measure],
    title: `${capitalize(measure)} with a fault ${onRole(role)}`,
    question: `${QUESTIONS[measure]} with a fault ${onRole(role)}?`,
    role,
    measures: [measure],
  }));
}

export const ROLE_FIGURES = [
  ...roleFigures('leader', { throughput: 3, latency: 4 }),
  ...roleFigures('follower', { throughput: 5, latency: 6 }),
];

const LEVELS_OF_2022: readonly Definition[] = [
  {
    name: 'cpu-levels',
    order: 7,
    title: 'Performance while the leader is short of CPU time',
    question: 'How does the cluster perform as the leader gets less CPU time?',
    role: 'leader',
    measures: MEASURES,
    faults: ['cpu-contention', 'cpu-limit'],
  },
  {
    name: 'memory-levels',
    order: 8,
    title: 'Performance by memory limit of the leader',
    question: 'How does the cluster perform at each memory limit of the leader?',
    role: 'leader',
    measures: MEASURES,
    faults: ['memory-limit'],
  },
];

export default [...ROLE_FIGURES, ...LEVELS_OF_2022].map(faultFigure);

/** The figures that only some datasets have: the levels of each fault, and the faults on other nodes than the leader or a follower. */
export async function furtherFigures(data: Queryable): Promise<Figure[]> {
  const all = await faultsOf(data);
  const faults = [...new Set(all.means.map(({ fault }) => fault))].sort();
  const stems = faults.map(
    (fault) => typedName(formerFaultWords(fault)).slice(0, 80).replace(/^-|-$/g, '') || 'fault',
  );
  const levels = faults.flatMap((fault, i) => {
    const isUnique = stems.filter((other) => other === stems[i]).length === 1;
    return (['leader', 'follower', 'node'] as const).map(
      (role): Definition => ({
        name: `${stems[i]}${isUnique ? '' : `-${i + 1}`}-${role}-levels`,
        order: 8.5,
        title: `${capitalize(faultWords(fault))} ${onRole(role)}, by level`,
        question: `What does each level of this fault ${onRole(role)} cost?`,
        drawnAs: LEVELS_OF_2022.find((one) => one.role === role && plotOf(all, one)?.levelsOf === fault)
          ?.name,
        role,
        measures: MEASURES,
        faults: [fault],
      }),
    );
  });
  const ofNodes = roleFigures('node', { throughput: 6.1, latency: 6.2 });
  return [...ofNodes, ...levels].filter((one) => plotOf(all, one)).map(faultFigure);
}

function faultFigure(definition: Definition): Figure {
  const { role, measures, faults, ...metadata } = definition;
  return figure<FaultPlot & WithOpenLoops>({
    ...metadata,
    file: 'faults',
    namesDatabase: true,
    query: async (data, options) => withOpenLoops(data, await queryFaults(data, definition, options)),
    isWide: isWidePlot,
    spec: (plot, widthPx = COLUMN_PX) => singleSpec(faultPart(plot, widthPx), widthPx),
    offer: faultOffer,
    short: (plot) => captionOf(plot),
    caption: (plot) => captionOf(plot, faultDetails(plot)),
    tables: ({ means, outages, statistic, openLoops }) =>
      meansCsv(means, statistic === THROUGHPUT ? ['served'] : LATENCY_STATISTICS, outages, openLoops),
  });
}

function captionOf(plot: FaultPlot, details: readonly string[] = []): string {
  const caption = sentences(faultFindings(plot), ...details);
  return withMovedWords(caption, plot.choices, () => [faultPart(plot, COLUMN_PX)]);
}

function plotOf(
  all: Faults,
  { role, measures, faults }: Definition,
  of2022: FaultPlot['published'] = [],
  choices: Choices = {},
): FaultPlot | undefined {
  const question = { role, measures, published: of2022, choices };
  if (!faults) return chooseFaults(all, question);
  return faults.map((levelsOf) => chooseFaults(all, { ...question, levelsOf })).find(Boolean);
}

export async function queryFaults(
  data: Queryable,
  definition: Definition,
  options: FigureOptions,
): Promise<FaultPlot> {
  const of2022 = published().filter((one) => one.figure === definition.name);
  const usual = plotOf(await faultsOf(data), definition, of2022);
  if (!usual) throw new MissingData(await whyMissing(data, definition));
  let plot: FaultPlot | undefined = usual;
  if (givenChoices(options).length > 0) {
    const choices = choicesIn(options);
    if (!definition.measures.includes('latency')) delete choices.statistic;
    const all = await (choices.kind ? allFaultsOf : faultsOf)(data);
    requireMeasured(
      all.means.filter((one) => roleOf(one) === definition.role),
      choices,
    );
    const measures = choices.statistic ? (['latency'] as const) : definition.measures;
    plot = plotOf(all, { ...definition, measures }, of2022, choices);
  }
  if (!plot) throw noBarError(usual, options);
  if (options.shares && !plot.means.some(({ baseline }) => baseline))
    throw new UnmetChoice('shares need runs without a fault, which the data lacks');
  return options.without2022 ? { ...plot, published: [] } : plot;
}

function noBarError({ role, available }: FaultPlot, { faults = [], kind, statistic }: Choices): UnmetChoice {
  const chosen = [...faults, kind, statistic].filter(Boolean).join(', ');
  const labels = [...new Set(available.map(([label]) => label))];
  return new UnmetChoice(`no bar ${onRole(role)} for ${chosen}. There are: ${labels.join('; ')}`);
}

async function whyMissing(data: Queryable, { role, measures, faults }: Definition): Promise<string> {
  if (faults)
    return `fewer than two severities of ${faults[0]} ${onRole(role)}, or no run without a fault to compare with`;
  const { means, outages } = await faultsOf(data);
  if (means.some((one) => roleOf(one) === role && one.baseline))
    return `no ${measures[0]} of both a fault ${onRole(role)} and its baseline`;
  if (outages.some((one) => roleOf(one) === role))
    return `no fault ${onRole(role)} with a ratio to runs without a fault (outage-anatomy shows the loss of the leader)`;
  const advice = await campaignAdvice(
    data,
    'the campaign needs such a fault, and the scenario “baseline”',
    'a mapping tells the fault and the target_role of each file',
  );
  return `no usable run with a fault ${onRole(role)}, or no run of the same load without a fault${advice}`;
}
