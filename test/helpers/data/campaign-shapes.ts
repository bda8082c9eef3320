import { createRandom, shuffled } from '../../../src/common/random.js';
import type { Dataset } from '../../../src/dataset/open.js';
import type { Queryable } from '../../../src/results/core/query.js';
import type { EstimateRow } from '../../../src/results/derived/estimates.js';
import type { Cleanup } from './made-up-runs.js';
import { openDatasetOfLoads } from './open-client.js';
import { openSynthetic } from './synthetic-dataset.js';

export type Role = 'leader' | 'follower';

/** What a made-up campaign has. Each fault is put on each role. */
export interface Shape {
  /** The 2022 benchmark, or the client with an open or a closed loop. */
  load: 'benchmark' | 'open' | 'closed';
  /** How many loads are measured without a fault. The first is the load of the faults. */
  baselines: number;
  roles: readonly Role[];
  faults: readonly (keyof typeof FAULTS)[];
  /** How many severities each fault has, if it has any. */
  severities: number;
  trials: number;
  /** Whether slow faults begin in the middle of a run. A crash always does. */
  isLate: boolean;
  /** Whether late faults have no mean latency, as in results that release 0.1.0 stored. */
  isOld: boolean;
}

const FAULTS = {
  'cpu-contention': { unit: 'burners', severities: [3, 1] },
  'memory-limit': { unit: 'MB', severities: [50, 30] },
  crash: { unit: null, severities: [null] },
} as const;

const DURATION_S = 8;
const WORKERS = [9, 2];

/** Returns `count` shapes. Each property takes its values in turn, in a random order, so that even a few shapes have every value. */
export function campaignShapes(count: number, seed: number): Shape[] {
  const random = createRandom(seed);
  const deal = <const T>(...values: T[]) =>
    shuffled(
      Array.from({ length: count }, (_, i) => values[i % values.length]!),
      random,
    );
  const columns = {
    load: deal('benchmark', 'open', 'closed'),
    baselines: deal(1, 2, 0, 1, 2),
    roles: deal(['leader'], ['leader', 'follower'], ['follower']),
    faults: deal(
      ['cpu-contention'],
      ['memory-limit', 'crash'],
      ['crash'],
      ['cpu-contention', 'crash'],
      ['memory-limit'],
    ),
    severities: deal(1, 2),
    trials: deal(1, 2),
    isLate: deal(true, false),
    isOld: deal(false, false, true),
  };
  const row = (i: number) => Object.entries(columns).map(([name, values]) => [name, values[i]]);
  return Array.from({ length: count }, (_, i) => Object.fromEntries(row(i)) as Shape);
}

/** Opens a dataset of the shape. A slow fault makes requests take three times as long. A crash of the leader stops them for 2 s. */
export async function openCampaign(context: Cleanup, shape: Shape): Promise<Queryable> {
  const data = await openRuns(context, shape);
  if (!shape.isOld || !shape.isLate) return data;
  const isKnown = ({ measure, fault }: Partial<EstimateRow>) => measure !== 'mean_ms' || fault === 'none';
  const withoutMeans = '* REPLACE (if(from_s > 0, NULL, mean_ms) AS mean_ms) FROM service_levels';
  return {
    query: async <R>(...[sql, values]: Parameters<Queryable['query']>) =>
      (
        await data.query<Partial<EstimateRow>>(sql.replace('* FROM service_levels', withoutMeans), values)
      ).filter(isKnown) as R[],
  };
}

function openRuns(context: Cleanup, shape: Shape): Promise<Dataset> {
  const healthy = WORKERS.slice(0, shape.baselines).map((workers) => ({
    run: { scenario: 'baseline', fault: 'none', workers },
    atS: null,
    slowdown: 1,
    outageS: 0,
  }));
  const faulty = shape.faults.flatMap((fault) =>
    shape.roles.flatMap((role) =>
      FAULTS[fault].severities.slice(0, shape.severities).map((severity) => {
        const atS = shape.isLate || fault === 'crash' ? DURATION_S / 2 : 0;
        const target = { target_role: role, target_node: role === 'leader' ? 'raft1' : 'raft3' };
        const injected = {
          fault,
          severity,
          severity_unit: FAULTS[fault].unit,
          inject_at_s: atS,
          fault_confirmed: true,
        };
        return {
          run: { scenario: `${fault}-${role}`, workers: WORKERS[0]!, ...target, ...injected },
          atS,
          slowdown: fault === 'crash' ? 1 : 3,
          outageS: fault === 'crash' && role === 'leader' ? 2 : 0,
        };
      }),
    ),
  );
  const runs = [...healthy, ...faulty].flatMap((one, i) =>
    Array.from({ length: shape.trials }, (_, n) => ({
      ...one,
      name: `${one.run.scenario}-${i}-t${n + 1}`,
      slowdown: one.slowdown * (1 + ((i + n) % 3) / 20),
      run: { ...one.run, trial: n + 1, block: n + 1 },
    })),
  );
  const { load } = shape;
  if (load === 'benchmark') {
    const plans = runs.map(({ name, run, slowdown, outageS }) => ({
      ...run,
      run_id: name,
      duration_s: DURATION_S,
      reads_per_s: (1000 * run.workers) / slowdown,
      outage_s: outageS || null,
    }));
    return openSynthetic(context, { plans, operations: 600 * plans.length });
  }
  const loads = runs.map(({ name, run, atS, slowdown, outageS }) => {
    // an open loop has loads of different rates, and a closed loop of different numbers of workers
    const perS = 10 * run.workers;
    const client_settings = JSON.stringify({ arrivals: load, ...(load === 'open' && { rate: perS }) });
    const outage = outageS > 0 && atS !== null && { outage: { fromS: atS, toS: atS + outageS } };
    const settings = { ...run, client_settings, workers: load === 'open' ? WORKERS[0] : run.workers };
    return [
      name,
      { arrivals: load, durationS: DURATION_S, perS, writeMs: 5 * slowdown, ...outage, run: settings },
    ];
  });
  return openDatasetOfLoads(context, Object.fromEntries(loads));
}
