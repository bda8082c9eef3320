// The findings that count runs: inconsistent data, lost writes, failed runs, and no recovery.

import { groupBy } from '../../common/group.js';
import { sumOf } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import { impactByRun } from '../derived/impacts.js';
import { excludedRuns } from '../performance/excluded-runs.js';
import { allRuns } from '../runs/run.js';
import { outageByRun, type RunOutage } from '../runs/run-outages.js';
import { outageFigures, performanceFigures } from './figures.js';
import type { Finding, HarmedRuns, Subject, Tally } from './finding.js';
import { subjectByRun } from './subjects.js';

/** The runs in which a harm could be seen. */
interface Outcome {
  runId: string;
  isHit: boolean;
  /** Ranks configurations before the fraction of their runs does. */
  amount?: number;
}

export async function harmedRuns(data: Queryable): Promise<Finding[]> {
  return [
    await countHarm(data, 'inconsistent', await verdicts(data)),
    await countHarm(data, 'lost-writes', await losses(data)),
    await countHarm(data, 'failed-runs', await failures(data)),
    await countHarm(data, 'no-recovery', await recoveries(data)),
  ].flat();
}

async function verdicts(data: Queryable): Promise<Outcome[]> {
  const checked = (await allRuns(data)).filter(({ consistency }) => consistency !== null);
  return checked.map(({ run_id, consistency }) => ({ runId: run_id, isHit: consistency === 'invalid' }));
}

async function losses(data: Queryable): Promise<Outcome[]> {
  const checked = [...(await impactByRun(data)).values()].filter(({ lost_writes }) => lost_writes !== null);
  return checked.map(({ run_id, lost_writes, unreadable_writes }) => {
    const amount = (lost_writes ?? 0) + (unreadable_writes ?? 0);
    return { runId: run_id, isHit: amount > 0, amount };
  });
}

/** A failure of the toolkit says nothing about the system. */
async function failures(data: Queryable): Promise<Outcome[]> {
  const failed = await runsExcludedFor(data, 'system');
  const attempted = [...(await subjectByRun(data))].filter(([, { setting }]) => setting !== undefined);
  return attempted.map(([runId]) => ({ runId, isHit: failed.has(runId) }));
}

async function recoveries(data: Queryable): Promise<Outcome[]> {
  const known = [...(await outageByRun(data)).values()].filter(({ isUnrecovered }) => isUnrecovered !== null);
  const outcomes = known.map(({ run_id, isUnrecovered }) => ({
    runId: run_id,
    isHit: Boolean(isUnrecovered),
  }));
  const subjects = await subjectByRun(data);
  const cutShort = await runsExcludedFor(data, 'toolkit');
  return outcomes.filter(({ runId }) => subjects.get(runId)?.setting !== undefined && !cutShort.has(runId));
}

async function runsExcludedFor(data: Queryable, cause: 'system' | 'toolkit'): Promise<Set<string>> {
  const excluded = (await excludedRuns(data)).filter((run) => run.cause === cause);
  return new Set(excluded.map(({ run }) => run.run_id));
}

async function countHarm(
  data: Queryable,
  type: HarmedRuns['type'],
  outcomes: readonly Outcome[],
): Promise<Finding[]> {
  const subjects = await subjectByRun(data);
  const ofHitRuns = <T>(some: readonly Outcome[], byRun: ReadonlyMap<string, T>) =>
    some.flatMap(({ runId, isHit }) => (isHit && byRun.get(runId)) || []);
  const outages = await outageByRun(data);

  const bySubject = groupBy(outcomes, ({ runId }) => subjects.get(runId));
  const candidates = [...bySubject].map(([subject, own]) => ({
    subject,
    ...tally(own),
    amount: sumOf(own.map(({ amount }) => amount ?? 0)),
    longest: ofHitRuns(own, outages).sort((a, b) => lengthOf(b) - lengthOf(a))[0],
  }));
  const [first] = candidates.sort(
    (a, b) =>
      b.amount - a.amount ||
      b.hit / b.runs - a.hit / a.runs ||
      b.hit - a.hit ||
      lengthOf(b.longest) - lengthOf(a.longest),
  );
  if (!first?.subject || first.hit === 0) return [];
  const { subject: configuration, hit, runs, longest } = first;
  const figures = [...ownFigures(type, configuration), ...(await outageFigures(data, configuration))];
  const [total, impacts] = [tally(outcomes), ofHitRuns(outcomes, await impactByRun(data))];
  const omitsRuns = total.runs < (await failures(data)).length;
  return [{ type, configuration, figures, total, worst: { hit, runs }, impacts, longest, omitsRuns }];
}

const lengthOf = (run?: RunOutage): number => run?.seconds ?? 0;

function tally(outcomes: readonly Outcome[]): Tally {
  return { hit: outcomes.filter(({ isHit }) => isHit).length, runs: outcomes.length };
}

function ownFigures(type: HarmedRuns['type'], configuration: Subject): string[] {
  if (type === 'inconsistent') return ['witness'];
  return type === 'failed-runs' ? performanceFigures(configuration, 'throughput') : [];
}
