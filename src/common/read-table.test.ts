import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { UserError } from './errors.js';
import { numberIn, readTable } from './read-table.js';

const TABLE = 'place,length_s\nThéâtre,1.5\nb,20\n';
const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');

/** The same table, as different programs save it. */
const SAVED: Record<string, string | Buffer> = {
  'as it is': TABLE,
  'with a byte-order mark': `\ufeff${TABLE}`,
  'in UTF-16': utf16(TABLE),
  'in UTF-16 with tabs, as Excel’s “Unicode text”': utf16(TABLE.replaceAll(',', '\t')),
  'in UTF-16, the large byte first': utf16(TABLE).swap16(),
  compressed: gzipSync(TABLE),
  'with semicolons and decimal commas': TABLE.replaceAll(',', ';').replace('.', ','),
  'with a line that tells the separator': `sep=;\n${TABLE.replaceAll(',', ';')}`,
  'with a title above the header': `My places\n\n${TABLE}`,
  'with line ends of Windows': TABLE.replaceAll('\n', '\r\n'),
  'with line ends of an old Mac': TABLE.replaceAll('\n', '\r'),
  'with quotes and blanks': '"place", "length_s"\n"Théâtre", "1.5"\n"b", "20"\n',
  'with names of columns in words': TABLE.replace('place,length_s', 'Place ,Length S'),
  'with columns in another order, and one more': 'note,length_s,place\n,1.5,Théâtre\nx,20,b\n',
  'with empty rows and columns': ',place,length_s,\n,Théâtre,1.5,\n,,,\n\n,b,20,\n,,,\n',
};

for (const [how, content] of Object.entries(SAVED)) {
  test(`a table is read ${how}`, (context) => {
    const file = join(temporaryFolder(context), 'a.csv');
    writeFileSync(file, content);
    const rows = readTable(file, ['place', 'length_s']);
    assert.deepEqual(
      rows.map((row) => [row.fields['place'], numberIn(row, 'length_s')]),
      [
        ['Théâtre', 1.5],
        ['b', 20],
      ],
    );
  });
}

test('a number with several separators can only have thousands', (context) => {
  const file = join(temporaryFolder(context), 'a.csv');
  for (const length of ['"1,234,567"', '1.234.567', '1 234 567']) {
    writeFileSync(file, TABLE.replace('1.5', length));
    assert.equal(numberIn(readTable(file, ['length_s'])[0]!, 'length_s'), 1_234_567);
  }
});

/** Files that mean two things or are no table, with their errors. */
const REFUSED: Record<string, [content: string | Buffer, said: RegExp]> = {
  'a code page of Windows': [
    Buffer.from(TABLE, 'latin1'),
    /a.csv, line 2: expected text in UTF-8: save .*“CSV UTF-8”/,
  ],
  'thousands that may be decimals': [
    TABLE.replace('1.5', '"154,225"'),
    /a.csv, line 2, column length_s: 154,225 may mean thousands or decimals: write 154225/,
  ],
  'a word for a number': [TABLE.replace('1.5', '1.5 s'), /line 2, column length_s: .* received "1.5 s"/],
  'colours of a terminal': [
    TABLE.replace('b,', '\u001b[32mb\u001b[0m,'),
    /line 3, column place: expected printable text/,
  ],
  'a row that is too long': [`${TABLE}a,1,2\n`, /not a CSV file: .*line 4/],
  'a workbook': [Buffer.from('PK\x03\x04…'), /a workbook or an archive, not text/],
  'half of a compressed file': [gzipSync(TABLE).subarray(0, 20), /cannot be unpacked/],
  nothing: ['', /line 1: no column place/],
};

for (const [what, [content, said]] of Object.entries(REFUSED)) {
  test(`${what} is refused, with the reason`, (context) => {
    const file = join(temporaryFolder(context), 'a.csv');
    writeFileSync(file, content);
    assert.throws(
      () => readTable(file, ['place', 'length_s']).map((row) => numberIn(row, 'length_s')),
      (error: Error) => error instanceof UserError && said.test(error.message),
    );
  });
}

test('in a whole number, three digits after a separator are thousands', (context) => {
  const file = join(temporaryFolder(context), 'a.csv');
  writeFileSync(file, 'n;m\n154.225;1.234.567\n"1,024";\n');
  const numbers = readTable(file, ['n', 'm']).map((row) => [
    numberIn(row, 'n', true),
    numberIn(row, 'm', true),
  ]);
  assert.deepEqual(numbers, [
    [154225, 1234567],
    [1024, null],
  ]);
});

test('the error for a missing file or a folder says so', (context) => {
  const folder = temporaryFolder(context);
  assert.throws(() => readTable(join(folder, 'a.csv'), []), /cannot read .*a.csv: there is no such file/);
  assert.throws(() => readTable(folder, []), /cannot read .*: it is a folder/);
});
