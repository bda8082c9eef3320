import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { discoverRuns } from '../ingest.js';

const TABLE = 'workers,throughput\n4,100\n';
const SERIES = 'time_s,throughput\n0,900\n1,910\n2,890\n3,905\n';

async function read(context: TestContext, folders: readonly string[], text = TABLE, columns = '') {
  const files = Object.fromEntries(folders.map((folder) => [`${folder}/results.csv`, text]));
  const { runs, notes } = await discoverRuns({
    paths: [writeFiles(context, files)],
    fault: 'none',
    columns,
    keepCopies: true,
  });
  return {
    configurations: new Set(runs.map(({ row }) => row.client_settings)).size,
    notes: notes.map(({ note }) => note).join('\n'),
  };
}

test.for([
  ['20261103-141002', '20261103-141702'],
  ['2026-11-03T14-10-02Z', '2026-11-03T14-17-02Z'],
  ['2026-11-03/14-10-02', '2026-11-04/09-00-00'],
  ['run1', 'run2'],
  ['14-10-02', '14-17-02'],
  ['1793715002000', '1793715400000'],
  ['1793715002', '1793715400'],
])('the folders %s and %s hold trials', async (folders, context) => {
  for (const text of [TABLE, SERIES]) {
    const { configurations, notes } = await read(context, folders, text);
    assert.equal(configurations, 1);
    assert.doesNotMatch(notes, /folder/);
  }
});

test.for([
  ['2026-11-03', '2026-11-04'],
  ['20261103', '20261104'],
  ['03.11.2026', '04.11.2026'],
  ['2024.01.15', '2025.06.02'],
  ['2024.01.15/run1', '2025.06.02/run1', '2025.06.02/run2'],
])('the folders %s and %s may hold trials or configurations', async (folders, context) => {
  for (const text of [TABLE, SERIES]) {
    await assertUserError(read(context, folders, text), /only by a date.*ignore=folder.*parameters=folder/);
    assert.equal((await read(context, folders, text, 'ignore=folder')).configurations, 1);
    assert.equal((await read(context, folders, text, 'parameters=folder')).configurations, 2);
  }
});

test.for([
  ['1000', '2048'],
  ['2000', '2024'],
  ['100000', '200000'],
  ['102400', '204800'],
  ['20000000', '20971520'],
  ['1610612736', '1879048192'],
  ['111111', '222222'],
  ['01h00', '04h00'],
  ['version-2024.01.15', 'version-2025.06.02'],
  ['22.04.10', '22.04.11'],
  ['4-16-2000', '8-16-2000'],
  ['ssd/2026-11-03', 'hdd/2026-11-04'],
  ['2026-11-03-ssd', '2026-11-03-hdd'],
])('the folders %s and %s hold configurations', async (folders, context) => {
  assert.equal((await read(context, folders)).configurations, 2);
});

test('a number at another level says nothing about a date', async (context) => {
  const folders = ['1000000/20270101', '1000000/20270102', '10000000/20270101', '10000000/20270102'];
  assert.equal((await read(context, folders, TABLE, 'ignore=folder')).configurations, 2);
  assert.equal((await read(context, folders, TABLE, 'parameters=folder')).configurations, 4);
});

test.for([
  ['10-45-45', '20-40-40', '50-25-25'],
  ['1500000000', '1800000000', '2400000000'],
])('%s and %s are no times beside %s', async (folders, context) => {
  for (const text of [TABLE, SERIES]) assert.equal((await read(context, folders, text)).configurations, 3);
});
