import { capitalize } from '../common/capitalize.js';
import type { Row } from '../dataset/schema.js';
import type { Queryable } from '../results/core/query.js';
import { hasTotals } from '../results/core/run-filters.js';
import { faultWindows } from '../results/derived/fault-windows.js';
import { impactByRun, isUnrecovered, type RunImpact, statedOutageByRun } from '../results/derived/impacts.js';
import { allRuns } from '../results/runs/run.js';
import { seriesByRun } from '../results/runs/series-summary.js';
import { formatCommonestError } from './causes.js';
import { formatLostWrites } from './impact.js';
import { COUNTS, MEASURE_NAMES, MEASURES, type MeasureName, NOT_MEASURED, TIMES } from './measures.js';
import {
  formatOutageOfRun,
  formatOutageOrGap,
  formatSickness,
  formatWindow,
  withThreshold,
} from './outage.js';
import { STATED_NOTE } from './outage-table.js';
import { joinWithCommas } from './phrases.js';
import { costReading, labelledText, outageMeasureOf, phraseOf } from './readings.js';
import { formatReturn, formatSlower, formatStillWorse, whyNotShownBack } from './recovery.js';
import { SERIES_NOTE, seriesSentences } from './series.js';

/** Tells for each run how long its clients were without service, and what its requests cannot show. For the terminal. */
export async function formatRunResults(data: Queryable): Promise<string> {
  const impacts = await impactByRun(data);
  const windows = await faultWindows(data);
  const series = await seriesByRun(data);
  const answers: string[] = [];
  for (const run of await allRuns(data)) {
    const impact = impacts.get(run.run_id);
    const summary = series.get(run.run_id);
    if (summary)
      answers.push(
        `${run.run_id}${faultTimeWords(run)}:\n`,
        ...seriesSentences(summary).map((line) => `  ${line}\n`),
      );
    if (!impact) continue;
    const since = run.inject_at_s === null ? '' : `, after the fault at ${run.inject_at_s} s (as stated)`;
    const [whole, ...others] = sentencesOf(run, impact, await formatCommonestError(data, [impact]));
    const ofWindows = (windows.get(run.run_id) ?? []).map(
      (one) =>
        `${formatWindow(one)}: ${joinWithCommas(withThreshold(formatOutageOfRun(one)) ?? NOT_MEASURED, formatSickness(one))}`,
    );
    const sentences = [
      ...ofWindows,
      ...(whole ? [`${ofWindows.length > 0 ? 'in all: ' : ''}${whole}`] : []),
      ...others,
    ];
    answers.push(`${run.run_id}${since}:\n`, ...sentences.map((sentence) => `  ${capitalize(sentence)}.\n`));
  }
  return answers.join('') + (await unmeasuredLine(data));
}

export async function unmeasuredLine(data: Queryable): Promise<string> {
  if ((await seriesByRun(data)).size > 0) return `${SERIES_NOTE}\n`;
  if ((await statedOutageByRun(data)).size > 0) return `${STATED_NOTE}\n`;
  if (!(await hasTotals(data))) return '';
  return `${capitalize(NOT_MEASURED)}, because only totals are known: outage, failover time, lost writes, consistency.\n`;
}

const faultTimeWords = ({ inject_at_s }: Row<'runs'>): string =>
  inject_at_s === null ? '' : `, with the fault at ${inject_at_s} s (as stated)`;

const isTold = (name: MeasureName) => !MEASURES[name].isDetail;

function sentencesOf(run: Row<'runs'>, impact: RunImpact, error: string | undefined): string[] {
  const readings = (names: readonly MeasureName[]) =>
    names.filter(isTold).flatMap((name) => costReading(impact, name) ?? []);
  const outage = outageMeasureOf([impact]);
  // lost writes are told with the verdict
  const counts = readings(COUNTS.filter((name) => name !== 'lost_writes')).filter(({ value }) => value > 0);
  const unmeasured = MEASURE_NAMES.filter((name) => isTold(name) && impact[name] === null).flatMap((name) => {
    const { text, advice } = MEASURES[name].missing(run);
    return text === NOT_MEASURED ? `${MEASURES[name].label}${advice ? ` (${advice})` : ''}` : [];
  });
  const returned = formatReturn(impact);
  const missing = joinWithCommas(...unmeasured, run.consistency === null && 'consistency');
  return [
    withThreshold(formatOutageOrGap(impact)),
    formatSickness(impact),
    isUnrecovered(impact) && (formatStillWorse(impact) ?? whyNotShownBack(impact)),
    formatSlower(impact),
    returned && `the return of its node: ${returned}`,
    joinWithCommas(...readings(TIMES.filter((name) => name !== outage)).map((one) => labelledText(one))),
    ...counts.map(phraseOf),
    error && `most common error, ${error}`,
    joinWithCommas(run.consistency && `consistency: ${run.consistency}`, formatLostWrites([impact])),
    missing && `${NOT_MEASURED}: ${missing}`,
  ].flatMap((sentence) => sentence || []);
}
