import { spreadsheetCsv } from '../common/csv.js';
import { trialsWordsOf } from '../format/impact.js';
import { configurationLabel, shortDatabaseLabels } from '../format/labels.js';
import { formatMeanParts } from '../format/mean.js';
import { headingOf, headingWithUnit } from '../format/measures.js';
import { capitalize, joinWithCommas } from '../format/phrases.js';
import {
  inOrder,
  inSomeTrials,
  quantileCells,
  statedCell,
  statedMean,
} from '../format/tables/stated-outages.js';
import {
  hasManyTrials,
  STATED_MEASURES,
  type StatedMeasure,
  type StatedOutages,
  statedOutages,
  suitsCdfs,
} from '../results/performance/stated-outages.js';
import { NOT_KNOWN } from '../vocabulary/not-known.js';
import { type Choices, textChoicesIn } from './parts/choices.js';
import { COLUMN_PX, figure, type Spec } from './parts/figure.js';
import { contentWidth, type Strip, stackSpec } from './parts/layout/layout.js';
import { legend } from './parts/layout/legend.js';
import { scaleEstimate } from './parts/layout/scale-estimate.js';
import type { FigureNumbers } from './parts/numbers/numbers.js';
import { CONTEXT_COLUMNS, rowContext } from './parts/numbers/row-context.js';
import { cdfStrips, type TimeUnit, unitFor } from './parts/outages/cdfs.js';
import { barSeries, seriesIn, type TrialCell, withRoomForTrials } from './parts/outages/trial-cell.js';
import { trialTable } from './parts/outages/trial-table.js';
import { type CaptionParts, captionsFrom } from './parts/text/captions.js';
import { trialCount } from './parts/text/system-note.js';

interface StatedPlot {
  all: StatedOutages[];
  measures: StatedMeasure[];
  choices: Choices;
}

const UNIT_WORDS = { s: 'seconds', ms: 'milliseconds' };
const NO_MEAN = '–';
const MEAN = barSeries('Mean', '$measured');

export default figure<StatedPlot>({
  name: 'stated-outages',
  order: 0,
  title: 'Outage and failover time, as stated',
  question: 'How long was the outage in each trial?',
  namesDatabase: true,
  async query(data, options) {
    const all = inOrder(await statedOutages(data));
    const measures = STATED_MEASURES.filter((measure) => all.some((row) => statedCell(row, measure)));
    return { all, measures, choices: textChoicesIn(options) };
  },
  spec,
  numbers,
  tables,
  ...captionsFrom(caption),
});

function spec(plot: StatedPlot, widthPx = COLUMN_PX): Spec {
  const width = contentWidth(widthPx);
  const strips = suitsCdfs(plot.all) ? distributions(plot, width) : bars(plot, width);
  return stackSpec(strips, subjectOf(plot), caption(plot), widthPx);
}

function rowsOf({ all }: StatedPlot) {
  const systemOf = shortDatabaseLabels(all);
  const shared = sharedWords(all);
  const parameter = onlyParameter(all);
  const ownWords = (configuration: StatedOutages) => {
    const words = joinWithCommas(...wordsOf(configuration).filter((word) => !shared.includes(word)));
    return parameter ? words.replace(`${parameter}=`, '') : words;
  };
  const hasSystems = new Set(all.map(systemOf)).size > 1;
  const namesGroups = hasSystems && all.some(ownWords);
  return all.map((configuration) => {
    const { database, trials, failed } = configuration;
    const isNamed = hasSystems || database !== NOT_KNOWN;
    return {
      configuration,
      label: ownWords(configuration) || (isNamed ? systemOf(configuration) : 'All trials'),
      details: failed.length > 0 ? [`${failed.length} of ${trials.length + failed.length} runs failed`] : [],
      group: namesGroups ? systemOf(configuration) : '',
    };
  });
}

const titleOf = (measure: StatedMeasure) => `${capitalize(headingOf(measure))}, as stated`;

function distributions(plot: StatedPlot, width: number): Strip[] {
  return plot.measures.flatMap((measure) => {
    const rows = rowsOf(plot).map(({ configuration, label, details, group }) => ({
      label: joinWithCommas(group !== label && group, label),
      time: configuration.times[measure],
      remark: joinWithCommas(remarkOnCdf(configuration, measure), ...details),
    }));
    return cdfStrips(rows, titleOf(measure), width);
  });
}

function unitOfBars({ all }: StatedPlot): TimeUnit {
  return unitFor(all.flatMap(({ times }) => Object.values(times).map(({ value }) => value)));
}

function hasTimes({ all }: StatedPlot): boolean {
  return all.some(({ times }) => Object.keys(times).length > 0);
}

function bars(plot: StatedPlot, width: number): Strip[] {
  const unit = unitOfBars(plot);
  const rows = rowsOf(plot).map((row) => ({
    ...row,
    cells: plot.measures.map((measure) => cellOf(row.configuration, measure, unit, maxPointsOf(plot))),
  }));
  const headings = plot.measures.map(titleOf);
  const namesGroups = rows.some(({ group }) => group);
  const axisTitle = hasTimes(plot) ? capitalize(UNIT_WORDS[unit.name]) : '';
  const table = trialTable({ headings, rows, namesGroups, axisTitle }, width);
  const cells = rows.flatMap((row) => row.cells);
  return [...table, legend(seriesIn(cells, [MEAN]), width)];
}

/** The parts of a configuration's label, without its system. */
function wordsOf(configuration: StatedOutages): string[] {
  const words = configurationLabel(configuration).split(', ');
  return words.filter((word) => word !== configuration.database);
}

function sharedWords(all: readonly StatedOutages[]): string[] {
  const [first = [], ...others] = all.map(wordsOf);
  return first.filter((word) => others.every((words) => words.includes(word)));
}

/** The name of the parameter, if the rows of a system differ in nothing else. */
function onlyParameter(all: readonly StatedOutages[]): string | undefined {
  const shared = sharedWords(all);
  const differing = all.flatMap(wordsOf).filter((word) => !shared.includes(word));
  const names = new Set(differing.map((word) => /^([^=]+)=/.exec(word)?.[1]));
  return names.size === 1 ? [...names][0] : undefined;
}

/** What all rows have in common, such as `Crash, leader, etcd, by election_timeout_ms`. */
function subjectOf({ all }: StatedPlot): string {
  const [system, otherSystem] = new Set(all.map(shortDatabaseLabels(all)));
  const isNamed = !otherSystem && all[0]?.database !== NOT_KNOWN;
  const parameter = onlyParameter(all);
  return joinWithCommas(...sharedWords(all), isNamed && system, parameter && `by ${parameter}`);
}

function remarkOn(configuration: StatedOutages, measure: StatedMeasure): string {
  const { times, unrecovered, trials } = configuration;
  const missing = unrecovered > 0 && unrecovered === trials.length ? 'no trial recovered' : 'not stated';
  return inSomeTrials(configuration, measure) || (times[measure] ? '' : missing);
}

function remarkOnCdf(configuration: StatedOutages, measure: StatedMeasure): string {
  const time = configuration.times[measure];
  if (!time || time.trials === time.allTrials) return remarkOn(configuration, measure);
  return `${time.allTrials - time.trials} of ${time.allTrials} trials did not recover`;
}

/** Chosen limits. More points would merge, and take minutes to draw. */
const [MAX_POINTS, MIN_POINTS_OF_BAR] = [20_000, 50];

function maxPointsOf({ all }: StatedPlot): number {
  return Math.max(MIN_POINTS_OF_BAR, Math.floor(MAX_POINTS / all.length));
}

/** Returns values of evenly spaced ranks, from the first to the last. */
function thinned(sorted: readonly number[], count: number): number[] {
  if (sorted.length <= count) return [...sorted];
  const step = (sorted.length - 1) / (count - 1);
  return Array.from({ length: count }, (_, i) => sorted[Math.round(i * step)] ?? 0);
}

function cellOf(
  configuration: StatedOutages,
  measure: StatedMeasure,
  { perSecond }: TimeUnit,
  maxPoints: number,
): TrialCell {
  const stated = configuration.times[measure];
  const scaled =
    stated && scaleEstimate({ ...stated, singles: thinned(stated.values, maxPoints) }, perSecond);
  const time = statedMean(configuration, measure) && scaled;
  const withoutMean = stated ? NO_MEAN : '';
  const remark = remarkOn(configuration, measure);
  return withRoomForTrials({
    text: time ? formatMeanParts({ ...time, high: null }).mean : withoutMean,
    segments: time ? [{ length: time.value, series: MEAN }] : [],
    interval: time?.low == null || time.high === null ? undefined : [time.low, time.high],
    trials: scaled?.singles ?? [],
    lowerBounds: [],
    remarks: remark ? [{ text: remark, isAlarming: configuration.unrecovered > 0 }] : [],
  });
}

function methodOf({ all, measures }: StatedPlot): CaptionParts['method'] {
  const measured = all.filter(({ trials }) => trials.length > 0);
  const count = `${trialCount(measured)}${measured.length > 1 ? ' each' : ''}.`;
  const means = all.flatMap((row) => measures.flatMap((measure) => statedMean(row, measure) ?? []));
  if (suitsCdfs(all) || means.length === 0) return { full: count, brief: count };

  const intervals = means.some(({ trials }) => trials > 1) ? '; error bars: 95% confidence intervals' : '';
  if (all.some(({ unrecovered }) => unrecovered > 0)) {
    const brief = `Mean of recovered trials${intervals}.`;
    const shorter = [brief.replace('confidence intervals', 'CI')];
    return { full: `${count} ${brief} No bar if most did not recover.`, brief, shorter };
  }
  const brief = `${capitalize(trialsWordsOf(measured))}${intervals}.`;
  return { full: brief, brief };
}

function caption(plot: StatedPlot): CaptionParts {
  const { all, measures, choices } = plot;
  const hasUnrecovered = all.some(({ unrecovered }) => unrecovered > 0);
  const isCdf = suitsCdfs(all);
  const quantities = measures.map(headingOf).join(' and ');
  const ofAll = hasUnrecovered ? ' of all trials. A curve ends at the fraction that recovered' : '';
  const isThinned = all.some(({ times }) =>
    Object.values(times).some(({ trials }) => trials > maxPointsOf(plot)),
  );
  const points = isThinned
    ? `points for up to ${maxPointsOf(plot)} trials, evenly spaced by rank`
    : `a point for each trial${hasUnrecovered ? ' that recovered' : ''}`;
  const marks = isCdf
    ? `CDF of ${quantities}, as stated, with the median and p95${ofAll}.`
    : `${capitalize(quantities)} in ${UNIT_WORDS[unitOfBars(plot).name]}, as stated, with ${points}.`;
  const failed = all.flatMap((configuration) => configuration.failed);
  const subject = subjectOf(plot);
  return {
    subject: `${subject && `${subject}. `}${hasTimes(plot) ? marks : 'No trial states a time.'}`,
    method: methodOf(plot),
    findings: [],
    notes: [],
    definitions:
      failed.length > 0
        ? [`Failed runs, which are not ${isCdf ? 'drawn' : 'averaged'}: ${failed.length}.`]
        : [],
    choices,
  };
}

function numbers({ all, measures }: StatedPlot): FigureNumbers {
  const quantilesOf = (configuration: StatedOutages) =>
    hasManyTrials(all) ? measures.flatMap((measure) => quantileCells(configuration, measure)) : [];
  const rows = all.map((configuration) => ({
    label: configurationLabel(configuration),
    cells: [
      String(configuration.trials.length),
      String(configuration.failed.length),
      ...measures.map((measure) => statedCell(configuration, measure) ?? '–'),
      ...quantilesOf(configuration).map(([, cell]) => cell ?? '–'),
    ],
  }));
  const headings = [
    'Trials',
    'Failed',
    ...measures.map((measure) => capitalize(headingWithUnit(measure))),
    ...all
      .slice(0, 1)
      .flatMap(quantilesOf)
      .map(([heading]) => heading.replace(/^m/, 'M')),
  ];
  const notes = ['As stated: mean ± 95% confidence interval, and the range.'];
  const runIds = all.flatMap(({ trials }) => trials.map(({ run_id }) => run_id));
  return { table: { sections: [{ title: 'Configuration', headings, rows }], notes }, values: {}, runIds };
}

const CSV_COLUMNS = [
  'configuration',
  'measure',
  'trials',
  'mean',
  'ci_low',
  'ci_high',
  'median',
  'p95',
  'max',
  ...CONTEXT_COLUMNS,
];

function tables({ all, measures }: StatedPlot): Record<string, string> {
  const rows = all.flatMap((configuration) =>
    measures.flatMap((measure) => {
      if (!statedCell(configuration, measure)) return [];
      const time = configuration.times[measure];
      const mean = statedMean(configuration, measure);
      return {
        configuration: configurationLabel(configuration),
        measure,
        trials: time?.trials ?? 0,
        mean: mean?.value,
        ci_low: mean?.low,
        ci_high: mean?.high,
        median: time?.median,
        p95: time?.p95,
        // the longest trial is one that did not recover, if there is any
        max: time?.trials === time?.allTrials ? time?.max : null,
        ...rowContext(configuration.trials, configuration.rows),
      };
    }),
  );
  return { csv: spreadsheetCsv(CSV_COLUMNS, rows) };
}
