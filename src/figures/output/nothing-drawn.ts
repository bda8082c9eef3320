import { UserError } from '../../common/errors.js';
import { allRuns } from '../../results/runs/run.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import type { Figure, Queryable } from '../parts/figure.js';
import type { FigureOutcome, PagesJob } from './pages.js';

type Job = PagesJob & { open(figure: Figure): Promise<Queryable> };

const NOTHING_DRAWN = 'no figure could be rendered';

/** @throws UserError if nothing was drawn. Only figures that the user chose get a reason each */
export async function requireAnyFigure(job: Job, outcomes: readonly FigureOutcome[]): Promise<void> {
  if (job.ownTexts || outcomes.some(({ missing }) => missing === undefined)) return;
  const withData = outcomes.filter(({ lacksData }) => !lacksData);
  const [first] = outcomes;
  const needsOneReason = job.hasAllFigures && outcomes.length > 1;
  if (needsOneReason && first && withData.length === 0) {
    const reason = await whatDataLacks(await job.open(first.figure));
    throw new UserError(
      `${NOTHING_DRAWN}: ${reason}\n"npm run summary" with the same data shows what was read.`,
    );
  }
  const explained = needsOneReason ? withData.slice(0, 1) : outcomes;
  const reasons = explained.map(({ figure, missing }) => `  ${figure.name}: ${missing}`);
  throw new UserError(`${NOTHING_DRAWN}:\n${reasons.join('\n')}`);
}

async function whatDataLacks(data: Queryable): Promise<string> {
  const runs = (await allRuns(data)).filter(({ status }) => status === 'complete');
  if (runs.length === 0) return 'the data has no complete run.';
  if (runs.every(({ fault }) => fault === NO_FAULT))
    return 'no run has a fault, and no configuration has a second load, so there is nothing to compare. Add such runs, or name the column that tells them apart: --columns fault=NAME or workers=NAME.';
  if (runs.every(({ fault }) => fault !== NO_FAULT))
    return 'every run has a fault, so there is no baseline to compare with. If runs without a fault are in other files, give --data a folder with all of them. If they are among these, name them: --values baseline=VALUE.';
  return 'no usable run with a fault has a baseline with the same system, load and metrics. To see what one figure needs, add --only NAME.';
}
