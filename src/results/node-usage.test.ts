import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingestInto } from '../../test/helpers/data/made-up-dataset.js';
import { START_NS, temporaryFolder, toNs, writeCapture } from '../../test/helpers/data/made-up-runs.js';
import { withDataset } from '../open/dataset.js';

test('what a node has used is added up across a restart, which sets its counters back', async (t) => {
  const folder = temporaryFolder(t);
  // the node uses half a core, and restarts after the third sample
  const samples = [7, 7.5, 8, 0.5, 1].map((cpuS, second) => ({
    time_ns: START_NS + toNs(second),
    node: 'raft1',
    cpu_ns: toNs(cpuS),
    memory_bytes: cpuS * 1000,
    major_faults: cpuS * 10,
  }));
  writeCapture(join(folder, 'in/run'), { samples });
  await ingestInto(folder, join(folder, 'data'));
  const rows = await withDataset(join(folder, 'data'), (data) =>
    data.query('SELECT cores, most_memory_bytes, major_faults FROM node_usage'),
  );
  assert.deepEqual(rows, [{ cores: 0.5, most_memory_bytes: 8000, major_faults: 20 }]);
});
