import assert from 'node:assert/strict';
import { test } from 'vitest';
import databases from '../../src/figures/diagnostics/databases.js';
import {
  cellsOf,
  downtimeMatrix,
  isCell,
  type Matrix,
  type MatrixRow,
} from '../../src/format/matrix/matrix.js';
import { matrixHeading, matrixNotes } from '../../src/format/matrix/text.js';
import { afterFile } from '../helpers/after-file.js';
import { manySystems } from '../helpers/data/made-up-stacks.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

const LOADS = manySystems({
  dqlite: { slowness: 2 },
  postgres: { slowness: 3, losesWrites: true },
  'valkey-detector': { label: 'Valkey with failoverDetector', slowness: 0.2 },
  valkey: { label: 'Valkey with Sentinel', slowness: 4.5 },
  galera: { label: 'MariaDB Galera', hasLeader: false },
});

/** The runs are so long that only the two worst faults of the slowest system outlast them. */
const SYSTEMS = Object.fromEntries(
  Object.entries(LOADS).map(([name, load]) => [name, { ...load, durationS: 25 }]),
);

const FIVE = await downtimeMatrix(await openDatasetOfLoads(afterFile, SYSTEMS));
const textsOf = ({ cells }: MatrixRow) => cells.map((one) => (isCell(one) ? one.words.mean : one.missing));

test('the heading names the leader, unless a fault hits all nodes', async (context) => {
  assert.equal(matrixHeading(FIVE), 'Outage after a fault on the leader');
  const cuts = ['dqlite', 'valkey'].map((name) => {
    const load = SYSTEMS[`killed-${name}-t1`]!;
    return [name, { ...load, run: { ...load.run, scenario: 'power-cut', fault: 'power-cut' } }];
  });
  const matrix = await downtimeMatrix(await openDatasetOfLoads(context, Object.fromEntries(cuts)));
  assert.equal(matrixHeading(matrix), 'Outage after a fault');
});

test('the handover and the five faults stand in a fixed order, though each system has settings of its own', () => {
  const { columns } = FIVE;
  assert.deepEqual(
    columns.map(({ heading }) => heading),
    ['Shutdown after handover', 'Crash', 'Host failure', 'Network cut', 'Freeze', 'Cut off from its peers'],
  );
});

test('a cell is marked if the load fell behind in one of its trials', async (context) => {
  const late = { ...SYSTEMS['killed-galera-t2'], stack: { nodes: ['db-a', 'db-b'], lagMs: 300 } };
  const matrix = await downtimeMatrix(
    await openDatasetOfLoads(context, { ...SYSTEMS, 'killed-galera-t2': late }),
  );
  const marked = cellsOf(matrix).filter(({ words }) => words.mean.endsWith('†'));
  assert.deepEqual(
    marked.map(({ system, heading }) => [system, heading]),
    [['MariaDB Galera', 'Crash']],
  );
  assert.match(matrixNotes(matrix).join('\n'), /^†: .*load fell behind/m);
  assert.doesNotMatch(matrixNotes(FIVE).join(), /†/);
});

test('a row names its client, and a variant follows its default however fast it is', () => {
  const rows = FIVE.rows.filter(({ specialFault }) => !specialFault);
  assert.deepEqual(
    rows.map(({ system }) => system),
    ['MariaDB Galera', 'dqlite', 'Valkey with Sentinel', 'Valkey with failoverDetector', 'PostgreSQL'],
  );
  assert.deepEqual([rows[1]!.client, rows[2]!.client], ['go-dqlite 3.0.4', 'ioredis 6.2.0']);
});

test('a fault of one system is a further row in the column of the crash, and an empty place says why', () => {
  const { rows } = FIVE;
  const [usual, special] = rows.slice(-2) as [MatrixRow, MatrixRow];
  assert.deepEqual([usual.specialFault, special.system], [undefined, 'PostgreSQL']);
  assert.deepEqual(textsOf(special), ['', '3.5 s', '', '', '', '']);
  assert.equal(textsOf(rows[0]!)[0], 'no leader');
});

test('a cell tells how many writes were lost, and in how many trials', () => {
  const cells = FIVE.rows.flatMap(({ cells }) => cells.filter(isCell));
  assert.deepEqual(
    cells.filter(({ words }) => words.lost).map(({ words }) => words),
    [{ mean: '17 s', range: '16–17', remarks: [], lost: '10 lost in 1 of 2' }],
  );
});

/** Makes 13 systems of the five, by repeating rows under other names. */
function dozenOf(matrix: Matrix): Matrix {
  const copies = ['A', 'B'].flatMap((letter) =>
    matrix.rows.slice(0, 4).map((row) => ({ ...row, system: `${letter} ${row.system}`, family: letter })),
  );
  return { ...matrix, rows: [...copies, ...matrix.rows] };
}

test('13 systems keep all six faults: side by side on a page, which is no higher than wide, and in blocks in a column', async () => {
  const matrix = dozenOf(FIVE);
  const [page, column] = [
    await layoutAt(databases.spec(matrix, 672), 672),
    await layoutAt(databases.spec(matrix)),
  ];
  const trials = cellsOf(matrix).flatMap(({ runs }) => runs);
  assert.ok(trials.length > 2 * 10 * 6);
  for (const layout of [page, column]) {
    assert.deepEqual(textProblems(layout), []);
    const headingTop = layout.texts.find(({ text }) => text === 'Crash')!.top;
    assert.equal(layout.points!.filter(({ top }) => top > headingTop).length, trials.length);
  }
  const blocks = [page, column].map(({ texts }) => texts.filter(({ text }) => text === 'Outage (s)').length);
  assert.deepEqual(blocks, [1, 2]);
  assert.ok(page.height <= page.width, `${page.height} px high`);
  for (const text of [
    'go-dqlite 3.0.4',
    'no leader',
    '≥ 23',
    '10 lost in 1 of 2',
    'Crash of PostgreSQL alone',
  ])
    assert.ok(
      page.texts.some((one) => one.text === text),
      text,
    );
});

test('a long heading stays above its own column', async () => {
  const heading = 'Stop and removal of a member';
  const columns = FIVE.columns.map((one, i) => (i === 0 ? { ...one, heading } : one));
  const { texts } = await layoutAt(databases.spec({ ...FIVE, columns }));
  const crash = texts.findIndex(({ text }) => text === 'Crash');
  const lines = texts.slice(
    texts.findIndex(({ text }) => text.startsWith('Stop')),
    crash,
  );
  assert.equal(lines.map(({ text }) => text).join(' '), heading);
  assert.ok(lines.every(({ right }) => right < texts[crash]!.left));
});

test('failed runs stand at their cell, also if no run is left', async (context) => {
  const failed = ['killed-dqlite-t2', 'frozen-postgres-t1', 'frozen-postgres-t2'].map((name) => [
    name,
    { ...SYSTEMS[name], run: { ...SYSTEMS[name]!.run, status: 'failed', failure: 'no_leader' } },
  ]);
  const matrix = await downtimeMatrix(
    await openDatasetOfLoads(context, { ...SYSTEMS, ...Object.fromEntries(failed) }),
  );
  const { texts } = await layoutAt(databases.spec(matrix, 672), 672);
  const picture = texts.map(({ text }) => text).join(' ');
  assert.match(picture, /go-dqlite 3\.0\.4 \S+ 3\.0 1 of 2 runs failed/);
  assert.match(picture, /asynchronous( \S+){4} 2 runs failed/);
  assert.match(
    databases.caption(matrix),
    /No usable run: Freeze of the leader \(PostgreSQL, 2 runs failed\)/,
  );
});

test('five databases get the width of a page unless a width is chosen, and four a column', () => {
  const four = { ...FIVE, rows: FIVE.rows.slice(1) };
  assert.deepEqual([databases.isWide!(FIVE), databases.isWide!(four)], [true, false]);
});

test('the caption tells the worst fault, the crash, who lost writes, and where service did not come back', () => {
  const caption = databases.caption(FIVE);
  for (const facts of [
    /^Outage after a fault on the leader\..* Network cut.* peers\. PostgreSQL: 10 writes lost in 1 run, down for 17 s; Valkey with failoverDetector: down for 2\.5 s.* 2 trials/,
    /Crash.* Valkey with Sentinel: down for 6\.0 s; Valkey with failoverDetector: down for 1\.7 s/,
    /1 of 5 systems lost.* PostgreSQL/,
    /2 of 30 .*before service recovered/,
  ])
    assert.match(caption, facts);
});

test('in a column, a small table has its faults below each other', async () => {
  const rows = FIVE.rows.slice(1, 4).map((row) => ({ ...row, cells: row.cells.slice(1, 4) }));
  const layout = await layoutAt(databases.spec({ ...FIVE, rows, columns: FIVE.columns.slice(1, 4) }));
  assert.deepEqual(textProblems(layout), []);
  assert.match(
    layout.texts.map(({ text }) => text).join(' '),
    /Crash dqlite .* Host failure dqlite .* Network cut dqlite/,
  );
});
