// Chooses the configurations that the figure `errors` shows.

import { groupBy } from '../../../common/group.js';
import { formatSystemFailures } from '../../../format/failed-runs.js';
import { systemLabels } from '../../../format/labels.js';
import { formatFaultVariant } from '../../../format/phrases.js';
import { formatUnmeasured } from '../../../format/unmeasured-faults.js';
import { keepOneDatabase, mainSetup } from '../../../results/core/run-filters.js';
import { isZeroLevel } from '../../../results/derived/baseline.js';
import {
  type OutcomeUnit,
  type RequestOutcomes,
  requestOutcomes,
} from '../../../results/derived/request-outcomes.js';
import { systemKey } from '../../../results/derived/systems.js';
import { excludedTrials } from '../../../results/performance/excluded-trials.js';
import { type Measured, measuredByRun } from '../../../results/performance/measured.js';
import { databaseKey } from '../../../vocabulary/databases.js';
import { NO_FAULT, severityRank } from '../../../vocabulary/faults.js';
import { MissingData, type Queryable } from '../figure.js';
import { withMeasured } from '../numbers/row-context.js';

export interface ErrorRow extends RequestOutcomes {
  /** Such as `2 of 7 runs failed`, or empty. */
  failedRuns: string;
  measured: Measured[];
}

export interface ErrorRows {
  /** For each unit, the baseline and then the most harmful faults. */
  rows: ErrorRow[];
  /** How many configurations with a fault have no row. */
  omitted: number;
  /** The names of the systems with faults that are not drawn. */
  otherSystems: string[];
  /** A sentence on the faults without a usable run, or empty. */
  unmeasured: string;
}

const UNITS: readonly OutcomeUnit[] = ['seconds', 'requests', 'percent'];
/** A fault that affects no more than this is left out. */
const NEGLIGIBLE: Record<OutcomeUnit, number> = { seconds: 0.05, requests: 0, percent: 1 };
const MAX_FAULTS_PER_UNIT = 7;

export async function errorRows(data: Queryable): Promise<ErrorRows> {
  // a dataset can have several workloads and releases: this figure shows the same ones as the other figures
  const main = await mainSetup(data);
  const isMain = (run: Pick<RequestOutcomes, 'workload' | 'debian_release'>) =>
    run.workload === main.workload && run.debian_release === main.debian_release;
  const all = await requestOutcomes(data);
  const candidates = keepOneDatabase(all).filter((row) => isMain(row) && !isZeroLevel(row));
  const allFaults = candidates.filter(({ fault }) => fault !== NO_FAULT);
  const faults = mostHarmfulFaults(allFaults);
  if (faults.length === 0)
    throw new MissingData('no fault during which more than 1 % of the requests failed or were late');
  const { excludedFrom, unmeasured } = await excludedTrials(data);
  const measurements = await measuredByRun(data);
  const rows = [...baselinesOf(faults, candidates), ...faults]
    .sort((a, b) => UNITS.indexOf(a.unit) - UNITS.indexOf(b.unit))
    .map((row) => ({
      ...withMeasured(row, measurements),
      failedRuns: formatSystemFailures({ rows: row.trials, excluded: excludedFrom(row) }),
    }));
  return {
    rows,
    otherSystems: systemsWithoutRow(all, rows),
    omitted: allFaults.length - faults.length,
    unmeasured: formatUnmeasured(
      unmeasured.filter(({ run }) => isMain(run) && databaseKey(run) === databaseKey(main)),
    ),
  };
}

function systemsWithoutRow(all: readonly RequestOutcomes[], rows: readonly ErrorRow[]): string[] {
  const drawn = new Set(rows.map(systemKey));
  const others = all.filter((row) => row.fault !== NO_FAULT && !drawn.has(systemKey(row)));
  return [...new Set(others.map(systemLabels(all)))].filter(Boolean);
}

const harmOf = ({ kinds }: RequestOutcomes): number => Math.max(...kinds.map(({ affected }) => affected));

function firstOfEach(
  rows: readonly RequestOutcomes[],
  keyOf: (row: RequestOutcomes) => unknown[],
  count = 1,
): RequestOutcomes[] {
  return [...groupBy(rows, (row) => keyOf(row).join('\n')).values()].flatMap((group) =>
    group.slice(0, count),
  );
}

/** Of the configurations with the same level of a fault, the one with the most trials counts. */
function mostHarmfulFaults(all: readonly RequestOutcomes[]): RequestOutcomes[] {
  const byTrials = all.toSorted((a, b) => b.trials.length - a.trials.length);
  const levels = firstOfEach(byTrials, (row) => [formatFaultVariant(row), row.target_role, row.severity])
    .filter((row) => harmOf(row) > NEGLIGIBLE[row.unit])
    .sort(
      (a, b) =>
        harmOf(b) - harmOf(a) || severityRank(b.fault, b.severity) - severityRank(a.fault, a.severity),
    );
  const faults = firstOfEach(levels, (row) => [formatFaultVariant(row), row.target_role, row.unit]);
  return firstOfEach(faults, ({ unit }) => [unit], MAX_FAULTS_PER_UNIT);
}

/** One baseline for open loops and one for closed loops, if the faults have such a loop. */
function baselinesOf(faults: readonly RequestOutcomes[], all: readonly RequestOutcomes[]): RequestOutcomes[] {
  const likeness = ({ workers, client_settings }: RequestOutcomes) =>
    2 * Number(faults.some((fault) => fault.workers === workers)) +
    Number(faults.some((fault) => fault.client_settings === client_settings));
  const baselines = all
    .filter(({ fault }) => fault === NO_FAULT)
    .sort((a, b) => likeness(b) - likeness(a) || b.trials.length - a.trials.length);
  return firstOfEach(baselines, ({ arrivals }) => [arrivals]).flatMap((baseline) => {
    const unit = UNITS.findLast((candidate) =>
      faults.some((fault) => fault.unit === candidate && fault.arrivals === baseline.arrivals),
    );
    if (!unit) return [];
    // zero is the same in every unit, so it needs no axis of its own
    return harmOf(baseline) === 0 ? { ...baseline, unit } : baseline;
  });
}
