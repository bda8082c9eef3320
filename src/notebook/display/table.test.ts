import assert from 'node:assert/strict';
import { test } from 'vitest';
import { PERFORMANCE_SUMMARY } from '../../results/performance/summary-table.js';
import { PERFORMANCE } from '../../results/performance/table.js';
import { tableBundle } from './table.js';

const htmlOf = (rows: object[]) => String(tableBundle(rows)['text/html']);
const cellsOf = (html: string, tag: string) =>
  [...html.matchAll(new RegExp(`<${tag} [^>]*>([^<]*)`, 'g'))].map(([, text]) => text);

test('a row of performance shows its measurements within one line, and names the other columns', () => {
  const row = Object.fromEntries(
    PERFORMANCE.columns.map(({ name, type }) => [name, type === 'VARCHAR' ? 'a text of some length' : 1.5]),
  );
  const html = htmlOf([row]);
  const shown = cellsOf(html, 'th');
  for (const name of ['label', 'kind', 'throughput_per_s', 'mean_ms', 'p99_ms'])
    assert.ok(shown.includes(name), name);
  assert.ok(cellsOf(html, 'td').join('  ').length <= 135);
  const [, hidden = ''] = /Columns not shown: (.*)\.</.exec(html) ?? [];
  assert.deepEqual([...shown, ...hidden.split(', ')].sort(), Object.keys(row).sort());
});

test('the baseline’s rows of performance_summary show their empty ratios', () => {
  const row = Object.fromEntries(
    PERFORMANCE_SUMMARY.columns.map(({ name }) => [name, /ratio/.test(name) ? null : 'some text']),
  );
  const shown = cellsOf(htmlOf([row]), 'th');
  for (const name of ['mean', 'ci_low', 'ci_high', 'ratio', 'ratio_ci_high'])
    assert.ok(shown.includes(name), name);
});

test('up to 20 columns are all shown, and none wraps', () => {
  const row = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`a_long_column_name_${i}`, i]));
  const html = htmlOf([row]);
  assert.deepEqual(cellsOf(html, 'th'), Object.keys(row));
  assert.equal(html.match(/white-space:nowrap/g)?.length, 40);
});

test('a long text is cut, and is whole in its tooltip, or if it has the line to itself', () => {
  const note = `"${'x'.repeat(79)}`;
  const html = htmlOf([{ a: 1, b: 2, note }]);
  assert.equal(cellsOf(html, 'td')[2], `&quot;${'x'.repeat(48)}…`);
  assert.ok(html.includes(`title="&quot;${'x'.repeat(79)}"`));
  assert.deepEqual(cellsOf(htmlOf([{ note }]), 'td'), [`&quot;${'x'.repeat(79)}`]);
});

test('of many columns, those that vary are shown before those that do not', () => {
  const constant = Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`a_constant_column_${i}`, 1]));
  const [before, after] = [Object.entries(constant).slice(0, 20), Object.entries(constant).slice(20)];
  const rows = Array.from({ length: 60 }, (_, row) =>
    Object.fromEntries([...before, ['late', Number(row > 55)], ...after]),
  );
  assert.ok(cellsOf(htmlOf(rows), 'th').includes('late'));
});
