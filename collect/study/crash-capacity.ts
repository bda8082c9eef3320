import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { System } from '../model/system.js';
import { withClusters } from './clusters.js';
import { fractionsOf } from './combinations.js';
import type { Design } from './design.js';
import { endLoad } from './measure-clusters.js';
import { startSlicedLoad } from './sliced-load.js';
import type { TrialOptions } from './trial.js';

const WARM_UP_MS = 1000;
const MEASURED_MS = 2000;
/** In an open loop, only the Go client is limited to its workers' connections. A driver has many requests under way. */
const DRIVER_WORKERS = 64;

/** Measures how many of the leader crash's requests a healthy cluster serves in a second. */
export function findCrashCapacity(options: TrialOptions): Promise<number> {
  const { study, system, signal, folder } = options;
  const design = crashAsClosedLoop(study.design, system);
  const kind = system.can('reads') ? 'mixed' : 'write';
  options.onStage('measuring the throughput for the leader crash');
  const plan = { name: 'capacity', configurations: [] };
  return withClusters([plan], { ...options, study: { ...study, design } }, async ([started]) => {
    assert(started);
    const load = await startSlicedLoad(started.cluster, signal);
    await load.run({ kind, workers: design.workers, ms: WARM_UP_MS });
    const report = await load.run({ kind, workers: design.workers, ms: MEASURED_MS });
    await endLoad({ load }, join(folder, plan.name));
    return (1e9 * report.ok) / (report.end_ns - report.start_ns);
  });
}

function crashAsClosedLoop({ crash, ...design }: Design, system: System): Design {
  assert(crash?.client.mix, 'a leader crash has a mix');
  const { final_reads: _, fresh_keys: __, ...client } = crash.client;
  return {
    ...design,
    workers: system.can('go-client') ? crash.workers : DRIVER_WORKERS,
    curve: [],
    writeCurve: [],
    dqlite: { writeCurve: [], readFaults: [] },
    client: { ...client, mix: fractionsOf(crash.client.mix) },
    preload: false,
  };
}
