import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { danfojs } from './danfo.js';

const { DataFrame, Series, readCSV, toCSV } = danfojs();
const folder = temporaryFolder(afterFile);
const file = join(folder, 'runs.csv');

const ALL = ['text', '9', 'yes', 'never'];

test('what was written is read again, whatever is missing and whatever stands in a text', async () => {
  const rows = fc.array(
    fc.tuple(
      fc.constantFrom('crash', 'a, b', 'say "no"', 'two\nlines', ' é ', null),
      fc.option(fc.double({ noNaN: true, noDefaultInfinity: true }).map((n) => n + 0)),
      fc.constantFrom(true, false, null),
      fc.constant(null),
    ),
    { maxLength: 20 },
  );
  const columns: fc.Arbitrary<string[]> = fc.constantFrom(ALL, ['9']);
  await fc.assert(
    fc.property(rows, columns, fc.constantFrom(',', ';'), async (given, names, sep) => {
      const frame = new DataFrame(given, { columns: ALL }).loc({ columns: names });
      toCSV(frame, { filePath: file, sep });
      const read = await readCSV(file, { delimiter: sep } as object);
      assert.deepEqual([read.columns, read.values], [frame.columns, frame.values]);
    }),
    { numRuns: 50 },
  );
});

test('infinite numbers are read as toCSV and pandas write them', async () => {
  toCSV(new DataFrame({ ratio: [9, Infinity, -Infinity] }), { filePath: file });
  assert.deepEqual((await readCSV(file)).column('ratio').values, [9, Infinity, -Infinity]);
  await writeFile(file, 'ratio,level\ninf,info\n-inf,inf\n');
  assert.deepEqual((await readCSV(file)).values, [
    [Infinity, 'info'],
    [-Infinity, 'inf'],
  ]);
});

test('a missing value is an empty field, of a frame, of what is made of it, and of a column', () => {
  const frame = new DataFrame({ fault: ['crash', null], waited_s: [Number.NaN, 2] });
  assert.equal(toCSV(frame), 'fault,waited_s\ncrash,\n,2\n');
  assert.equal(frame.head(1).toCSV({ header: false }), 'crash,\n');
  assert.equal(new Series([1, Number.NaN, 3]).toCSV(), '1,,3');
});

test('a column is of numbers where each value is one, and else of texts as they are written', async () => {
  await writeFile(file, 'n,id,mixed,at_ns\n003,003,1,1795405723709941304\n4,b1,NA,2\n\nNaN,,x,3\n');
  const read = await readCSV(file);
  assert.deepEqual(read.column('n').values, [3, 4, Number.NaN]);
  assert.deepEqual(read.column('id').values, ['003', 'b1', null]);
  assert.deepEqual(read.column('mixed').values, ['1', null, 'x']);
  assert.deepEqual(read.column('at_ns').values, ['1795405723709941304', '2', '3']);
  const kept = await readCSV(file, { dynamicTyping: (name: string) => name !== 'n' } as object);
  assert.deepEqual(kept.column('n').values, ['003', '4', null]);
});

test('a file of a spreadsheet is read in UTF-16, too, and refused in an old code page', async () => {
  const text = '\ufeffGröße,n\r\nschön,1\r\n';
  for (const encoding of ['utf8', 'utf16le'] as const) {
    await writeFile(file, text, encoding);
    const read = await readCSV(file);
    assert.deepEqual([read.columns, read.values], [['Größe', 'n'], [['schön', 1]]]);
  }
  await writeFile(file, text.slice(1), 'latin1');
  await assert.rejects(readCSV(file), /runs\.csv, line 1: expected text in UTF-8/);
});

test('a file that cannot be read is named with the folder in which it was looked for', async () => {
  await assert.rejects(readCSV('no-such.csv'), {
    name: 'UserError',
    message: new RegExp(`${join(process.cwd(), 'no-such.csv')}.*no such file`),
  });
});
