import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { test } from 'vitest';
import { spreadsheetCsv } from './csv.js';
import { unescapeFormula } from './formulas.js';

test('text that a spreadsheet would run gets an apostrophe, and numbers do not', () => {
  const cells = ['=1+1', '+a', '-2+3', '@b', '\tc', '\rd', '=a,"b"', "'=e", -1.5e-7, '+5', 'a,=b', "'a"];
  const rows = cells.map((cell) => ({ '=name': cell }));
  assert.deepEqual(spreadsheetCsv(['=name'], rows).split('\n'), [
    ...["'=name", "'=1+1", "'+a", "'-2+3", "'@b", `"'\tc"`, `"'\rd"`, `"'=a,""b"""`, "''=e"],
    ...['-1.5e-7', '+5', '"a,=b"', "'a", ''],
  ]);
});

test('property: every text can be read back', async () => {
  const text = fc.string({ unit: fc.constantFrom(...`'=+-@\t\r\n",1a`), maxLength: 6 });
  await fc.assert(
    fc.property(text, text, (a, b) => {
      const [, row] = parse(spreadsheetCsv(['a', 'b'], [{ a, b }]));
      assert.deepEqual(row!.map(unescapeFormula), [a, b]);
    }),
    { numRuns: 1000 },
  );
});
