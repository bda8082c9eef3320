import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { afterFile } from '../tools/testing/after-file.js';
import { openClientDataset, queryFigureInAny } from '../tools/testing/open-client.js';
import { openSynthetic } from '../tools/testing/synthetic-dataset.js';
import { figures } from './index.js';
import { checkChoices } from './output/check-choices.js';
import { COLUMN_PX, captionsOf, type FigureOptions } from './parts/figure.js';
import { textPx } from './parts/layout/wrap.js';
import { textsOf } from './parts/text/notes.js';
import { withTextOptions } from './parts/text/text-options.js';
import { MIN_FONT_PX } from './render/theme.js';

const benchmark = await openSynthetic(afterFile, { operations: 60_000 });
const client = await openClientDataset(afterFile);

test('figures have different names and places, and each has a file', () => {
  const names = figures.map((one) => one.name);
  assert.deepEqual([...new Set(names)], names);
  const drawn = figures.filter(({ drawnAs }) => !drawnAs);
  assert.equal(new Set(drawn.map((one) => one.order)).size, drawn.length);
  for (const { name, file = name } of figures)
    assert.ok(existsSync(packagePath('src/figures', `${file}.ts`)), `${file}.ts`);
});

test('a question ends with a question mark, and a title without a full stop', () => {
  for (const { name, question, title } of figures) {
    assert.match(question, /^[A-Z][^?]*\?$/, name);
    assert.match(title, /^[A-Z].*[^.]$/, name);
  }
});

for (const figure of figures) {
  test(`${figure.name}: the same answer gives the same spec, and captions are complete sentences`, async () => {
    const answer = await queryFigureInAny(figure, benchmark, client);
    const before = JSON.stringify(answer);
    const spec = JSON.stringify(figure.spec(answer));
    assert.equal(JSON.stringify(figure.spec(answer)), spec);
    assert.equal(JSON.stringify(answer), before, 'the spec changed the answer');
    assert.doesNotMatch(spec, /"url"/);
    const captions = captionsOf(figure, answer);
    for (const caption of Object.values(captions)) {
      assert.doesNotMatch(caption, /NaN|undefined|null|Infinity|\$\{|\n| {2}|\(\)/);
      assert.match(caption, /\.\)?$/);
      assert.doesNotMatch(caption, /\d (%|m?s|[kM]?B)\b|\d %/, 'a line may break before a unit');
    }
    assert.ok(captions.short.split(/\s+/).length <= 60, captions.short);
  });
}

for (const figure of figures.filter(({ drawnAs }) => !drawnAs))
  test(`${figure.name}: has one line of notes, and leaves its title and notes to the caption on request`, async () => {
    const draw = async (options: FigureOptions) => {
      await checkChoices([figure], async () => client, options);
      const answer = await queryFigureInAny(
        { ...figure, query: (data) => figure.query(data, options) },
        benchmark,
        client,
      );
      const shown = withTextOptions(figure, { ...options, datasetNote: 'mine' });
      return { ...textsOf(shown.spec(answer)), caption: captionsOf(shown, answer).short };
    };
    const [line = '', ...moreLines] = (await draw({})).notes;
    assert.deepEqual(moreLines, []);
    assert.match(line, /Dataset: mine\.$/);
    assert.ok(textPx(line, MIN_FONT_PX) < COLUMN_PX, line);

    const bare = await draw({ withoutTitle: true, withoutNotes: true });
    assert.deepEqual([bare.heading, bare.notes], [[], []]);
    assert.match(bare.caption, /Dataset: mine/);
  });

// `published` compares dqlite with the dqlite of 2022. The query of `at-a-glance` gives each row its system's name, as its own tests show
const NAMED_OTHERWISE = ['published', 'at-a-glance'];
for (const figure of figures.filter(({ name, drawnAs }) => !drawnAs && !NAMED_OTHERWISE.includes(name))) {
  test(`${figure.name}: picture and caption name the database, unless it is dqlite`, async () => {
    const answer = JSON.stringify(await queryFigureInAny(figure, benchmark, client));
    const of = (database: string) =>
      JSON.parse(answer, (name, value) => (name === 'database' ? database : value));
    for (const [database, named] of [
      ['etcd', /etcd/],
      ['postgres-sync', /PostgreSQL\W+synchronous/],
    ] as const) {
      assert.match(JSON.stringify(figure.spec(of(database))), named);
      assert.match(captionsOf(figure, of(database)).short, named);
    }
    assert.doesNotMatch(JSON.stringify(figure.spec(of('dqlite'))), /Database:/);
  });
}

test('the captions of a run without a fault do not mention its shade', async () => {
  const [baseline] = await benchmark.query<{ run_id: string }>(
    `SELECT run_id FROM runs WHERE fault = 'none' ORDER BY run_id`,
  );
  for (const name of ['every-request', 'evidence']) {
    const figure = figures.find((one) => one.name === name)!;
    const answer = await figure.query(benchmark, { run: baseline!.run_id });
    const { short, long } = captionsOf(figure, answer);
    assert.doesNotMatch(`${short} ${long}`, /shaded/, name);
  }
});
