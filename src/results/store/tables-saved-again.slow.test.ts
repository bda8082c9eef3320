import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { openDataset } from '../../open/dataset.js';

/** The formats in which other programs save a table. */
const PROGRAMS: Record<string, (text: string) => string> = {
  'Excel, with a byte-order mark': (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  'Excel in German or French': (text) =>
    text.replaceAll(',', ';').replaceAll(/;(\d+)\.(\d+)(?=;)/g, ';$1,$2'),
  'R, with quotes around the names': (text) =>
    text.replace(/^.*$/m, (header) => header.replace(/\w+/g, '"$&"')),
  'two editors in turn, with line ends of both': (text) => text.replace(/\n/, '\r\n'),
  'pandas, with its index': (text) => text.replace(/^/, ',').replaceAll(/\n(?=.)/g, '\n0,'),
};

test('a table that another program saved again has the same rows', async (context) => {
  const { data } = await madeUpDataset(context);
  const file = join(data, 'results/node_usage.csv');
  const text = readFileSync(file, 'utf8');
  const rows = async () => {
    const dataset = await openDataset(data);
    try {
      return await dataset.query('select * from stored_node_usage order by all');
    } finally {
      dataset.close();
    }
  };
  const before = await rows();
  assert.ok(before.length > 0);
  for (const [program, save] of Object.entries(PROGRAMS)) {
    writeFileSync(file, save(text));
    assert.deepEqual(await rows(), before, program);
  }
  writeFileSync(file, text.replace('run_id', '"run"'));
  await assertUserError(rows(), /node_usage.csv, line 1: no column run_id/);
});

test('refuses what a spreadsheet added or rounded, and names the place', async (context) => {
  const { data } = await madeUpDataset(context);
  const change = async (name: string, by: (text: string) => string) => {
    const file = join(data, name);
    const text = readFileSync(file, 'utf8');
    writeFileSync(file, by(text));
    try {
      (await openDataset(data)).close();
    } finally {
      writeFileSync(file, text);
    }
  };
  await assertUserError(
    change('runs.csv', (text) => `${text}Total${','.repeat(text.split('\n')[0]!.split(',').length - 1)}\n`),
    /runs.csv, line \d+, column campaign: expected a value/,
  );
  await assertUserError(
    change('runs.csv', (text) => text.replace(/\b\d{4}-\d\d-\d\dT[\d:.]+Z/, '01/05/2026 12:00')),
    /runs.csv, line \d+, column \w+_at: expected an instant .* received 01.05.2026 12:00/,
  );
  await assertUserError(
    change('events.csv', (text) => text.replace(/\b1\d{18}\b/, '1.70000E+18')),
    /events.csv, line \d+, column \w+_ns: .* received 1.70000E\+18: a spreadsheet has changed/,
  );
});
