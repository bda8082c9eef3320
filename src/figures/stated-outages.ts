import { trialsWordsOf } from '../format/impact.js';
import { configurationLabel, shortDatabaseLabels } from '../format/labels.js';
import { formatMeanParts } from '../format/mean.js';
import { headingOf, headingWithUnit } from '../format/measures.js';
import { capitalize, joinWithCommas } from '../format/phrases.js';
import { inOrder, inSomeTrials, statedCell } from '../format/tables/stated-outages.js';
import {
  STATED_MEASURES,
  type StatedMeasure,
  type StatedOutages,
  statedOutages,
} from '../results/performance/stated-outages.js';
import { NOT_KNOWN } from '../vocabulary/not-known.js';
import { type Choices, textChoicesIn } from './parts/choices.js';
import { COLUMN_PX, figure, type Spec } from './parts/figure.js';
import { contentWidth, stackSpec } from './parts/layout/layout.js';
import { legend } from './parts/layout/legend.js';
import type { FigureNumbers } from './parts/numbers/numbers.js';
import { barSeries, seriesIn, type TrialCell, withRoomForTrials } from './parts/outages/trial-cell.js';
import { trialTable } from './parts/outages/trial-table.js';
import { type CaptionParts, captionsFrom } from './parts/text/captions.js';

interface StatedPlot {
  all: StatedOutages[];
  measures: StatedMeasure[];
  choices: Choices;
}

const MEAN = barSeries('Mean', '$measured');

export default figure<StatedPlot>({
  name: 'stated-outages',
  order: 0,
  title: 'Outage and failover time, as stated',
  question: 'How long was the outage in each trial?',
  namesDatabase: true,
  async query(data, options) {
    const all = inOrder(await statedOutages(data));
    const measures = STATED_MEASURES.filter((measure) => all.some(({ times }) => times[measure]));
    return { all, measures, choices: textChoicesIn(options) };
  },
  spec,
  numbers,
  ...captionsFrom(caption),
});

function spec(plot: StatedPlot, widthPx = COLUMN_PX): Spec {
  const { all, measures } = plot;
  const systemOf = shortDatabaseLabels(all);
  const shared = sharedWords(all);
  const parameter = onlyParameter(all);
  const ownWords = (configuration: StatedOutages) => {
    const words = joinWithCommas(...wordsOf(configuration).filter((word) => !shared.includes(word)));
    return parameter ? words.replace(`${parameter}=`, '') : words;
  };
  const namesGroups = new Set(all.map(systemOf)).size > 1 && all.some(ownWords);
  const rows = all.map((configuration) => {
    const { database, trials, failed } = configuration;
    return {
      label: ownWords(configuration) || (database === NOT_KNOWN ? 'All trials' : systemOf(configuration)),
      details: failed.length > 0 ? [`${failed.length} of ${trials.length + failed.length} runs failed`] : [],
      group: namesGroups ? systemOf(configuration) : '',
      cells: measures.map((measure) => cellOf(configuration, measure)),
    };
  });
  const width = contentWidth(widthPx);
  const headings = measures.map((measure) => `${capitalize(headingOf(measure))}, as stated`);
  const table = trialTable({ headings, rows, namesGroups, axisTitle: 'Seconds' }, width);
  const cells = rows.flatMap((row) => row.cells);
  return stackSpec(
    [...table, legend(seriesIn(cells, [MEAN]), width)],
    subjectOf(plot),
    caption(plot),
    widthPx,
  );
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

function cellOf(configuration: StatedOutages, measure: StatedMeasure): TrialCell {
  const time = configuration.times[measure];
  const remark = time ? inSomeTrials(configuration, measure) : 'not stated';
  return withRoomForTrials({
    text: time ? formatMeanParts({ ...time, high: null }).mean : '',
    segments: time ? [{ length: time.value, series: MEAN }] : [],
    interval: time?.low == null || time.high === null ? undefined : [time.low, time.high],
    trials: time?.values ?? [],
    lowerBounds: [],
    remarks: remark ? [{ text: remark }] : [],
  });
}

function caption(plot: StatedPlot): CaptionParts {
  const { all, measures, choices } = plot;
  const measured = all.filter(({ trials }) => trials.length > 0);
  const hasIntervals = measured.some(({ trials }) => trials.length > 1);
  const method = `${capitalize(trialsWordsOf(measured))}${hasIntervals ? '; error bars: 95% confidence intervals' : ''}.`;
  const failed = all.flatMap((configuration) => configuration.failed);
  const subject = subjectOf(plot);
  return {
    subject: `${subject && `${subject}. `}${capitalize(measures.map(headingOf).join(' and '))} in seconds, as stated, with a point for each trial.`,
    method: { full: method, brief: method },
    findings: [],
    notes: [],
    definitions: failed.length > 0 ? [`Failed runs, which are not averaged: ${failed.length}.`] : [],
    choices,
  };
}

function numbers({ all, measures }: StatedPlot): FigureNumbers {
  const rows = all.map((configuration) => ({
    label: configurationLabel(configuration),
    cells: [
      String(configuration.trials.length),
      String(configuration.failed.length),
      ...measures.map((measure) => statedCell(configuration, measure) ?? '–'),
    ],
  }));
  const headings = ['Trials', 'Failed', ...measures.map((measure) => capitalize(headingWithUnit(measure)))];
  const notes = ['As stated: mean ± 95% confidence interval, and the range.'];
  const runIds = all.flatMap(({ trials }) => trials.map(({ run_id }) => run_id));
  return { table: { sections: [{ title: 'Configuration', headings, rows }], notes }, values: {}, runIds };
}
