// Outages that their authors measured, and imported as one number for each trial.

import { NO_FAULT } from '../../vocabulary/faults.js';
import { NOT_KNOWN } from '../../vocabulary/not-known.js';
import { type Estimate, meanEstimate } from '../core/interval.js';
import { cached } from '../core/query.js';
import { statedOutageByRun } from '../derived/impacts.js';
import { type NamedConfiguration, namedConfigurations } from './attempted.js';
import { faultName } from './names.js';

export const STATED_MEASURES = ['disruption_s', 'failover_s'] as const;
export type StatedMeasure = (typeof STATED_MEASURES)[number];

export interface StatedOutages extends NamedConfiguration {
  /** A measure is missing if no trial states it. */
  times: Partial<Record<StatedMeasure, Estimate & { values: number[] }>>;
  /** The IDs of the runs that failed. */
  failed: string[];
}

/** A table without a fault column is stored as runs without a fault, but its outages had a cause. */
const UNSTATED_FAULT = { fault: 'Fault not stated', target_role: NOT_KNOWN } as const;

/** The configurations with a stated outage, and those of the same files that lack one. */
export const statedOutages = cached(async (data): Promise<StatedOutages[]> => {
  const byRun = await statedOutageByRun(data);
  if (byRun.size === 0) return [];
  const all = (await namedConfigurations(data)).filter(({ source }) => source === 'imported');
  const siblings = await data.query<{ run_id: string }>(
    `SELECT run_id FROM sources WHERE sha256 IN (SELECT sha256 FROM sources JOIN builtin.stated_outages USING (run_id))`,
  );
  const siblingIds = new Set(siblings.map(({ run_id }) => run_id));
  const ofSameFiles = all.filter(({ trials, excluded }) =>
    [...trials, ...excluded.map(({ run }) => run)].some(({ run_id }) => siblingIds.has(run_id)),
  );
  const statesFaults = ofSameFiles.some(({ fault }) => fault !== NO_FAULT);
  // a baseline is not expected to have an outage
  const expected = ofSameFiles.filter(
    ({ fault, trials }) =>
      !statesFaults || fault !== NO_FAULT || trials.some(({ run_id }) => byRun.has(run_id)),
  );

  return expected.map((configuration) => {
    const times: StatedOutages['times'] = {};
    for (const measure of STATED_MEASURES) {
      const values = configuration.trials.flatMap(({ run_id }) => byRun.get(run_id)?.[measure] ?? []);
      if (values.length > 0) times[measure] = { ...meanEstimate(values), values };
    }
    const runIds = new Set(configuration.trials.map(({ run_id }) => run_id));
    const failed = new Set(
      configuration.excluded.map(({ run }) => run.run_id).filter((id) => !runIds.has(id)),
    );
    return {
      ...(statesFaults ? configuration : withUnstatedFault(configuration)),
      times,
      failed: [...failed],
    };
  });
});

export function runIdsOf({ trials, failed }: StatedOutages): string[] {
  return [...trials.map(({ run_id }) => run_id), ...failed];
}

function withUnstatedFault(configuration: NamedConfiguration): NamedConfiguration {
  const renamed = { ...configuration, ...UNSTATED_FAULT };
  return { ...renamed, setting: configuration.setting.replace(faultName(configuration), faultName(renamed)) };
}
