// The findings that count runs: inconsistent data, lost writes, failed runs, and no recovery.

import { groupBy } from '../../common/group.js';
import { sumOf } from '../core/interval.js';
import type { Queryable } from '../core/query.js';
import {
  impactByRun,
  isUnrecovered,
  outageS,
  type RunImpact,
  statedOutageByRun,
} from '../derived/impacts.js';
import { excludedRuns } from '../performance/excluded-runs.js';
import { allRuns } from '../runs/run.js';
import { seriesByRun } from '../runs/series-summary.js';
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
  const stated = [...(await statedOutageByRun(data)).values()];
  const measured = [...(await impactByRun(data)).values()].filter(({ recovered }) => recovered !== null);
  const outcomes = [...measured, ...stated].map((run) => ({ runId: run.run_id, isHit: isUnrecovered(run) }));
  for (const [runId, { kinds }] of await seriesByRun(data))
    outcomes.push({ runId, isHit: kinds.some(({ ends_at_zero }) => ends_at_zero) });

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
  const byRun = await impactByRun(data);
  const impactsOf = (some: readonly Outcome[]) =>
    some.flatMap(({ runId, isHit }) => (isHit && byRun.get(runId)) || []);

  const bySubject = groupBy(outcomes, ({ runId }) => subjects.get(runId));
  const candidates = [...bySubject].map(([subject, own]) => ({
    subject,
    ...tally(own),
    amount: sumOf(own.map(({ amount }) => amount ?? 0)),
    longest: impactsOf(own).sort((a, b) => outageS(b) - outageS(a))[0],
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
  const [total, impacts] = [tally(outcomes), impactsOf(outcomes)];
  return [{ type, configuration, figures, total, worst: { hit, runs }, impacts, longest }];
}

const lengthOf = (run?: RunImpact): number => (run ? outageS(run) : 0);

function tally(outcomes: readonly Outcome[]): Tally {
  return { hit: outcomes.filter(({ isHit }) => isHit).length, runs: outcomes.length };
}

function ownFigures(type: HarmedRuns['type'], configuration: Subject): string[] {
  if (type === 'inconsistent') return ['witness'];
  return type === 'failed-runs' ? performanceFigures(configuration, 'throughput') : [];
}
