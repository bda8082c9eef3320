import assert from 'node:assert/strict';
import { test } from 'vitest';
import { type CaptionedTable, TABLE_FORMATS, wrapColumns } from './formats.js';

const table = (rows: CaptionedTable['rows']) => ({
  name: 'rates',
  caption: '95% of it',
  rows,
  notes: ['[1] a_b'],
});

test('a long name is wrapped to fit 100 columns, and loses no letter', () => {
  const text = TABLE_FORMATS.table.table(
    table([{ name: `${'qq qq, '.repeat(20)}${'q'.repeat(150)}`, rate: '15,500 ± 600' }]),
  );
  assert.ok(
    text.split('\n').every(({ length }) => length <= 100),
    text,
  );
  assert.equal(text.match(/q/g)?.length, 230);
  assert.match(text, /15,500 ± 600/);
});

test('a user’s name stays text in LaTeX and Markdown', () => {
  const named = table([{ name: '[a] & b|c 5%', rate: '2 ± 1' }]);
  assert.ok(
    TABLE_FORMATS.latex
      .table(named)
      .includes(String.raw`{[}a] \& b\textbar{}c 5\% & 2 \ensuremath{\pm} 1 \\`),
  );
  assert.ok(TABLE_FORMATS.markdown.table(named).includes(String.raw`| \[a] & b\|c 5% | 2 ± 1 |`));
});

test('a LaTeX table that is longer than a page is continued', () => {
  const text = TABLE_FORMATS.latex.table(table(Array.from({ length: 60 }, (_, i) => ({ name: `row${i}` }))));
  assert.deepEqual(text.match(/tab:[\w-]+/g), ['tab:rates', 'tab:rates-2']);
  assert.equal(text.match(/^row/gm)?.length, 60);
});

test('footnote marks are raised letters in LaTeX, and other brackets stay', () => {
  const rows = [{ name: 'disk [7] [2] [1]', rate: '2' }];
  const text = TABLE_FORMATS.latex.table({ ...table(rows), notes: ['[1] noisy', '[2] short'] });
  assert.ok(text.includes(String.raw`disk [7]\textsuperscript{a,b} & 2`), text);
  assert.ok(text.includes(String.raw`\textsuperscript{a}\,noisy; \textsuperscript{b}\,short`), text);
});

test('a long name breaks after its hyphen', () => {
  assert.deepEqual(wrapColumns('healthy-control', 13, '  '), ['healthy-', '  control']);
});
