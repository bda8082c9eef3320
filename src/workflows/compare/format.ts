import { NOT_BACK } from '../../answers/disruption-words.js';
import { faultLabels } from '../../answers/labels.js';
import { cellText } from '../../answers/tables/table.js';
import { UNPAIRED_EXPLANATION, UNPAIRED_MARK, unpairedMark } from '../../answers/words.js';
import { spreadsheetCsv } from '../../common/csv.js';
import { textTable } from '../../common/table.js';
import { isOwnLoad } from '../../results/core/setting.js';
import { LAST_UNTIL_BACK } from '../../results/derived/estimates.js';
import { ALL_MEASURES, hasCommonBlock, type JudgedRatio, type Judgement, MEASURES } from './judge.js';
import type { CommonCondition } from './sides.js';

/** Returns the table of ratios B / A. Each combination of fault, load and settings (a condition) has a row for reads and one for writes. */
export function comparisonTable(conditions: readonly CommonCondition[], judgements: readonly Judgement[]) {
  const labels = conditionLabels(conditions);
  const measures = ALL_MEASURES.filter((name) => judgements.some((one) => one.measures[name]));
  const rows = judgements.map((one) => ({
    fault: labels.get(one.condition)!,
    of: `${one.kind}s`,
    verdict: describeVerdict(one),
    ...Object.fromEntries(
      measures.map((name) => [MEASURES[name].column, ratioCell(name, one.measures[name])]),
    ),
  }));
  const columns = measures.map((name) => MEASURES[name].column);
  return textTable(['fault', 'of', 'verdict', ...columns] as 'fault'[], rows);
}

/** The time of a run that was not back only tells how long the run was, so no ratio of it is shown. */
function ratioCell(measure: string, ratio: JudgedRatio | null): string {
  const isUntilBack = measure === 'back_s' || LAST_UNTIL_BACK.includes(measure);
  if (isUntilBack && ratio?.censored.length) return `${ratio.censored.join(', ')} ${NOT_BACK}`;
  return cellText(withUsefulInterval(ratio));
}

const CSV_COLUMNS = 'fault,kind,measure,ratio,low,high,verdict,a,b,cut_short,trials,method'.split(',');

/** Returns every ratio as a line of CSV, with the means of A and B, so that each number in the table can be traced. */
export function comparisonCsv(conditions: readonly CommonCondition[], judgements: readonly Judgement[]) {
  const labels = conditionLabels(conditions);
  const unpaired = conditions.filter((one) => areUnpaired([one])).map(({ points }) => points[0]!.condition);
  const rows = judgements.flatMap(({ condition, kind, measures }) =>
    ALL_MEASURES.flatMap((measure) => {
      const ratio = measures[measure];
      if (!ratio) return [];
      const names = { fault: labels.get(condition), kind, measure };
      const method = unpaired.includes(condition) ? { method: 'unpaired means' } : {};
      return [
        { ...ratio, ...names, ...method, ratio: ratio.value, cut_short: ratio.censored.join(' ') || null },
      ];
    }),
  );
  return spreadsheetCsv(CSV_COLUMNS, rows);
}

/** Whether A and B have no block in common under any condition. */
function areUnpaired(conditions: readonly CommonCondition[]): boolean {
  return !conditions.some(({ points }) => hasCommonBlock(points));
}

/** Labels each condition with its fault, and with the load and settings in which it differs from the others. */
function conditionLabels(conditions: readonly CommonCondition[]): Map<string, string> {
  const configurations = conditions.map(({ configuration }) => configuration);
  const labelOf = faultLabels(configurations, true);
  return new Map(
    conditions.map(({ configuration, points }) => [points[0]!.condition, labelOf(configuration)]),
  );
}

/** Drops the interval of a ratio if it is too wide to be useful. */
function withUsefulInterval(ratio: JudgedRatio | null): JudgedRatio | null {
  // if numerator and denominator are both only lower bounds, their ratio is unknown
  if (ratio?.censored.length === 2) return null;
  const isUseful = ratio?.low && ratio.high && ratio.high / ratio.low < 1000;
  return ratio && !isUseful ? { ...ratio, low: null, high: null } : ratio;
}

/** Returns the verdict with the measures that decided it: `worse: median wait`. */
function describeVerdict({ verdict, measures }: Judgement): string {
  const differences = (['worse', 'better'] as const).flatMap((direction) => {
    const names = ALL_MEASURES.filter((name) => measures[name]?.verdict === direction);
    return names.length > 0 ? `${direction}: ${names.map((name) => MEASURES[name].column).join(', ')}` : [];
  });
  return differences.join('; ') || verdict;
}

/** Returns the text below the table: how many rows have each verdict, and what the columns mean. */
export function comparisonNotes(
  [a, b]: readonly [string, string],
  conditions: readonly CommonCondition[],
  judgements: readonly Judgement[],
  margin: number,
): string {
  const count = (verdict: Judgement['verdict']) => judgements.filter((one) => one.verdict === verdict).length;
  const unpairedNote = areUnpaired(conditions)
    ? `${a} and ${b} were not measured side by side, so a difference may also be due to the machine.\n`
    : '';
  const isMarked = judgements.some(({ measures }) =>
    Object.values(measures).some((one) => unpairedMark(withUsefulInterval(one)) !== ''),
  );
  const ownLoadNote = conditions.some(({ configuration }) => isOwnLoad(configuration))
    ? 'An own load has its disruption and downtime after any fault. In a closed loop, its longest time without an answer stands for the downtime.\n'
    : '';
  const markNote = isMarked ? `“${UNPAIRED_MARK}” is ${UNPAIRED_EXPLANATION}.\n` : '';
  return `${b} is worse than ${a} in ${count('worse')} of ${judgements.length} rows, better in ${count('better')}, the same in ${count('the same')}; ${count('undecided')} undecided.
Ratios are ${b} / ${a}, with 95 % intervals if there are enough runs.
"The same" means that the whole interval is within ${Number((100 * margin).toPrecision(12))} % of 1. A row's verdict combines all columns, but ignores "undecided" in the noisy column "${MEASURES.p99_ms.column}".
Disruption and downtime: if the leader was lost, those of all requests, as in the table impact. Lost writes have a column if any run lost one.
${ownLoadNote}Served: the share of requests that succeeded within 1 s of when they were due. Without a schedule (closed loop): successful requests per second.
First write: if the leader was lost, the time from the fault until writes succeed again.
Service back: if the leader was lost, the time until the disruption was over. "${NOT_BACK}": a run of ${a} (A) or ${b} (B) ended before that.
A request that never succeeded counts as if it had waited for the whole fault. If both ${a} and ${b} have such waits, their ratio is unknown.
${sensitivityNote(judgements)}${markNote}${unpairedNote}`;
}

/**
 * Says how large a difference must be for these runs to show it. If a confidence interval reaches from ratio / 1.2 to ratio × 1.2, a true
 * difference by a factor below 1.2 is missed at least half of the time. For each measure, the note gives the rows' median factor.
 */
function sensitivityNote(judgements: readonly Judgement[]): string {
  const limits = ALL_MEASURES.flatMap((name) => {
    const factors = judgements.flatMap(({ measures }) => {
      const ratio = withUsefulInterval(measures[name]);
      return ratio?.low && ratio.high ? Math.sqrt(ratio.high / ratio.low) : [];
    });
    const median = factors.sort((a, b) => a - b)[Math.floor(factors.length / 2)];
    return median === undefined ? [] : `${MEASURES[name].column} × ${median.toFixed(2)}`;
  });
  if (limits.length === 0) return '';
  return `With these runs, differences up to this size are missed at least half of the time: ${limits.join(', ')}.\n`;
}
