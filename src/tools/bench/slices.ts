// Checks of the method by which `reproduce` lets settings take turns.

import { join } from 'node:path';
import { readCampaign } from '../../../collect/campaign/campaign.js';
import { systemOf } from '../../../collect/model/system.js';
import {
  configurationsOf,
  HEALTHY,
  type Study,
  type StudyConfiguration,
  withoutFault,
} from '../../../collect/study/configurations.js';
import { DEFAULT_STUDY } from '../../../test/helpers/data/default-study.js';
import { groupBy } from '../../common/group.js';
import { textTable } from '../../common/table.js';
import { withDataset } from '../../open/dataset.js';
import { holm } from '../../results/core/holm.js';
import { type Estimate, meanOf } from '../../results/core/interval.js';
import { pairedRatio, pValue, quotient, type RatioEstimate } from '../../results/performance/ratio.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import { setUpSwap } from '../../setup/setup.js';
import { DEFAULT_RELEASE } from '../../vocabulary/releases.js';
import { measureOnce } from '../../workflows/measure.js';

const COMPARISONS = 40;
const FAULT_WORKERS = DEFAULT_STUDY.design.workers;
const TWINS = 4;
const WHOLE_RUN_S = 30;

/** Compares a setting with itself, on one cluster and on two, and prints how many of the intervals include 1. */
export async function compareWithItself(folder: string, trials = 4): Promise<void> {
  const copy = (name: string, cluster: string): StudyConfiguration => ({
    ...withoutFault(FAULT_WORKERS),
    name,
    scenario: name,
    cluster,
    turns: { read: 1, write: 0 },
  });
  const pairs = Array.from({ length: COMPARISONS }, (_, i) => {
    const cluster = i % 2 === 0 ? HEALTHY : `twin${(i >> 1) % TWINS}`;
    return { own: copy(`own${i}`, cluster), baseline: copy(`baseline${i}`, HEALTHY) };
  });
  const settings = pairs.flatMap(({ own, baseline }) => [baseline, own]);
  const dataset = await measureStudy(folder, 'itself', { trials, seconds: { read: 0, write: 0 }, settings });
  const rows = await withDataset(dataset, (data) =>
    data.query<{ scenario: string; rate: number }>(
      'SELECT scenario, throughput_per_s AS rate FROM run_totals JOIN runs USING (run_id) ORDER BY trial',
    ),
  );
  const byScenario = groupBy(rows, ({ scenario }) => scenario);
  const ratesOf = ({ scenario }: StudyConfiguration) =>
    (byScenario.get(scenario) ?? []).map(({ rate }) => rate);
  const meansOf = (all: readonly StudyConfiguration[]) =>
    Array.from({ length: trials }, (_, i) => meanOf(all.map((one) => ratesOf(one)[i] ?? Number.NaN)));
  const groups = groupBy(pairs, ({ own }) => (own.cluster === HEALTHY ? 'one cluster' : 'two clusters'));
  const table = [...groups].map(([on, same]) => {
    const shares = same.map(({ own, baseline }) => pairedRatio(ratesOf(own), ratesOf(baseline)));
    return {
      on,
      comparisons: shares.length,
      'include 1': shares.filter(({ low, high }) => (low ?? 2) <= 1 && 1 <= (high ?? 0)).length,
      'all together': formatShare(
        pairedRatio(meansOf(same.map(({ own }) => own)), meansOf(same.map(({ baseline }) => baseline))),
      ),
    };
  });
  console.log(textTable(['on', 'comparisons', 'include 1', 'all together'], table));
}

/** Measures each fault in whole runs of 30 s, with the limits of a campaign of `reproduce`, and returns the dataset. */
export async function measureWholeRuns(folder: string, campaign: string, trials = 3): Promise<string> {
  const usual = (await readCampaign(campaign)).study?.usual;
  const settings = configurationsOf(systemOf({ release: DEFAULT_RELEASE }), DEFAULT_STUDY).filter(
    ({ workers }) => workers === FAULT_WORKERS,
  );
  return measureStudy(folder, 'whole', {
    trials,
    seconds: { read: WHOLE_RUN_S, write: WHOLE_RUN_S },
    unbroken: ['read', 'write'],
    settings,
    usual,
  });
}

/** Prints each fault's throughput ratio in a study and in whole runs, and whether they differ after Holm's correction. */
export async function printBesideWholeRuns(study: string, wholeRuns: string): Promise<void> {
  const ofStudy = await ratiosIn(study);
  const rows = [...(await ratiosIn(wholeRuns))].map(([configuration, whole]) => {
    const short = ofStudy.get(configuration);
    const p = short && whole ? pValue(quotient(short, whole), 1) : null;
    return { configuration, study: formatShare(short), 'whole runs': formatShare(whole), p };
  });
  const differs = holm(rows.map(({ p }) => p));
  const judged = rows.map((row, i) => ({ ...row, differs: differs[i] ? 'yes' : 'no' }));
  console.log(textTable(['configuration', 'study', 'whole runs', 'p', 'differs'], judged, 3));
}

async function ratiosIn(dataset: string): Promise<Map<string, RatioEstimate | null>> {
  const means = await withDataset(dataset, measuredSummaries);
  const nameOf = ({ fault, target_role, severity, severity_share, kind }: (typeof means)[number]) =>
    [fault, target_role, severity_share ?? severity, `${kind}s`].filter(Boolean).join(', ');
  return new Map(
    means.filter(({ baseline }) => baseline).map((one) => [nameOf(one), one.ratios.throughput_per_s]),
  );
}

async function measureStudy(
  folder: string,
  name: string,
  study: Partial<Study> & Pick<Study, 'trials' | 'seconds'>,
): Promise<string> {
  const folders = { campaign: join(folder, `${name}-captures`), dataset: join(folder, name) };
  const hasAddedSwap = await setUpSwap(1024);
  const plan = { name, scenarios: [], trials: 1, durationS: 1, seed: 2022 };
  await measureOnce({ ...plan, study: { ...DEFAULT_STUDY, ...study } }, folders).finally(
    () => hasAddedSwap && setUpSwap(null),
  );
  return folders.dataset;
}

export function formatShare(share: Omit<Estimate, 'trials'> | null | undefined): string {
  if (!share) return '–';
  const [low, value, high] = [share.low, share.value, share.high].map((one) => one?.toFixed(2) ?? '?');
  return `${value} (${low} to ${high})`;
}
