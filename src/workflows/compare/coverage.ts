// What a comparison leaves out.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { formatSystemFailures } from '../../format/failed-runs.js';
import { configurationLabel } from '../../format/labels.js';
import { TABLE_FORMATS } from '../../format/tables/formats.js';
import { sumOf } from '../../results/core/interval.js';
import type { ConfigurationSummary } from '../../results/performance/summaries.js';
import { compareEffects } from './effects.js';
import type { FailureJudgement } from './failures.js';
import { isTested, type Judgement, judge } from './judge.js';
import { type CommonCondition, commonConditions, pointsUnder, type Side } from './sides.js';
import { findUntested } from './untested.js';

export interface Judged {
  conditions: readonly CommonCondition[];
  judgements: readonly Judgement[];
  failures: readonly FailureJudgement[];
}

type Row = Pick<Judgement, 'kind'> & { condition: string | null };

const paragraph = TABLE_FORMATS.table.remark;

export function formatCoverage(a: Side, judged: Judged): string {
  const { conditions, judgements } = judged;
  const all = [...new Set(a.runs.map(({ configuration }) => configuration))];
  const runsOfB = pointsUnder(conditions).filter(({ side, isBaseline }) => side === 'B' && !isBaseline);
  const matched = configurationsIn(conditions, runsOfB);
  const withVerdict = configurationsIn(conditions, rowsOf(judged));
  const worse = configurationsIn(
    conditions,
    rowsOf(judged).filter(({ verdict }) => verdict === 'worse'),
  );
  const withGaps = configurationsIn(conditions, judgements.filter(isIncomplete));
  for (const { configuration } of findUntested(a, conditions))
    if (!worse.has(configuration)) withGaps.add(configuration);
  const inBoth = all.filter((summary) => matched.has(summary));
  const untestable = inBoth.filter((summary) => withGaps.has(summary) || !withVerdict.has(summary));
  return `Of A's ${counted(all.length, 'configuration')} (by operation type): ${all.length - inBoth.length} missing in B, ${untestable.length} not fully testable.\n`;
}

const isIncomplete = ({ verdict, ratios, unmeasured, lacksRuns }: Judgement): boolean =>
  verdict !== 'worse' &&
  (lacksRuns || unmeasured.length > 0 || !ratios.every((ratio) => ratio.isLeftToOutage || isTested(ratio)));

/** Counts the large effects and the outages that A has, and for which B has no value. */
export function countUnmeasured(a: Side, judged: Omit<Judged, 'failures'>, margin: number) {
  const conditions = commonConditions(a, a);
  const ofA = judge(pointsUnder(conditions), margin);
  const countMissing = (findings: (judgements: readonly Judgement[]) => Row[]) => {
    const compared = configurationsIn(judged.conditions, findings(judged.judgements));
    return [...configurationsIn(conditions, findings(ofA))].filter((summary) => !compared.has(summary))
      .length;
  };
  return {
    effects: countMissing((rows) => compareEffects(rows, margin).filter(({ isLarge }) => isLarge)),
    outages: countMissing((rows) => rows.filter(({ question }) => question === 'outage')),
  };
}

/** Adds up the writes that B lost in configurations that A does not have. */
export function countUnmatchedLosses(b: Side, conditions: readonly CommonCondition[]): number {
  const matched = new Set(pointsUnder(conditions).map(({ configuration }) => configuration));
  const unmatched = b.runs.filter(({ configuration }) => !matched.has(configuration));
  return sumOf(unmatched.map(({ lost_writes }) => lost_writes ?? 0));
}

export function formatUnmatchedLosses(lostWrites: number): string {
  return lostWrites > 0
    ? `B lost ${counted(lostWrites, 'acknowledged write')} in configurations that A lacks.`
    : '';
}

/** Lists the configurations that are in no row of the comparison, and the runs that are in no configuration. */
export function formatUnmatched(
  sides: readonly (Side & { leftOut: readonly string[] })[],
  judged: Judged,
): string {
  const compared = configurationsIn(judged.conditions, rowsOf(judged));
  const describeKind = (summary: ConfigurationSummary) =>
    [`${summary.kind}s`, formatSystemFailures(summary)].filter(Boolean).join(': ');
  const section = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? `\n${heading}\n${lines.map((line) => paragraph(`  ${line}`)).join('')}` : '';
  const unmatched = sides.map(({ name, runs }) => {
    const summaries = new Set(runs.map(({ configuration }) => configuration));
    const byLabel = groupBy(
      [...summaries].filter((summary) => !compared.has(summary)),
      configurationLabel,
    );
    const lines = [...byLabel].map(([label, kinds]) => `${label} (${kinds.map(describeKind).join(', ')})`);
    return section(`Only in ${name}, so not compared:`, lines);
  });
  // two releases of one dataset have the same list
  const leftOut = [...groupBy(sides, ({ leftOut: lines }) => lines)].map(([lines, [side, other]]) =>
    section(`Runs of ${other ? 'the dataset' : side?.name} that do not count:`, lines),
  );
  return [...unmatched, ...leftOut].join('');
}

function rowsOf({ judgements, failures }: Judged): (Row & Pick<Judgement, 'verdict'>)[] {
  return [...judgements, ...failures.flatMap(({ kinds, ...row }) => kinds.map((kind) => ({ ...row, kind })))];
}

function configurationsIn(
  conditions: readonly CommonCondition[],
  rows: readonly Row[],
): Set<ConfigurationSummary> {
  const keyOf = ({ condition, kind }: Row) => `${condition} ${kind}`;
  const keys = new Set(rows.map(keyOf));
  const points = pointsUnder(conditions).filter((point) => !point.isBaseline && keys.has(keyOf(point)));
  return new Set(points.map(({ configuration }) => configuration));
}
