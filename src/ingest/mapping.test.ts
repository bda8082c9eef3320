import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { TWO_WORKERS, temporaryFolder, writeOutputFiles } from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { mapping2022 } from '../evaluation-2022/mapping.js';
import { discoverRuns, ingest } from './ingest.js';

test('a run in the given folder itself has its name, and the mapping still finds it', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'baseline/2_thread'), TWO_WORKERS);
  const { runs } = await discoverRuns({ paths: [join(folder, 'baseline/2_thread')] });
  const { run_id, scenario, duration_s } = runs[0]!.row;
  assert.deepEqual([run_id, scenario, duration_s], ['2_thread', 'baseline', 60]);
});

test('a user’s mapping describes folders', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'in/mine'), TWO_WORKERS);
  const mapping = join(folder, 'mapping.csv');
  const header = 'folder,scenario,fault,target_role,severity,severity_unit,workers,duration_s';
  writeFileSync(
    mapping,
    `${header}\nin/mine,slow-disk,disk-throttle,follower,1000,bytes_per_s,2,30\nlost,a,none,none,,,1,1\n`,
  );
  const options = { paths: [join(folder, 'in')], mapping };
  const { runs, notes } = await discoverRuns(options);
  const { scenario, severity, duration_s } = runs[0]!.row;
  assert.deepEqual([scenario, severity, duration_s], ['slow-disk', 1000, 30]);
  assert.match(notes.map(({ note }) => note).join(), /no folder matches the row for lost/);
  writeFileSync(mapping, `${header}\nmine,slow-disk,disk-throttle,follower,fast,bytes_per_s,2,30\n`);
  await assertUserError(discoverRuns(options), /mapping.csv, line 2, column severity: .*received "fast"/);
  writeFileSync(mapping, 'folder,fault\nmine,slow-disk\n');
  await assertUserError(discoverRuns(options), /line 1: no column scenario/);
});

test('folders without a mapping get a note, and folders with the same files are asked about', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'in/a'), TWO_WORKERS);
  writeOutputFiles(join(folder, 'in/b'), TWO_WORKERS);
  const options = { paths: [join(folder, 'in')], out: join(folder, 'data') };
  await assert.rejects(ingest(options), /have the same content.*--keep-copies/);
  const { runs, notes } = await ingest({ ...options, keepCopies: true });
  assert.deepEqual(
    runs.map(({ scenario, workers }) => [scenario, workers]),
    [
      ['a', 2],
      ['b', 2],
    ],
  );
  const said = notes.map(({ about, note }) => `${about}: ${note}`).join('\n');
  assert.match(said, /a and 1 other: no mapping/);
});

test('the folders of the 2022 evaluation have their faults and nodes', () => {
  const said = (path: string) => {
    const { scenario, fault, severity, target_node, workers } = mapping2022(path) ?? {};
    return [scenario, fault, severity, target_node, workers];
  };
  assert.deepEqual(said('baseline/3_thread'), ['baseline', 'none', null, undefined, 3]);
  assert.deepEqual(said('cpu_level/4_core_2_busybox'), ['slow-cpu-leader', 'cpu-contention', 2, 'raft1', 9]);
  assert.deepEqual(said('slow-cpu-follower'), ['slow-cpu-follower', 'cpu-limit', 0.25, 'raft2', 9]);
  assert.deepEqual(said('crash-follower-raft3'), ['crash-follower', 'crash', 1, 'raft3', 9]);
  assert.deepEqual(said('memory-level/leader-30mb'), ['memory-leader', 'memory-limit', 30, 'raft1', 9]);
  assert.equal(mapping2022('mine'), undefined);
});
