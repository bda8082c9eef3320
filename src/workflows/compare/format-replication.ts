// The short report on two studies from different machines.

import jstat from 'jstat';
import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { round } from '../../format/phrases.js';
import { formatRatio } from '../../format/ratio.js';
import { TABLE_FORMATS } from '../../format/tables/formats.js';
import { compareEffects, contradicts, type Effect } from './effects.js';
import type { FailureJudgement } from './failures.js';
import { failureSection, outageSection } from './format.js';
import type { Judgement } from './judge.js';
import type { Setup } from './setups.js';

export interface Replication {
  /** Their `condition` is the label of the row. */
  judgements: readonly Judgement[];
  /** The judgements on speed without a fault. */
  baselines: readonly Judgement[];
  failures: readonly FailureJudgement[];
  margin: number;
}

const { table, remark: paragraph } = TABLE_FORMATS.table;
const MAX_RECURRING_ROWS = 12;
const LARGEST_DIFFERENCES = 3;

export function formatReplication(replication: Replication): string {
  const { judgements, failures, margin } = replication;
  const effects = compareEffects(judgements, margin).sort((a, b) => distanceOf(b) - distanceOf(a));
  const large = effects.filter(({ isLarge }) => isLarge);
  const others = effects.filter(({ isLarge }) => !isLarge);
  const sections = [
    paragraph(formatConclusion(large, replication)),
    ...failureSection(failures),
    formatLargeEffects(large, margin) + formatOtherEffects(others, margin),
    formatDifferences(effects),
    outageSection(judgements),
    formatSpeed(replication),
  ];
  return sections.filter(Boolean).join('\n');
}

export function formatSetups(setups: readonly Setup[]): string {
  const lines = setups.flatMap(({ name, trials, system, hardware }, i) => [
    `${'AB'[i]}: ${name}: ${system}; ${trials}`,
    `   Machine: ${hardware}`,
  ]);
  return lines.map(paragraph).join('');
}

const distanceOf = ({ difference }: Effect): number => Math.abs(difference.value);
const inPoints = (fraction: number): number => Math.round(100 * fraction);

function formatConclusion(large: readonly Effect[], { failures, judgements }: Replication): string {
  const recurring = large.filter(({ outcome }) => outcome === 'recurs').length;
  const contradicting = large.filter(contradicts).length;
  const effects = `${counted(large.length, 'large effect')} on throughput`;
  const isDecided = ({ verdict }: Pick<Judgement, 'verdict'>) => verdict === 'worse' || verdict === 'better';
  const losses = judgements
    .flatMap(({ ratios }) => ratios)
    .filter(({ measure }) => measure === 'lost_writes');
  if (contradicting > 0)
    return `The findings do not replicate: A and B disagree on ${contradicting} of ${effects} (${recurring} recur).`;
  if (failures.some(isDecided))
    return 'The findings do not replicate: the system fails more often on one side.';
  if (losses.some(isDecided)) return 'The findings do not replicate: one side loses more writes.';
  if (large.length === 0)
    return 'Inconclusive: neither side shows a large effect on throughput with 95% confidence.';
  const count = `both sides show ${recurring} of ${effects}`;
  if (recurring < large.length) return `Inconclusive: ${count}. The rest need more trials.`;
  return `The findings replicate: ${count}.`;
}

function formatLargeEffects(large: readonly Effect[], margin: number): string {
  if (large.length === 0) return '';
  const recurring = large.filter(({ outcome }) => outcome === 'recurs');
  const noisy = large.filter(({ outcome }) => outcome === 'too noisy');
  const shown = [...large.filter(contradicts), ...noisy, ...recurring.slice(0, MAX_RECURRING_ROWS)];
  const hidden = large.length - shown.length;
  const notes = ['An effect recurs if both sides show it, even if its size differs up to twofold.'];
  if (hidden > 0) notes.push(`Not listed: ${counted(hidden, 'recurring effect')} with smaller differences.`);
  return table({
    name: 'effects',
    caption: `Effects beyond ${round(100 * margin)}%: throughput relative to each side's baseline, with 95% confidence intervals.`,
    rows: shown.map(({ condition, kind, a, b, outcome }) => ({
      configuration: condition,
      type: `${kind}s`,
      A: formatRatio(a, '%'),
      B: formatRatio(b, '%'),
      effect: outcome,
    })),
    notes,
  });
}

function formatOtherEffects(others: readonly Effect[], margin: number): string {
  if (others.length === 0) return '';
  const count = (wanted: Effect['outcome']) => others.filter(({ outcome }) => outcome === wanted).length;
  return paragraph(
    `Other ratios: ${count('agrees')} equal within ${round(100 * margin)}%, ${count('differs')} different, ${count('too noisy')} too noisy to compare.`,
  );
}

function formatDifferences(largestFirst: readonly Effect[]): string {
  const median = counted(inPoints(jstat.median(largestFirst.map(distanceOf))), 'percentage point');
  const signed = (fraction: number) => `${inPoints(fraction) > 0 ? '+' : ''}${inPoints(fraction)}`;
  const rows = largestFirst.slice(0, LARGEST_DIFFERENCES).map(({ condition, kind, difference }) => {
    const { value, low, high } = difference;
    const interval = low === null || high === null ? '' : ` (${signed(low)} to ${signed(high)})`;
    return { configuration: condition, type: `${kind}s`, 'B - A, in points': signed(value) + interval };
  });
  const caption = `Over ${counted(largestFirst.length, 'ratio')}, A and B differ by a median of ${median}. These differ most:`;
  return table({ name: 'differences', caption, rows, notes: [] });
}

function formatSpeed({ baselines, judgements }: Replication): string {
  const speeds = [...groupBy(baselines, ({ kind }) => kind)].flatMap(([kind, loads]) => {
    const ratios = loads.flatMap((load) => load.ratios).filter(({ measure }) => measure === 'served');
    if (ratios.length === 0) return [];
    const median = jstat.median(ratios.map(({ value }) => value));
    return `${kind}s ${formatRatio({ value: median }, '%')}`;
  });
  const count = (wanted: Judgement['verdict']) =>
    judgements.filter(({ verdict }) => verdict === wanted).length;
  const lines = [
    speeds.length > 0 &&
      `Absolute throughput without a fault, B / A (median of the loads): ${speeds.join(', ')}.`,
    `--all-rows lists all ${judgements.length} rows, with latency and absolute speed. B is worse in ${count('worse')}, better in ${count('better')}.`,
  ];
  return lines.flatMap((line) => (line ? paragraph(line) : [])).join('');
}
