import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { withFault, withoutFault } from '../../collect/study/configurations.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { afterFile } from '../helpers/after-file.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { writeStudyTrial } from '../helpers/data/made-up-study.js';
import { runCli } from '../helpers/run-cli.js';

const folder = temporaryFolder(afterFile);
const dataset = join(folder, 'data');
const delay = withFault({ kind: 'network-delay', role: 'leader', amount: 1 });

// the delay halves the throughput of three nodes, and quarters that of five
for (const [count, healthyMs, delayedMs] of [
  [3, 1, 2],
  [5, 2.5, 10],
] as const) {
  const settings = [
    { setting: withoutFault(9), latencyMs: () => healthyMs },
    { setting: delay, severity: 1, latencyMs: () => delayedMs },
  ];
  await writeStudyTrial(
    join(folder, `count${count}`),
    settings.map((run) => ({ ...run, setting: { ...run.setting, name: `${run.setting.name}-${count}` } })),
    {
      trial: 1,
      database_label: `dqlite, ${count} nodes`,
      node_settings: JSON.stringify({ count, voters: count }),
    },
  );
}
await ingest({ paths: [3, 5].map((count) => join(folder, `count${count}/captures`)), out: dataset });

test('each combination is named in the tidy table, and has its own baseline', async () => {
  const rows = await withDataset(dataset, (data) =>
    data.query(`SELECT variant, baseline, round(ratio, 2) AS ratio FROM performance_summary
      WHERE fault = 'network-delay' AND kind = 'read' AND metric = 'throughput_per_s' ORDER BY variant`),
  );
  assert.deepEqual(rows, [
    { variant: '3 nodes', baseline: 'No fault, 3 nodes', ratio: 0.5 },
    { variant: '5 nodes', baseline: 'No fault, 5 nodes', ratio: 0.25 },
  ]);
});

test('each combination is a system in the figures and their values', async () => {
  const out = join(folder, 'figures');
  await runCli(['figures', '--only', 'leader-throughput', '--data', dataset, '--out', out]);
  assert.match(readFileSync(join(out, 'leader-throughput.svg'), 'utf8'), /3 nodes.*5 nodes/s);
  assert.match(
    readFileSync(join(out, 'captions.tex'), 'utf8'),
    /value 5-nodes\/leader\/network-delay-1\/read-throughput/,
  );
});
