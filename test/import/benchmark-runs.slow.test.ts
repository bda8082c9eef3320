// Runs of the 2022 benchmark: their filling phase, their silent seconds, and their copies.

import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { ingest } from '../../src/ingest/ingest.js';
import { openDataset, withDataset } from '../../src/open/dataset.js';
import { afterFile } from '../helpers/after-file.js';
import { START_NS, temporaryFolder, toNs, writeOutputFiles } from '../helpers/data/made-up-runs.js';

const times = (fromS: number, toS: number, perS: number) =>
  Array.from({ length: (toS - fromS) * perS }, (_, i) => START_NS + toNs(fromS + i / perS));

/** A worker writes its 100 keys in 10 s, and is refused nine times in ten. It then reads at the given times. */
function worker(reads: bigint[]) {
  return {
    '0-exec-1700000060': {
      measurements: times(0, 10, 10).map((at) => [at, 2_000_000n] as const),
      errors: times(0, 10, 90).map((at) => [at + 1n, 'database is locked'] as const),
    },
    '0-query-1700000060': { measurements: reads.map((at) => [at, 1_000_000n] as const), errors: [] },
  };
}

const folder = temporaryFolder(afterFile);
writeOutputFiles(join(folder, 'in/a'), worker(times(10, 60, 20)));
writeOutputFiles(join(folder, 'in/copy-of-a'), worker(times(10, 60, 20)));
writeOutputFiles(join(folder, 'in/stalled'), worker([...times(10, 30, 20), ...times(40, 60, 20)]));
const rows = ['a', 'copy-of-a', 'stalled'].map((name) => `${name},baseline,none,write100-then-read,60\n`);
writeFileSync(join(folder, 'map.csv'), `folder,scenario,fault,workload,duration_s\n${rows.join('')}`);
await ingest({
  keepCopies: true,
  paths: [join(folder, 'in')],
  mapping: join(folder, 'map.csv'),
  out: join(folder, 'data'),
});
const data = await openDataset(join(folder, 'data'));
afterFile.onTestFinished(() => data.close());

test('filling the store is no outage, but a later silence is one, of the reads', async () => {
  assert.deepEqual(
    await data.query(
      `SELECT round(disruption_s) AS s, writes_hit, recovered FROM impact WHERE run_id <> 'copy-of-a' ORDER BY run_id`,
    ),
    [
      { s: 0, writes_hit: null, recovered: true },
      { s: 10, writes_hit: null, recovered: true },
    ],
  );
});

test('a copy of a run is no second trial', async () => {
  assert.deepEqual(await data.query('SELECT run_id, throughput_per_s FROM performance'), [
    { run_id: 'a', throughput_per_s: 20 },
    { run_id: 'stalled', throughput_per_s: 16 },
  ]);
  assert.deepEqual(await data.query('SELECT max(trials) AS n FROM estimates'), [{ n: 2 }]);
});

test('a silent second is stored as a row of zeros', async () => {
  const sql = `SELECT avg(served) AS per_s FROM stored_seconds WHERE run_id = 'stalled' AND kind = 'read' AND second >= 10`;
  assert.deepEqual(await data.query(sql), [{ per_s: 16 }]);
});

test('seconds that an earlier release stored get their zeros when they are opened', () =>
  withDataset(packagePath('data/shipped/example'), async (old) => {
    const countGaps = (table: string) =>
      old.query(
        `SELECT run_id FROM ${table} JOIN runs USING (run_id) WHERE second + 1 <= duration_s GROUP BY run_id, kind, duration_s HAVING count(*) <> floor(duration_s)`,
      );
    assert.notDeepEqual(await countGaps('stored_seconds'), []);
    assert.deepEqual(await countGaps('seconds'), []);
  }));

test('a filling phase that 0.4.0 stored as an outage is corrected without the requests', async (context) => {
  const copy = temporaryFolder(context);
  cpSync(packagePath('data/shipped/2022'), copy, { recursive: true });
  const [today = ''] = readFileSync(join(copy, 'results/impact.csv'), 'utf8').split('\n');
  const header = today.replace(/,ending,.*,definition/, ',definition');
  const stored = [
    'baseline-w16-t2,,0.047446709,,false,45628,0,,,,6.821056,0.0,0.966408,0.572803,6.821056,,false,,,,2',
    'crash-follower-w09-t2,,0.031390923,,false,3708,0,,,,,,,,,,,false,,,2',
    'crash-leader-w09-t4,,16.423622278,5.692,true,9,0,,,,16.48261,1.0,,1.0,16.48261,16.424152,false,false,,,2',
  ];
  writeFileSync(join(copy, 'results/impact.csv'), `${[header, ...stored].join('\n')}\n`);
  assert.deepEqual(
    await withDataset(copy, (old) =>
      old.query(
        'SELECT disruption_s, recovered, healthy_before FROM impact SEMI JOIN stored_impact USING (run_id) ORDER BY run_id',
      ),
    ),
    [
      { disruption_s: 0, recovered: true, healthy_before: null },
      { disruption_s: 0, recovered: true, healthy_before: true },
      { disruption_s: 16.48261, recovered: true, healthy_before: true },
    ],
  );
});
