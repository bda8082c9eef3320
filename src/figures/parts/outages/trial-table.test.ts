import assert from 'node:assert/strict';
import { test } from 'vitest';
import { layoutAt, textProblems } from '../../../../test/helpers/figures/text-boxes.js';
import { createRandom, shuffled } from '../../../common/random.js';
import { PAGE_HEIGHT_PX, pagesOfSpec } from '../../render/fixed-layout.js';
import { contentWidth, stackSpec } from '../layout/layout.js';
import { barSeries, remarkCell, type TrialCell } from './trial-cell.js';
import { type TrialTable, trialTable } from './trial-table.js';

const WORDS = 'nightly backup with WAL Mirroring überlastet checkpointing_of_every_single_tablespace'.split(
  ' ',
);
const REMARKS = [{ text: '≥ 12,345 lost in 3 of 10', isAlarming: true }, { text: '2 of 7 runs failed' }];
const BAR = barSeries('Mean', '$measured');
const NO_CAPTION = { subject: '', method: { full: '', brief: '' }, findings: [], notes: [], choices: {} };

const specOf = (table: TrialTable, widthPx: number) =>
  stackSpec(trialTable(table, contentWidth(widthPx)), '', NO_CAPTION, widthPx);

function cellOf(value: number): TrialCell {
  const text = Number(value.toPrecision(2)).toLocaleString('en-US');
  return { text, segments: [{ length: value, series: BAR }], trials: [value], lowerBounds: [], remarks: [] };
}

function randomTable(seed: number): TrialTable {
  const random = createRandom(seed);
  const upTo = (most: number) => 1 + Math.floor(most * random());
  const name = () => shuffled(WORDS, random).slice(0, upTo(3)).join(' ');
  const headings = Array.from({ length: upTo(8) }, name);
  const maxValue = 10 ** (6 * random() - 1);
  const randomCell = (): TrialCell => ({
    ...cellOf(maxValue * random() ** 3),
    lowerBounds: random() < 0.2 ? [maxValue * random()] : [],
    remarks: REMARKS.filter(() => random() < 0.2),
  });
  const rows = Array.from({ length: upTo(16) }, () => ({
    label: name(),
    details: random() < 0.5 ? [name()] : [],
    group: String(upTo(2)),
    cells: headings.map(() => (random() < 0.15 ? remarkCell('not measured') : randomCell())),
  }));
  return { headings, rows, axisTitle: name() };
}

test.for([...Array(Number(process.env['CASES'] ?? 9)).keys()])(
  'table %i is drawn whole and legibly',
  async (seed) => {
    const table = randomTable(seed);
    const widthPx = [320, 672, 600][seed % 3]!;
    let points = 0;
    for (const page of pagesOfSpec(specOf(table, widthPx))) {
      const layout = await layoutAt(page, widthPx);
      assert.deepEqual(textProblems(layout), []);
      assert.ok(
        layout.width <= widthPx && layout.height <= PAGE_HEIGHT_PX,
        `${layout.width} × ${layout.height}`,
      );
      points += layout.points!.length;
    }
    const cells = table.rows.flatMap((row) => row.cells);
    assert.equal(points, cells.flatMap(({ trials, lowerBounds }) => [...trials, ...lowerBounds]).length);
  },
);

test('a trial lies at its value, and all columns have the scale of the first axis', async () => {
  const rows = [{ label: 'etcd', details: [], group: '', cells: [cellOf(13), cellOf(47)] }];
  const { texts, points } = await layoutAt(
    specOf({ headings: ['Crash', 'Freeze'], rows, axisTitle: 's' }, 672),
    672,
  );
  const middleOf = ({ left, right }: { left: number; right: number }) => (left + right) / 2;
  const ticksAt = (label: string) => texts.filter(({ text }) => text === label).map(middleOf);
  const pxPerS = (ticksAt('10')[0]! - ticksAt('0')[0]!) / 10;
  const values = points!.map((point, i) => (middleOf(point) - ticksAt('0')[i]!) / pxPerS);
  assert.deepEqual(values.map(Math.round), [13, 47]);
});

test('a block omits a row that was not measured, but not one whose runs failed', () => {
  const cells = { etcd: cellOf(1), cowsql: remarkCell('not measured'), dqlite: remarkCell('3 runs failed') };
  const rows = Object.entries(cells).map(([label, cell]) => ({
    label,
    details: [],
    group: '',
    cells: [cell],
  }));
  const spec = JSON.stringify(specOf({ headings: ['Crash'], rows, axisTitle: 's' }, 320));
  assert.deepEqual(spec.match(/etcd|cowsql|dqlite/g), ['etcd', 'dqlite']);
});
