import { counted } from '../common/counted.js';
import { formatDrop } from '../format/drops.js';
import { formatSystemFailures } from '../format/failed-runs.js';
import { formatMeanTrials } from '../format/impact.js';
import { faultLabels } from '../format/labels.js';
import { capitalize, faultLabel, joinWithCommas } from '../format/phrases.js';
import { MissingData, orEmpty, type Queryable } from '../results/core/query.js';
import { isOwnLoad } from '../results/core/run-filters.js';
import { type Impact, worstFirst } from '../results/derived/impacts.js';
import { bySystem, systemKey } from '../results/derived/systems.js';
import { type ExcludedTrials, excludedTrials } from '../results/performance/excluded-trials.js';
import { measuredByRun } from '../results/performance/measured.js';
import { configurationSummaries } from '../results/performance/summaries.js';
import { allRuns, splitRunNames } from '../results/runs/run.js';
import { type Timeline, type TimelineRow, timelineOf } from '../results/runs/timeline.js';
import {
  configurationsOverTime,
  seriesConfigurations,
  singleRuns,
  typicalConfigurations,
} from '../results/runs/timeline-choice.js';
import { latencyColumn } from '../vocabulary/percentiles.js';
import { type Choices, choicesIn, type Names, type Offer, relabel } from './parts/choices.js';
import { COLUMN_PX, type FigureOptions, figure, type Spec } from './parts/figure.js';
import { contentWidth, stackSpec } from './parts/layout/layout.js';
import type { Measurements } from './parts/numbers/row-context.js';
import { type CaptionParts, captionsFrom, sentences } from './parts/text/captions.js';
import {
  allNames,
  faultsNamed,
  formatSharedSetup,
  setupSentence,
  systemLabel,
  systemNames,
} from './parts/text/names.js';
import { describeRange } from './parts/text/range.js';
import { type RowHeading, timelineStrips } from './parts/timeline/layout.js';
import { metricsOf, panelNames, timelineTitles } from './parts/timeline/panels.js';
import { withPhaseNumbers } from './parts/timeline/phase-numbers.js';
import { isSeries, seriesCsv, seriesNumbers, seriesOutcome } from './parts/timeline/series-numbers.js';
import {
  faultHeading,
  formatNoFault,
  formatParameter,
  meanOutcome,
  outageDefinition,
  timelineDetails,
  timelineNotes,
  trialOutcome,
} from './parts/timeline/text.js';

interface TimelinePlot extends Timeline {
  choices: Choices;
  leftOut: Impact[];
  /** For each row, the runs that failed, in words. */
  failures: string[];
  /** Not for single runs. */
  excluded?: ExcludedTrials;
  measurements: Measurements;
}

export default figure<TimelinePlot>({
  name: 'timeline',
  order: 9.5,
  title: 'Throughput and latency over time',
  question: 'How do throughput and latency change when a node is slow or lost, and when do they recover?',
  ofRun: true,
  namesDatabase: true,
  query,
  isWide: (plot) =>
    bySystem(configurationsOf(plot)).length > 2 ||
    plot.rows.length > 6 ||
    (plot.rows.length > 2 && metricsOf(plot).length > 2),
  isDiagnostic: ({ rows }) => !rows.some(mayShowChange),
  spec,
  offer,
  numbers(plot) {
    const nameOf = (row: TimelineRow) => shortName(row, plot);
    const ofSeries = seriesNumbers(plot.rows.filter(isSeries), nameOf, plot.excluded);
    return withPhaseNumbers(ofSeries, plot.rows, nameOf, plot.excluded);
  },
  tables: (plot) => seriesCsv(plot.rows.filter(isSeries), (row) => shortName(row, plot), plot.measurements),
  ...captionsFrom(caption),
});

async function query(data: Queryable, options: FigureOptions): Promise<TimelinePlot> {
  const { run, faults = [], xRange, kind, statistic, nodeMeasure } = options;
  const available = run
    ? await singleRuns(data, await splitRunNames(data, run))
    : await configurationsOverTime(data);
  const named = [...new Set(faults.flatMap((name) => faultsNamed(available, name)))];
  const series = await seriesConfigurations(data);
  const others = available.filter((configuration) => !series.includes(configuration));
  const usual = run ? available : [...typicalConfigurations(others), ...series];
  // faults or a range that match nothing here may be meant for another figure. `offer` refuses them if not
  const chosen = named.length > 0 ? named : usual;
  const shown = { kind, statistic: statistic && latencyColumn(statistic), nodeMeasure };
  const inRange = await timelineOf(data, chosen, xRange, shown);
  const timeline = inRange.rows.length > 0 ? inRange : await timelineOf(data, chosen, undefined, shown);
  const drawn = configurationsOf(timeline);
  if (drawn.length === 0) throw new MissingData('neither requests nor a time series of these runs');
  return {
    ...timeline,
    choices: choicesIn(options),
    measurements: await measuredByRun(data),
    leftOut: available.filter((configuration) => !drawn.includes(configuration)),
    excluded: run ? undefined : await excludedTrials(data),
    failures: await Promise.all(
      timeline.rows.map(({ configuration }) => (run ? statusOf : failuresOf)(data, configuration)),
    ),
  };
}

/** A steady fault gives a flat line, unless it causes an outage. A user's file may have a fault that nobody stated. */
function mayShowChange({ configuration, series }: TimelineRow): boolean {
  const hasOutage = configuration.runs.some(({ disruption_s }) => disruption_s);
  const hasTimedFault = (configuration.inject_at_s ?? 0) > 0 || configuration.lifted;
  return Boolean(hasTimedFault || hasOutage || series || formatNoFault(configuration));
}

async function failuresOf(data: Queryable, { trials }: Impact): Promise<string> {
  const summaries = await orEmpty(configurationSummaries(data));
  const summary = summaries.find((mean) => trials.some(({ run_id }) => run_id === mean.trials[0]?.run_id));
  return (summary && formatSystemFailures(summary)) || '';
}

async function statusOf(data: Queryable, { trials }: Impact): Promise<string> {
  const run = (await allRuns(data)).find(({ run_id }) => run_id === trials[0]?.run_id);
  return run && run.status !== 'complete' ? `${run.status} run` : '';
}

function spec(plot: TimelinePlot, widthPx = COLUMN_PX): Spec {
  const { rows, choices, failures } = plot;
  const fault = commonFault(plot);
  // a single row names its fault in its own heading
  const title = rows.length > 1 ? fault : '';
  const namesFault = !fault || (!title && !choices.withoutTitle);
  const headingOf = (row: TimelineRow): RowHeading => {
    const name = labelOf(row, plot, namesFault);
    const outcome = joinWithCommas(dropWords(row), trialOutcome(row), failures[rows.indexOf(row)]);
    return { name, outcome: name ? outcome : capitalize(outcome) };
  };
  const strips = timelineStrips(plot, headingOf, choices, contentWidth(widthPx));
  return stackSpec(strips, relabel(choices, title), caption(plot), widthPx);
}

function offer(plot: TimelinePlot): Offer {
  const drawn = configurationsOf(plot);
  const { xRange, kind, statistic } = plot.choices;
  const series = plot.rows.flatMap((row) => row.series ?? []);
  const options: (keyof Choices)[] = ['faults', 'labels', 'nodeMeasure', 'withoutTitle', 'withoutNotes'];
  if (plot.range === xRange) options.push('xRange');
  if (series.some((shown) => shown.kind === kind)) options.push('kind');
  if (statistic && series.some((shown) => shown.statistic === latencyColumn(statistic)))
    options.push('statistic');
  return {
    options,
    faults: [...drawn, ...plot.leftOut].map(allNames),
    labels: [
      [commonFault(plot)],
      ...drawn.map(allNames),
      ...drawn.map(systemNames(drawn)),
      ...plot.rows
        .filter(isSeries)
        .map((row): Names => [rowName(row.configuration, plot, !commonFault(plot))]),
      ...timelineTitles(plot),
    ],
  };
}

function caption(plot: TimelinePlot): CaptionParts {
  const { choices } = plot;
  const drawn = configurationsOf(plot);
  const system = bySystem(drawn).length === 1 && drawn[0] && systemLabel(drawn[0], drawn, choices);
  const trials = trialsSentence(plot);
  const briefTrials = trials.replace(/^The trial .*, of (\d+( to \d+)?)/, 'Median trial of $1');
  const fault = commonFault(plot);
  const panels = new Intl.ListFormat('en-GB').format(panelNames(plot));
  const findings = plot.rows
    .filter((row) => !row.series && meanOutcome(row))
    .sort((a, b) => worstFirst(a.configuration, b.configuration))
    .slice(0, 3)
    .map((row) => {
      const { configuration } = row;
      const ofTrials = configuration.runs.length > 1 ? formatMeanTrials([configuration]) : '';
      return `${rowName(configuration, plot, true)}: ${joinWithCommas(configuration.runs.length === 1 && dropWords(row), meanOutcome(row))}${ofTrials}.`;
    });
  return {
    subject: fault ? `${fault}: ${panels} over time.` : `${capitalize(panels)} over time.`,
    method: {
      full: sentences(
        bySystem(drawn).length <= 3 && setupSentence(drawn, choices),
        trials,
        leftOutSentence(plot),
      ),
      trials,
      brief: sentences(
        system && `${joinWithCommas(system, formatSharedSetup(drawn, choices).load)}.`,
        briefTrials,
      ),
      shorter: [sentences(system && `${system}.`, briefTrials), briefTrials],
    },
    findings: [...findings, ...seriesFindings(plot)],
    definitions: [outageDefinition(plot), ...timelineNotes(plot)],
    notes: [],
    details: timelineDetails(plot),
    choices,
  };
}

/** The heading of a series has its rates instead. */
const dropWords = ({ drop, series }: TimelineRow): string => (drop && !series ? formatDrop(drop) : '');

/** The longest time at zero comes first. */
function seriesFindings(plot: TimelinePlot): string[] {
  const gapOf = ({ series }: TimelineRow) => series?.trials.at(-1)?.total_gap_s ?? 0;
  const rows = plot.rows.filter(isSeries).sort((a, b) => gapOf(b) - gapOf(a));
  return rows.map((row) => {
    const trials =
      row.series.trials.length > 1 ? ` (rates are means of ${row.series.trials.length} trials)` : '';
    return `${shortName(row, plot)}: ${seriesOutcome(row.series)}${trials}.`;
  });
}

function labelOf({ configuration, series }: TimelineRow, plot: TimelinePlot, withFault: boolean): string {
  const name = relabel(plot.choices, rowName(configuration, plot, withFault));
  if (!series || series.kind === 'request') return name;
  return name ? `${name}, ${series.kind}s` : `${capitalize(series.kind)}s`;
}

function shortName(row: TimelineRow, plot: TimelinePlot): string {
  return labelOf(row, plot, !commonFault(plot)) || commonFault(plot);
}

function configurationsOf({ rows }: Timeline): Impact[] {
  return [...new Set(rows.map(({ configuration }) => configuration))];
}

/** Empty if the rows differ in their faults. A system without a leader lost another node, which its row says. */
function commonFault(plot: TimelinePlot): string {
  const drawn = configurationsOf(plot);
  const withLeader = drawn.filter(({ leaderless }) => !leaderless);
  const [first = '', second] = new Set(
    withLeader.map((configuration) => faultHeading(configuration, plot.choices)),
  );
  return second || new Set(drawn.map(faultLabel)).size > 1 ? '' : first;
}

/** Names a configuration by what tells it from the others. */
function rowName(configuration: Impact, plot: TimelinePlot, withFault: boolean): string {
  const drawn = configurationsOf(plot);
  const hasSystems = bySystem(drawn).length > 1;
  const imported = plot.rows
    .filter((row) => isSeries(row) || isOwnLoad(row.configuration))
    .map((row) => row.configuration);
  const nameOf = (row: Impact) =>
    joinWithCommas(
      withFault && faultHeading(row, plot.choices),
      drawn.some(({ campaign }) => campaign !== row.campaign) && row.campaign,
      hasSystems && systemLabel(row, drawn, plot.choices),
      imported.includes(row) && formatParameter(row, imported),
      !withFault && row.leaderless && 'no leader',
    );
  const tied = drawn.filter((other) => nameOf(other) === nameOf(configuration));
  const settingsOf = faultLabels(tied, () => '');
  const settingsDiffer = new Set(tied.map(settingsOf)).size === tied.length;
  return joinWithCommas(
    nameOf(configuration),
    settingsDiffer ? settingsOf(configuration) : configuration.trials[0]?.run_id,
  );
}

function trialsSentence({ rows }: Timeline): string {
  const measured = describeRange(rows.map(({ configuration }) => configuration.trials.length));
  const each = new Set(rows.map(({ configuration }) => configuration)).size > 1 ? ' each' : '';
  if (measured === '2') return `The worse of 2 trials${each}.`;
  return measured === '1' ? `One run${each}.` : `The trial with the median outage, of ${measured}${each}.`;
}

function leftOutSentence(plot: TimelinePlot): string {
  const { leftOut, choices } = plot;
  if (leftOut.length === 0) return '';
  const drawn = configurationsOf(plot);
  const absent = leftOut.filter((configuration) => !drawn.map(systemKey).includes(systemKey(configuration)));
  const names = bySystem(absent).map(([first]) => systemLabel(first, [...drawn, ...absent], choices));
  const including = names.length > 0 ? `, including all of ${names.join('; ')}` : '';
  return `Not drawn: ${counted(leftOut.length, 'other configuration')}${including}.`;
}
