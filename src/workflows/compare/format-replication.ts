// The short report on two studies.

import jstat from 'jstat';
import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { round } from '../../format/phrases.js';
import { formatRatio } from '../../format/ratio.js';
import { TABLE_FORMATS } from '../../format/tables/formats.js';
import { formatConclusion, type Replication } from './conclusion.js';
import { compareEffects, contradicts, type Effect, mayBeNew } from './effects.js';
import { failureSection, outageSection } from './format.js';
import type { Judgement } from './judge.js';
import type { Setup } from './setups.js';

const { table, remark: paragraph } = TABLE_FORMATS.table;
const MAX_RECURRING_ROWS = 12;
const LARGEST_DIFFERENCES = 3;

export function formatReplication(replication: Replication): string {
  const { judgements, failures, margin } = replication;
  const effects = compareEffects(judgements, margin).sort((a, b) => distanceOf(b) - distanceOf(a));
  const sections = [
    formatConclusion(effects, replication).map(paragraph).join(''),
    ...failureSection(failures),
    formatEffects(effects, margin),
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

function formatEffects(effects: readonly Effect[], margin: number): string {
  const large = effects.filter((effect) => effect.isLarge || mayBeNew(effect));
  if (large.length === 0) return '';
  const recurring = large.filter(({ outcome }) => outcome === 'recurs');
  const noisy = large.filter((effect) => effect.outcome !== 'recurs' && !contradicts(effect));
  const shown = [...large.filter(contradicts), ...noisy, ...recurring.slice(0, MAX_RECURRING_ROWS)];
  const hidden = large.length - shown.length;
  const notes = [
    'An effect recurs if, with 95% confidence, the sides are within twofold both in the throughput that remains and in that which is lost. "Similar" also means within twofold.',
  ];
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
