import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { test } from 'vitest';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { pack } from '../../src/sharing/pack.js';
import { merge } from '../../src/sharing/rewrite/merge.js';
import { unpack } from '../../src/sharing/unpack.js';
import { verify } from '../../src/sharing/verify/verify.js';
import { ingestInto } from '../helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../helpers/data/made-up-runs.js';

const textsIn = (folder: string, columns: string) =>
  withDataset(folder, (data) => data.query(`select ${columns} from runs`));

test('a text that looks like the work of a spreadsheet is kept, until the file really changes', async (context) => {
  const folder = temporaryFolder(context);
  const data = join(folder, 'data');
  const run = { scenario: 'rack 2 on 1.5.2026 14:30', status_reason: ' after 1E+5 rows\r\nand\rmore' };
  writeCapture(join(folder, 'in/a'), { run });
  await ingestInto(folder, data);
  assert.deepEqual(await verify(data), []);
  assert.deepEqual(await textsIn(data, 'scenario, status_reason'), [run]);
  writeFileSync(join(data, 'runs.csv'), readFileSync(join(data, 'runs.csv'), 'utf8').replace('rack', 'Rack'));
  assert.match((await verify(data)).at(-1)!.problem, /saved again by another program/);
});

test('a package has no formula, and the toolkit reads its true text', async (context) => {
  const folder = temporaryFolder(context);
  const at = (name: string) => join(folder, name);
  const names = { run_id: '=a', scenario: '@SUM(1,2)' };
  const run = { ...names, status_reason: "'-as typed" };
  writeCapture(at('in/=a'), { run });
  await ingestInto(folder, at('data'));
  await pack(at('data'), at('a.tar'), async () => '# A dataset\n');
  await unpack(at('a.tar'), at('theirs'));
  const files = readdirSync(at('theirs'), { recursive: true, encoding: 'utf8' });
  for (const file of files.filter((name) => name.endsWith('.csv'))) {
    const cells = parse(readFileSync(join(at('theirs'), file))).flat();
    const formulas = cells.filter((cell) => /^[=+\-@]/.test(cell) && Number.isNaN(Number(cell)));
    assert.deepEqual(formulas, [], file);
  }
  await pack(at('theirs'), at('b.tar'), async () => '# A dataset\n');
  assert.ok(readFileSync(at('b.tar')).equals(readFileSync(at('a.tar'))), 'nothing is escaped twice');
  await merge([at('theirs')], at('merged'));
  for (const name of ['theirs', 'merged'])
    assert.deepEqual(await textsIn(at(name), 'run_id, scenario, status_reason'), [run], name);
  await ingest({ paths: [at('theirs/requests.csv')], out: at('again') });
  assert.deepEqual(await textsIn(at('again'), 'run_id, scenario'), [names]);
}, 120_000);
