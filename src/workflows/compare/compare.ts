import { basename, join } from 'node:path';
import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { renderFigures } from '../../figures/output/figures.js';
import { OutputFolder } from '../../figures/output/folder.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { filterFaults } from '../../figures/parts/faults/choice.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { roleOf } from '../../results/performance/order.js';
import type { ConfigurationSummary } from '../../results/performance/summaries.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import {
  countUnmatchedLosses,
  countUnmeasured,
  formatCoverage,
  formatUnmatched,
  formatUnmatchedLosses,
  type Judged,
} from './coverage.js';
import { compareEffects, type Effect } from './effects.js';
import { judgeFailures } from './failures.js';
import { comparisonFigures } from './figures.js';
import { comparisonCsv, comparisonText } from './format.js';
import { formatReplication, formatSetups } from './format-replication.js';
import { isTested, judge } from './judge.js';
import { labeller, nameWithoutRole, nameWithRole, storedFaultName } from './labels.js';
import { type LoadedSide, loadSides, type Pair, type Sources } from './load-sides.js';
import { methodWarnings } from './methods.js';
import { comparisonOverview, type DrawnEffect } from './overview.js';
import { machinesDiffer } from './setups.js';
import { type CommonCondition, commonConditions, pointsUnder, rowsUnder, type Side } from './sides.js';
import { findUntested, type Untested } from './untested.js';

export interface CompareOptions extends Sources {
  /** The largest difference that counts as the same, as a fraction: 0.1 for 10 %. */
  margin: number;
  out?: string;
  /** Whether to print every row, even for two studies. */
  allRows?: boolean;
}

export interface Comparison {
  /** The table, and the notes below it. */
  readonly text: string;
  /** A line that counts what was not compared. */
  readonly coverage: string;
  readonly isWorse: boolean;
  /** False if no ratio had enough trials for a test. */
  readonly isTested: boolean;
  /** What A could test, but B does not allow to. */
  readonly untested: readonly Untested[];
  /** The folder of `csv` and `figures`. */
  readonly folder: string;
  readonly csv: string;
  readonly figures: readonly FigureOutcome[];
}

interface Findings extends Judged, Pick<Comparison, 'isWorse' | 'isTested' | 'untested'> {
  sides: Pair<LoadedSide>;
  effects: readonly Effect[];
  /** The writes that B lost in configurations that A lacks. */
  unmatchedLosses: number;
}

/** Reports for each fault whether B is worse than A, and writes the ratios and their figures. */
export async function compare(args: Pair<string>, options: CompareOptions): Promise<Comparison> {
  const sides = await loadSides(args, options);
  const findings = { sides, ...judgeSides(sides, options.margin) };
  const { conditions, judgements, failures, isWorse, untested } = findings;
  const names = sides.map(({ name }) => name);
  const unmatched = formatSetAside(sides) + formatUnmatched(sides, findings);
  if (judgements.length + failures.length === 0)
    throw new UserError(
      `${names.join(' and ')} cannot be compared: they need runs with the same fault, load, settings and metric, for which the first has finite values${unmatched.trimEnd()}`,
    );

  const folder = options.out ?? join('figures', 'compare', names.join('-').replaceAll('/', '-'));
  const csv = join(folder, 'comparison.csv');
  const withStoredName = labeller(conditions, storedFaultName);
  const csvText = comparisonCsv(judgements.map(withStoredName), failures.map(withStoredName));
  await new OutputFolder(folder).writePage(basename(csv), csvText);

  return {
    text: formatFindings(findings, options) + statedNote(sides) + unmatched,
    coverage: formatCoverage(sides[0], findings),
    isTested: findings.isTested,
    isWorse,
    untested,
    folder,
    csv,
    figures: await drawComparison(findings, folder),
  };
}

export function judgeSides(sides: Pair<Side>, margin: number): Omit<Findings, 'sides'> {
  const conditions = commonConditions(...sides);
  const points = pointsUnder(conditions);
  const judgements = judge(points, margin);
  const failures = judgeFailures(points);
  const unmatchedLosses = countUnmatchedLosses(sides[1], conditions);
  const losesAlone = unmatchedLosses > 0 && !sides[0].runs.some(({ lost_writes }) => lost_writes);
  const isWorse = losesAlone || [...judgements, ...failures].some(({ verdict }) => verdict === 'worse');
  const effects = compareEffects(judgements, margin);
  return {
    conditions,
    judgements,
    failures,
    effects,
    unmatchedLosses,
    isWorse,
    isTested: isWorse || judgements.some(({ ratios }) => ratios.some(isTested)),
    untested: findUntested(sides[0], conditions),
  };
}

/** Two studies have many rows, and the absolute speeds of two machines say little, so these get a short report on their ratios. */
function formatFindings(findings: Findings, { margin, allRows, data }: CompareOptions): string {
  const { sides, conditions, effects, unmatchedLosses } = findings;
  const [a, b] = sides;
  const withLabel = labeller(conditions, nameWithRole);
  const judgements = findings.judgements.map(withLabel);
  const failures = findings.failures.map(withLabel);
  const isOneMachine = !machinesDiffer(a.setup, b.setup);
  const isReplication = !isOneMachine || (!data && a.setup.isStudy && b.setup.isStudy);
  const names = isReplication ? formatSetups([a.setup, b.setup]) : `A: ${a.name}\nB: ${b.name}\n`;
  const heading = names + methodWarnings(conditions);
  if (!isReplication || allRows || effects.length === 0) {
    const tables = comparisonText([a.name, b.name], judgements, margin, failures);
    const losses = formatUnmatchedLosses(unmatchedLosses);
    return `${heading}\n${tables}${formatOpenLoopNote(conditions)}${losses && `\n${losses}\n`}`;
  }
  const healthy = conditions.filter(({ configuration }) => configuration.fault === NO_FAULT);
  const baselines = rowsUnder(healthy, findings.judgements).filter(({ question }) => question === 'speed');
  const withEffect = conditions.filter((condition) => rowsUnder([condition], effects).length > 0);
  const unmeasured = countUnmeasured(a, findings, margin);
  const hasCheckedWrites = pointsUnder(conditions).some(({ lost_writes }) => lost_writes !== null);
  const report = formatReplication({
    judgements,
    baselines,
    failures,
    margin,
    unmeasured,
    isOneMachine,
    hasCheckedWrites,
    unmatchedLosses,
  });
  return `${heading}\n${report}${formatOpenLoopNote(withEffect)}`;
}

function formatSetAside([a, b]: Pair<LoadedSide>): string {
  const [side, other] = a.setAside > 0 ? [a, b] : [b, a];
  if (side.setAside === 0) return '';
  return `\nShared runs: both sides contain ${counted(side.setAside, 'run')}, set aside in ${side.name} and counted only for ${other.name}.\n`;
}

function statedNote(sides: Pair<LoadedSide>): string {
  const names = sides.filter(({ runs }) => runs.some(({ isStated }) => isStated)).map(({ name }) => name);
  return names.length > 0 ? `The outages and failover times of ${names.join(' and ')} are as stated.\n` : '';
}

function formatOpenLoopNote(conditions: readonly CommonCondition[]): string {
  const hasOpenLoop = pointsUnder(conditions).some(
    ({ onTime, served }) => onTime !== null && served === onTime,
  );
  return hasOpenLoop
    ? 'In an open loop, throughput is the fraction of requests served within 1 s, counted as at least 1%.\n'
    : '';
}

async function drawComparison(findings: Findings, out: string): Promise<FigureOutcome[]> {
  const { sides: loadedSides, conditions, effects } = findings;
  const sides = loadedSides.map(({ name, faults, curves, losses }, i) => {
    const sidePoints = conditions.flatMap(({ points }) => points.filter(({ side }) => side === 'AB'[i]));
    const runs = new Set(sidePoints.map(({ run_id }) => run_id));
    const isCompared = ({
      trials,
      excluded = [],
    }: Configuration & Partial<Pick<ConfigurationSummary, 'excluded'>>) =>
      [...trials, ...excluded.map(({ run }) => run)].some(({ run_id }) => runs.has(run_id));
    return {
      name,
      faults: filterFaults(faults, isCompared),
      curves: curves.filter((points) => points.some(isCompared)),
      losses: losses.filter(isCompared),
    };
  });
  const chosen = comparisonFigures(sides);
  const setups = loadedSides.map(({ setup }) => setup);
  if (effects.length > 0) chosen.unshift(comparisonOverview(effectsByRole(findings), setups));
  if (chosen.length === 0) return [];
  // these figures already contain their data, so they need no real dataset
  const open = async () => ({ query: async () => [] });
  return renderFigures({ chosen, hasAllFigures: true, out, dataset: basename(out), open });
}

function effectsByRole({ conditions, effects }: Findings): DrawnEffect[] {
  const byRole = groupBy(conditions, ({ configuration }) => roleOf(configuration));
  return [...byRole].flatMap(([role, ofRole]) => {
    const withLabel = labeller(ofRole, nameWithoutRole);
    return rowsUnder(ofRole, effects).map((effect) => ({ ...withLabel(effect), role }));
  });
}
