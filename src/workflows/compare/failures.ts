// Judges whether the system under test fails in more runs of B than of A.

import { groupBy } from '../../common/group.js';
import { type FailureCount, fisherPValue } from '../../results/core/fisher.js';
import { sumOf } from '../../results/core/interval.js';
import type { Verdict } from './judge.js';
import type { Point } from './measures.js';

type Run = Pick<Point, 'side' | 'condition' | 'kind' | 'failure' | 'isBaseline'> & { run_id: string };

/** A run that the toolkit could not measure says nothing about the system, so it is not among `runs`. */
export interface SideFailures extends FailureCount {
  toolkit: number;
}

export interface FailureJudgement {
  /** Null for the sum of the other rows. */
  condition: string | null;
  kinds: readonly Point['kind'][];
  a: SideFailures;
  b: SideFailures;
  verdict: Verdict;
}

type Counts = Omit<FailureJudgement, 'verdict'>;

const SIGNIFICANCE_LEVEL = 0.05;

/** Returns a row for each condition with a failed run, and one for their sum, which shows failures that are spread thinly. */
export function judgeFailures(runs: readonly Run[]): FailureJudgement[] {
  const rows = countFailures(runs);
  const testable = rows.filter(({ a, b }) => a.failed + b.failed > 0 && a.runs > 0 && b.runs > 0);
  const tests = testable.map((row) => ({ row, parts: [row] }));
  if (testable.length > 1) {
    const total = { condition: null, kinds: [], a: totalOf(testable, 'a'), b: totalOf(testable, 'b') };
    tests.push({ row: total, parts: testable });
    rows.push(total);
  }
  const failsMore = (side: 'a' | 'b', other: 'a' | 'b') => {
    // if the level depended on this side's failures, one more of them could hide the others
    const level = SIGNIFICANCE_LEVEL / (1 + testable.filter((row) => row[other].failed > 0).length);
    const found = tests.filter(({ row, parts }) => {
      const p = fisherPValue(parts.map((part) => [part[other], part[side]]));
      return p <= level || isBroken(row[side], row[other]);
    });
    return new Set(found.map(({ row }) => row));
  };
  const [worse, better] = [failsMore('b', 'a'), failsMore('a', 'b')];
  return rows.map((row) => {
    if (worse.has(row)) return { ...row, verdict: 'worse' };
    return { ...row, verdict: better.has(row) ? 'better' : 'undecided' };
  });
}

/** A side that never works where the other always does must not pass because it had too few trials for a test. */
function isBroken(side: FailureCount, other: FailureCount): boolean {
  return side.failed === side.runs && other.failed === 0;
}

function countFailures(all: readonly Run[]): Counts[] {
  const ownRuns = all.filter(({ isBaseline }) => !isBaseline);
  return [...groupBy(ownRuns, ({ condition }) => condition)].flatMap(([condition, ofCondition]) => {
    const byKind = [...groupBy(ofCondition, ({ kind }) => kind)].filter(
      ([, runs]) => runs.some(({ failure }) => failure) && new Set(runs.map(({ side }) => side)).size === 2,
    );
    // a run with both reads and writes fails only once
    const byFailedRuns = groupBy(byKind, ([, runs]) =>
      runs.flatMap(({ failure, side, run_id }) => (failure ? side + run_id : [])).join('\n'),
    );
    return [...byFailedRuns.values()].map((alike) => {
      const [, runs = []] = alike[0] ?? [];
      return {
        condition,
        kinds: alike.map(([kind]) => kind),
        a: countSide(runs, 'A'),
        b: countSide(runs, 'B'),
      };
    });
  });
}

function countSide(all: readonly Run[], side: Run['side']): SideFailures {
  const runs = all.filter((run) => run.side === side);
  const count = (cause: Run['failure']) => runs.filter(({ failure }) => failure === cause).length;
  return { failed: count('system'), toolkit: count('toolkit'), runs: runs.length - count('toolkit') };
}

function totalOf(rows: readonly Counts[], side: 'a' | 'b'): SideFailures {
  const sum = (name: keyof SideFailures) => sumOf(rows.map((row) => row[side][name]));
  return { failed: sum('failed'), runs: sum('runs'), toolkit: sum('toolkit') };
}
