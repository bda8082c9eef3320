import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { StudyFile } from '../../../collect/study/study-schema.js';
import type { Row } from '../../../src/dataset/schema.js';
import { withDataset } from '../../../src/open/dataset.js';
import type { RecordedMachine } from '../../../src/vocabulary/machines.js';
import { type Cleanup, temporaryFolder } from '../data/made-up-runs.js';
import { FAULT_PLOTS } from '../figures/five-plots.js';

const SMALL_STUDY: StudyFile = {
  trials: 1,
  kind: 'read',
  workers: [4],
  curve: [],
  client: { keys: 100 },
  read_seconds: 4,
  crash: { trials: 1, client: { rate: 100 } },
};

/** Delays only the leader, which saves a cluster. */
export const HOGS_AND_DELAY: StudyFile = {
  faults: ['cpu-contention:2'],
  dqlite: { read_faults: ['network-delay:10'] },
};

/** Writes a study file with a few seconds of reads and one leader crash. Returns its command, and the folders that this fills. */
export function smallStudy(context: Cleanup, fields: StudyFile) {
  const folder = temporaryFolder(context);
  const file = join(folder, `small${process.pid}.yml`);
  writeFileSync(file, stringify({ ...SMALL_STUDY, ...fields }));
  return {
    campaignName: `study-small${process.pid}`,
    command: ['reproduce', file, '--out', folder],
    captures: join(folder, 'campaign/captures'),
    dataset: join(folder, 'dataset'),
    figures: join(folder, 'figures'),
  };
}

/** Returns the last try of each run, and asserts that all are complete. */
export async function completeRuns(dataset: string): Promise<Row<'runs'>[]> {
  const runs = await withDataset(dataset, (data) =>
    data.query<Row<'runs'>>('FROM runs WHERE repeated IS NOT TRUE ORDER BY run_id'),
  );
  assert.ok(runs.length > 0, `${dataset} has no runs`);
  for (const run of runs) assert.equal(run.status, 'complete', `${run.run_id}: ${run.status_reason}`);
  return runs;
}

/** Returns the roles on which at least one run confirmed each fault. */
export function confirmedFaults(runs: readonly Row<'runs'>[]): Record<string, string[]> {
  const roles: Record<string, string[]> = {};
  for (const { fault, target_role } of runs.filter((run) => run.fault_confirmed))
    roles[fault] = [...new Set([...(roles[fault] ?? []), target_role])].sort();
  return roles;
}

export function recordedMachines(run: Row<'runs'>): RecordedMachine[] {
  return JSON.parse(run.machines ?? '[]');
}

/** Returns the distinct amounts by which the nodes' clocks were ahead of the collector's, in whole seconds. */
export async function clockOffsetsS(dataset: string): Promise<number[]> {
  const events = await withDataset(dataset, (data) =>
    data.query<{ detail: string }>("SELECT detail FROM events WHERE event = 'clock_measured'"),
  );
  return [...new Set(events.map(({ detail }) => Math.round(Number.parseFloat(detail) / 1000)))];
}

export function assertFivePlots(figures: string): void {
  for (const name of ['overview', 'baseline', ...FAULT_PLOTS])
    assert.ok(existsSync(join(figures, `${name}.png`)), `${name} is missing`);
}
