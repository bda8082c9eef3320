import { uncapitalize } from '../common/capitalize.js';
import { meansCsv, type WithOpenLoops, withOpenLoops } from '../compat/estimates/figure-csv.js';
import { capitalize, formatFault, joinWithCommas, labelOnRole, onRole } from '../format/phrases.js';
import { campaignAdvice } from '../results/core/run-filters.js';
import { levelKey } from '../results/derived/configurations.js';
import { failoverRuns } from '../results/derived/failover-runs.js';
import { KINDS } from '../results/derived/find-service-levels.js';
import { bySystem } from '../results/derived/systems.js';
import { type ConfigurationSummary, isMeasured } from '../results/performance/summaries.js';
import { LATENCY_STATISTICS } from '../results/performance/table.js';
import { formatFormerFault, typedName } from '../vocabulary/fault-labels.js';
import { faultDescription } from '../vocabulary/faults.js';
import { NOT_KNOWN } from '../vocabulary/not-known.js';
import {
  CHOICE_NAMES,
  type Choices,
  choicesIn,
  labelFor,
  type Names,
  relabel,
  UnmetChoice,
} from './parts/choices.js';
import { faultCaption } from './parts/faults/caption.js';
import {
  chooseFaults,
  comparableStatistic,
  everyFault,
  type Faults,
  faultsOf,
  filterFaults,
  ROLES,
  type Role,
  requireFewRows,
  roleOf,
} from './parts/faults/choice.js';
import { faultOffer } from './parts/faults/labels.js';
import { faultNumbers } from './parts/faults/numbers.js';
import { faultCurves } from './parts/faults/plot.js';
import {
  COLUMN_PX,
  type Figure,
  type FigureOptions,
  figure,
  MissingData,
  type Queryable,
} from './parts/figure.js';
import { contentWidth, stackSpec } from './parts/layout/layout.js';
import { hasSeveralSeverityCurves, severityLevels } from './parts/severity/figure.js';
import { controlSentence, type RolePlot, roleCurves, roleStrips } from './parts/severity/role-curves.js';
import { formatStatistic, type Quantity, requireMeasured, THROUGHPUT } from './parts/statistic.js';
import { type CaptionParts, captionsFrom } from './parts/text/captions.js';
import { allNames, NO_FAULT_NAMES } from './parts/text/names.js';

interface Definition extends Pick<Figure, 'name' | 'order' | 'title' | 'question' | 'drawnAs'> {
  role: Role;
  measures: readonly Quantity[];
  /** Set for a figure of levels. It shows the first of these faults that has several. */
  faults?: readonly string[];
}

const QUESTIONS = {
  throughput: 'How many requests are served',
  latency: 'How long do reads and writes take',
};
const MEASURES = ['throughput', 'latency'] as const;

/** These figures show all faults on one role. */
function roleFigures(role: Role, orders: Record<Quantity, number>): Definition[] {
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
  const faults = [...new Set(all.means.filter(isMeasured).map(({ fault }) => fault))].sort();
  const stems = faults.map(
    (fault) => typedName(formatFormerFault(fault)).slice(0, 80).replace(/^-|-$/g, '') || 'fault',
  );
  const levels = faults.flatMap((fault, i) => {
    const isUnique = stems.filter((other) => other === stems[i]).length === 1;
    return ROLES.map(
      (role): Definition => ({
        name: `${stems[i]}${isUnique ? '' : `-${i + 1}`}-${role}-levels`,
        order: 8.5,
        title: `${labelOnRole(capitalize(formatFault(fault)), role)}, by level`,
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
  const ofRoles = [...ofNodes, ...levels].filter((definition) => plotOf(all, definition)).map(faultFigure);
  return hasSeveralSeverityCurves(all) ? [severityLevels, ...ofRoles] : ofRoles;
}

function faultFigure(definition: Definition): Figure {
  const { role, measures, faults, ...metadata } = definition;
  const caption = (plot: RolePlot) => roleCaption(plot, role);
  return figure<RolePlot & WithOpenLoops>({
    ...metadata,
    ...captionsFrom(caption),
    file: 'faults',
    namesDatabase: true,
    query: async (data, options) => withOpenLoops(data, await queryFaults(data, definition, options)),
    isWide: (plot) => bySystem(everyFault(plot)).length > 2,
    spec: (plot, widthPx = COLUMN_PX) =>
      stackSpec(
        roleStrips(plot, contentWidth(widthPx)),
        relabel(plot.choices, ...plotHeadings(plot, role)),
        caption(plot),
        widthPx,
      ),
    offer: (plot) => {
      const { faults, labels } = faultOffer(plot, [plot.statistic]);
      const curves = roleCurves(plot);
      const unused = [
        plot.statistic === THROUGHPUT && 'statistic',
        !curves && faultCurves(plot).length === 0 && 'yRange',
      ];
      return {
        options: CHOICE_NAMES.filter((name) => !unused.includes(name)),
        faults,
        labels: [...labels, ...(curves?.names ?? []), plotHeadings(plot, role)],
      };
    },
    numbers: (plot) => {
      const means = [...new Set([...plot.means, ...(roleCurves(plot)?.means ?? [])])];
      return faultNumbers({ ...plot, means }, [plot.statistic]);
    },
    tables: ({ means, outages, statistic, openLoops }) =>
      meansCsv(means, statistic === THROUGHPUT ? ['served'] : LATENCY_STATISTICS, outages, openLoops),
  });
}

function roleCaption(plot: RolePlot, role: Role): CaptionParts {
  const { choices, statistic } = plot;
  const ownHeading = choices.withoutTitle && labelFor(choices, plotHeadings(plot, role));
  const subject = `${ownHeading || subjectOf(plot, role)}.`;
  const ofRole = faultCaption(plot, statistic, subject);
  const curves = roleCurves(plot);
  if (!curves) return ofRole;
  const drawn = { ...plot, means: [...new Set([...plot.means, ...curves.means])] };
  const { details = [], ...ofDrawn } = faultCaption(drawn, statistic, subject);
  const hasBothRoles = drawn.means.length > plot.means.length;
  const findings = ofRole.findings.map((finding) =>
    finding && hasBothRoles ? `${capitalize(onRole(role))}, ${uncapitalize(finding)}` : finding,
  );
  return { ...ofDrawn, findings, details: [controlSentence(plot), ...details] };
}

function subjectOf(plot: RolePlot, role: Role): string {
  const quantity = capitalize(formatStatistic(plot.statistic)).replace('P99', 'p99');
  const curves = roleCurves(plot);
  const reference = referenceName(plot);
  if (reference)
    return joinWithCommas(
      curves ? `${quantity} against ${curves.against}` : quantity,
      `compared with ${reference}`,
    );
  if (curves)
    return joinWithCommas(
      `${quantity} against ${curves.against}`,
      `with a fault ${targetWords(plot, role)}`,
      curves.isRelative && 'relative to no fault',
    );
  const fault = `${plot.levelsOf ? 'at each level of one' : 'with a'} fault ${onRole(role)}`;
  if (faultCurves(plot).length > 0) return `${quantity} at each load, ${fault}`;
  return `${quantity} ${fault}, compared with no fault`;
}

/** The user's name for the baseline, if nothing says that the other rows are faults. They may be systems. */
function referenceName({ means, choices, levelsOf }: RolePlot): string | undefined {
  const hasFault = means.some(
    ({ fault, target_role }) => faultDescription(fault) || target_role !== NOT_KNOWN,
  );
  return hasFault || levelsOf ? undefined : labelFor(choices, NO_FAULT_NAMES);
}

/** Returns `on the leader`, or `on the leader or a follower` if both have a curve. */
function targetWords(plot: RolePlot, role: Role): string {
  const counterpart = roleCurves(plot)?.means.find(
    (mean) => roleOf(mean) !== role && roleOf(mean) !== 'control',
  );
  return counterpart
    ? `${onRole(role)} ${onRole(counterpart.target_role).replace('on', 'or')}`
    : onRole(role);
}

function plotHeadings(plot: RolePlot, role: Role): Names {
  const names = headingNames(plot, role);
  const reference = referenceName(plot);
  if (reference)
    return [
      `${plot.statistic === THROUGHPUT ? 'Throughput' : 'Latency'} compared with ${reference}`,
      ...names,
    ];
  return [names[0].replace(`${onRole(role)}:`, `${targetWords(plot, role)}:`), ...names];
}

export function headingNames(
  { statistic, levelsOf, choices }: Pick<RolePlot, 'statistic' | 'levelsOf' | 'choices'>,
  role: Role,
): Names {
  const subject = levelsOf ? capitalize(formatFault(levelsOf)) : 'Faults';
  const ownSubject = levelsOf ? relabel(choices, subject, levelsOf, formatFormerFault(levelsOf)) : subject;
  const rest = `${onRole(role)}: ${statistic === THROUGHPUT ? 'throughput' : 'latency'}`;
  return [
    `${ownSubject} ${rest}`,
    `${subject} ${rest}`,
    ...KINDS.map((kind) => `${subject} ${rest} of ${kind}s`),
  ];
}

/** Undefined if the plot would have nothing to compare. */
export function plotOf(
  all: Faults,
  { role, measures, faults }: Definition,
  choices: Choices = {},
): RolePlot | undefined {
  for (const levelsOf of faults ?? [undefined]) {
    const ofRole = filterFaults(
      all,
      (item) => roleOf(item) === role && item.fault === (levelsOf ?? item.fault),
    );
    const controls = all.means.filter(
      (mean) => roleOf(mean) === 'control' && ofRole.means.some(({ baseline }) => baseline === mean.baseline),
    );
    const available = { ...ofRole, means: [...controls, ...ofRole.means] };
    const hasLevels = bySystem(ofRole.means.filter(isMeasured)).some(
      (system) => new Set(system.map(levelKey)).size > 1,
    );
    const chosen = chooseFaults(available, choices);
    const statistic = comparableStatistic(chosen, choices.statistic && levelsOf ? ['latency'] : measures);
    if (statistic && (!levelsOf || hasLevels)) return { ...chosen, statistic, levelsOf };
  }
  return undefined;
}

async function queryFaults(
  data: Queryable,
  definition: Definition,
  options: FigureOptions,
): Promise<RolePlot> {
  const all = await faultsOf(data);
  const usual = plotOf(all, definition);
  if (!usual) throw new MissingData(await whyMissing(data, definition));
  const choices = choicesIn(options);
  if (!definition.measures.includes('latency')) delete choices.statistic;
  requireMeasured(usual.available.means, choices);
  const plot = plotOf(all, definition, choices);
  if (!plot) throw noBarError(usual, choices);
  if (options.shares && !plot.means.some(({ baseline }) => baseline))
    throw new UnmetChoice('ratios need runs without a fault, which the data lacks');
  const onCurves = roleCurves(plot)?.means ?? [];
  requireFewRows({ ...plot, means: plot.means.filter((mean) => !onCurves.includes(mean)) });
  if (onCurves.length === 0) return plot;
  return {
    ...plot,
    counterparts: counterpartsOf(plot, all, definition.role),
    failovers: await failoverRuns(data),
  };
}

function counterpartsOf(
  { levelsOf, choices }: RolePlot,
  all: Faults,
  role: Role,
): readonly ConfigurationSummary[] {
  if (role === 'node') return [];
  const otherRole = role === 'leader' ? 'follower' : 'leader';
  const ofOtherRole = filterFaults(all, (item) => item.fault === levelsOf && roleOf(item) === otherRole);
  return chooseFaults(ofOtherRole, choices).means;
}

export function noBarError(available: Faults, { faults = [], kind, statistic }: Choices): UnmetChoice {
  const labels = new Set(everyFault(available).map((item) => allNames(item)[0]));
  return new UnmetChoice(
    `no bar for ${joinWithCommas(...faults, kind, statistic)}. There are: ${[...labels].join('; ')}`,
  );
}

async function whyMissing(data: Queryable, { role, measures, faults }: Definition): Promise<string> {
  if (faults)
    return `fewer than two severities of ${faults[0]} ${onRole(role)}, or no run without a fault to compare with`;
  const { means, outages } = await faultsOf(data);
  if (means.some((one) => roleOf(one) === role && isMeasured(one) && one.baseline))
    return `no ${measures[0]} of both a fault ${onRole(role)} and its baseline`;
  if (outages.some((one) => roleOf(one) === role))
    return `no fault ${onRole(role)} with a ratio to runs without a fault (outage-anatomy shows the loss of the leader)`;
  const advice = await campaignAdvice(
    data,
    'the campaign needs such a fault, and the scenario “baseline”',
    'a mapping gives the fault and the target_role of each file',
  );
  return `no usable run with a fault ${onRole(role)}, or no run of the same load without a fault${advice}`;
}
