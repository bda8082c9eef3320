import { spreadsheetCsv } from '../../common/csv.js';
import { NOT_MEASURED } from '../../format/measures.js';
import { isUnclear, number, round } from '../../format/phrases.js';
import { formatRatio, formatRatioValue, ratioUnitOf } from '../../format/ratio.js';
import { TABLE_FORMATS } from '../../format/tables/formats.js';
import { OUTSIDE_PREFIXES } from '../../results/performance/latency-measures.js';
import type { FailureJudgement, SideFailures } from './failures.js';
import type { JudgedRatio, Judgement, Verdict } from './judge.js';
import {
  type ComparedMetric,
  MEASURES,
  OUTAGE_MEASURES,
  OUTSIDE_MEASURES,
  type Question,
  SPEED_MEASURES,
} from './measures.js';

/** `condition` is the label of the row. */
type Rows = readonly Judgement[];

const TOTAL_LABEL = 'All with failed runs';
const BY_OUTAGE = 'see outage';

/** A table for each question, and how to read them. */
export function comparisonText(
  [a, b]: readonly [string, string],
  judgements: Rows,
  margin: number,
  failures: readonly FailureJudgement[] = [],
): string {
  const section = (
    question: Question,
    heading: string,
    tableOf: (rows: Rows) => Record<string, string>[],
  ) => {
    const rows = judgements.filter((row) => row.question === question);
    if (rows.length === 0) return [];
    const count = (verdict: Judgement['verdict']) => rows.filter((row) => row.verdict === verdict).length;
    const total = `${b} is worse than ${a} in ${count('worse')} of ${rows.length} rows, better in ${count('better')}, the same in ${count('the same')}; ${count('undecided')} inconclusive.`;
    return TABLE_FORMATS.table.table({
      name: question,
      caption: heading,
      rows: tableOf(rows),
      notes: [total],
    });
  };
  const notes = [
    `Ratios are B / A, with 95% confidence intervals. "The same" means within ${round(100 * margin)}%.`,
    'The verdicts allow for the number of tests, and use the mean latency and every percentile that both sides have.',
    !judgements.some(({ ratios }) => ratios.some(({ paired }) => paired)) &&
      'A and B were not measured side by side, so a difference may also be due to the machine.',
    judgements.some(({ ratios }) => ratios.some(isDecidedDespiteInterval)) &&
      'An extreme trial widens an interval, and a failed one is not in it. Verdicts count both as bad trials, so they can be clearer than the interval.',
    judgements.some(isJudgedByOutage) &&
      `"${BY_OUTAGE}": the leader was lost, so the outage and the latency outside it are tested in place of these ratios.`,
    unmeasuredNote(judgements),
    sensitivityNote(judgements, margin),
  ];
  return [
    failureSection(failures),
    section('speed', 'Is B slower?', speedTable),
    section('outside', 'Is B slower outside the outage?', outsideTable),
    section('cost', 'Does a fault hurt B more? Each side is relative to its own baseline.', costTable),
    section('outage', 'Does B have longer outages, or lose more writes?', outageTable),
    notes.flatMap((note) => (note ? TABLE_FORMATS.table.remark(note) : [])).join(''),
  ]
    .flat()
    .join('\n');
}

const verdictText = (verdict: Verdict): string => (verdict === 'undecided' ? 'inconclusive' : verdict);

const isJudgedByOutage = ({ ratios }: Judgement): boolean =>
  ratios.some(({ isLeftToOutage }) => isLeftToOutage);

const isDecidedDespiteInterval = (ratio: JudgedRatio): boolean =>
  ['worse', 'better'].includes(ratio.verdict) && ratio.measure !== 'lost_writes' && isUnclear(ratio);

function unmeasuredNote(judgements: Rows): string | false {
  const names = new Set(judgements.flatMap(({ unmeasured }) => unmeasured.map(headingOf)));
  return (
    names.size > 0 && `In some rows, only A has these, so they are not compared: ${[...names].join(', ')}.`
  );
}

export function outageSection(judgements: Rows): string {
  const rows = outageTable(judgements.filter(({ question }) => question === 'outage'));
  const caption = 'Outages, B / A, with 95% confidence intervals.';
  return rows.length > 0 ? TABLE_FORMATS.table.table({ name: 'outage', caption, rows, notes: [] }) : '';
}

export function failureSection(failures: readonly FailureJudgement[]): string[] {
  if (failures.length === 0) return [];
  const cell = ({ failed, runs }: SideFailures) => (runs > 0 ? `${failed} of ${runs}` : NOT_MEASURED);
  const rows = failures.map(({ condition, kinds, a, b, verdict }) => ({
    configuration: condition ?? TOTAL_LABEL,
    type: kinds.map((kind) => `${kind}s`).join(', '),
    A: cell(a),
    B: cell(b),
    'toolkit failed': a.toolkit + b.toolkit > 0 ? `A: ${a.toolkit}, B: ${b.toolkit}` : null,
    verdict: verdictText(verdict),
  }));
  const caption = 'Does B fail more often? These are the runs in which the system under test failed.';
  return [TABLE_FORMATS.table.table({ name: 'failures', caption, rows, notes: [] })];
}

const ratioIn = ({ ratios }: Judgement, name: ComparedMetric) =>
  ratios.find(({ measure }) => measure === name);
const measuredIn = (rows: Rows) => SPEED_MEASURES.filter((name) => rows.some((row) => ratioIn(row, name)));
const headingOf = (name: ComparedMetric) =>
  `${MEASURES[name].column}${name.endsWith('_ms') && SPEED_MEASURES.includes(name) ? ' latency' : ''}`;

function speedTable(rows: Rows): Record<string, string>[] {
  const errors = rows.some((row) => ratioIn(row, 'failed_fraction')) ? ['failed_fraction' as const] : [];
  const shown = [...measuredIn(rows).slice(0, 2), ...errors];
  return rows.map((row) => ({
    configuration: row.condition,
    type: `${row.kind}s`,
    ...Object.fromEntries(shown.map((name) => [headingOf(name), ratioCell(ratioIn(row, name))])),
    verdict: row.verdict === 'undecided' && isJudgedByOutage(row) ? BY_OUTAGE : describeVerdict(row),
  }));
}

function outsideTable(rows: Rows): Record<string, string>[] {
  const measured = OUTSIDE_MEASURES.filter((name) => rows.some((row) => ratioIn(row, name)));
  const shown = OUTSIDE_PREFIXES.flatMap((prefix) => measured.find((name) => name.startsWith(prefix)) ?? []);
  return rows.map((row) => ({
    configuration: row.condition,
    type: `${row.kind}s`,
    ...Object.fromEntries(shown.map((name) => [headingOf(name), ratioCell(ratioIn(row, name))])),
    verdict: describeVerdict(row),
  }));
}

function costTable(rows: Rows): Record<string, string>[] {
  const [shown = 'served'] = measuredIn(rows);
  return rows.map((row) => {
    const ratio = ratioIn(row, shown);
    return {
      configuration: row.condition,
      type: `${row.kind}s`,
      A: relativeCell(ratio, 'A'),
      B: relativeCell(ratio, 'B'),
      [headingOf(shown)]: ratioCell(ratio),
      verdict: describeVerdict(row),
    };
  });
}

function relativeCell(ratio: JudgedRatio | undefined, side: 'A' | 'B'): string {
  if (!ratio?.relative || ratio.censored.includes(side)) return '–';
  return formatRatioValue(ratio.relative[side], ratioUnitOf(ratio.measure));
}

function outageTable(rows: Rows): Record<string, string>[] {
  const shown = (
    ['disruption_s', 'failover_s', 'first_write_s', 'longest_gap_s', 'lost_writes'] as const
  ).filter((name) => rows.some((row) => ratioIn(row, name)));
  return rows.map((row) => ({
    configuration: row.condition,
    ...Object.fromEntries(shown.map((name) => [MEASURES[name].column, ratioCell(ratioIn(row, name))])),
    verdict: describeVerdict(row),
  }));
}

/** A time that did not end only reflects the length of the run, so no ratio of it is shown. */
function ratioCell(ratio: JudgedRatio | undefined): string {
  if (!ratio) return '–';
  if (ratio.measure === 'lost_writes') return `A ${lossCell(ratio.a)}, B ${lossCell(ratio.b)} per trial`;
  if (ratio.measure === 'failed_fraction') return `A ${number(100 * ratio.a)}%, B ${number(100 * ratio.b)}%`;
  const sides = ratio.censored.join(', ');
  if (sides && ratio.lacksRows) return `rows missing in ${sides}`;
  if (sides) return `${sides} ${OUTAGE_MEASURES.includes(ratio.measure) ? 'did not recover' : 'failed'}`;
  const isVague = ratio.low !== null && ratio.high !== null && ratio.high > 1000 * ratio.low;
  const unit = ratioUnitOf(ratio.measure);
  return isVague ? `${formatRatioValue(ratio, unit)} (too noisy)` : formatRatio(ratio, unit);
}

const lossCell = (mean: number): string => (Number.isNaN(mean) ? 'unknown' : number(mean));

/** Returns the verdict with the measures that decided it, unless all did: `worse: p50, p99`. */
function describeVerdict({ verdict, ratios }: Judgement): string {
  const differences = (['worse', 'better'] as const).flatMap((direction) => {
    const names = ratios
      .filter((ratio) => ratio.verdict === direction)
      .map(({ measure }) => MEASURES[measure].column);
    if (names.length === 0) return direction === verdict ? direction : [];
    return names.length === ratios.length ? direction : `${direction}: ${names.join(', ')}`;
  });
  return differences.join('; ') || verdictText(verdict);
}

/** A difference that only just reaches significance is missed half of the time. This is that of the median row. */
function sensitivityNote(judgements: Rows, margin: number): string | false {
  const ratios = judgements.flatMap((row) => (row.question === 'cost' ? [] : row.ratios));
  const limits = (['served', 'mean_ms', 'p99_ms', 'disruption_s'] as const).flatMap((name) => {
    const factors = ratios.flatMap(({ measure, detectable }) =>
      measure === name && detectable ? Math.max(1 + margin, detectable) : [],
    );
    const median = factors.sort((a, b) => a - b)[Math.floor(factors.length / 2)];
    return median === undefined
      ? []
      : `${MEASURES[name].column} ${median > 100 ? 'over 100×' : formatRatio({ value: median }, '×')}`;
  });
  return limits.length > 0 && `Differences below these are usually missed: ${limits.join(', ')}.`;
}

const CSV_COLUMNS = 'fault,kind,measure,ratio,low,high,verdict,a,b,cut_short,trials,method'.split(',');

/** Returns every ratio as a line of CSV, with the values of A and B. */
export function comparisonCsv(judgements: Rows, failures: readonly FailureJudgement[]): string {
  const rows = judgements.flatMap(({ condition, kind, question, ratios }) =>
    ratios.map((ratio) => ({
      ...ratio,
      fault: condition,
      kind,
      measure: question === 'cost' ? `relative_${ratio.measure}` : ratio.measure,
      ratio: Number.isFinite(ratio.value) ? ratio.value : null,
      a: Number.isNaN(ratio.a) ? null : ratio.a,
      cut_short: ratio.censored.join(' ') || null,
      method: ratio.paired ? 'within blocks' : 'unpaired means',
    })),
  );
  const failureRows = failures
    .filter(({ a, b }) => a.failed + b.failed > 0)
    .flatMap(({ condition, kinds, a, b, verdict }) =>
      (kinds.length > 0 ? kinds : [null]).map((kind) => ({
        fault: condition ?? TOTAL_LABEL,
        kind,
        measure: 'failed_runs',
        verdict,
        a: a.failed,
        b: b.failed,
        trials: b.runs,
        method: 'exact test',
      })),
    );
  return spreadsheetCsv(CSV_COLUMNS, [...rows, ...failureRows]);
}
