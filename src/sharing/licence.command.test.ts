import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../test/helpers/facts.js';
import { runCli } from '../../test/helpers/run-cli.js';

const CC_BY = /CC[- ]BY[- ]4|creativecommons.org\/licenses\/by/;
const DOCUMENTS = [
  'CITATION.cff',
  'LICENSE',
  'README.md',
  'croissant.json',
  'datapackage.json',
  'index.html',
  'ro-crate-metadata.json',
];
const AS_OF_0_4 = {
  contributors: [],
  licenses: [
    {
      name: 'CC-BY-4.0',
      path: 'https://creativecommons.org/licenses/by/4.0/',
      title: 'Creative Commons Attribution 4.0',
    },
  ],
};

/** A folder with the logs a.csv and b.csv. */
function workplace(t: TestContext) {
  const cwd = temporaryFolder(t);
  writeFileSync(join(cwd, 'a.csv'), 'sent_s,latency_ms\n0,4\n1,4\n2,4\n');
  writeFileSync(join(cwd, 'b.csv'), 'sent_s,latency_ms\n0,5\n1,5\n2,5\n');
  const run = async (line: string, ...more: string[]) => {
    const { exitCode, all } = await runCli([...line.split(' '), ...more], { cwd });
    assert.equal(exitCode, 0, all);
    return all;
  };
  const read = (...path: string[]) => readFileSync(join(cwd, ...path), 'utf8');
  const descriptor = (dir: string) => JSON.parse(read(dir, 'datapackage.json'));
  const edit = (dir: string, changes: object) =>
    writeFileSync(join(cwd, dir, 'datapackage.json'), JSON.stringify({ ...descriptor(dir), ...changes }));
  const filesWith = (dir: string, pattern: RegExp) =>
    readdirSync(join(cwd, dir))
      .filter((name) => name !== 'results' && pattern.test(read(dir, name)))
      .sort();
  return { cwd, run, read, descriptor, edit, filesWith };
}

test('new data has no licence, and no empty list of authors', async (t) => {
  const { run, read, descriptor, filesWith } = workplace(t);
  await run('ingest a.csv --out a');
  assert.deepEqual([descriptor('a').licenses, descriptor('a').contributors], [undefined, undefined]);
  assertTells(await run('dataset pack a sent.tar'), 'licence: none', '--license');
  await run('dataset unpack sent.tar');
  assert.deepEqual(filesWith('sent', CC_BY), []);
  assertTells(read('sent/LICENSE'), 'No licence');
  assertTells(await run('dataset info sent'), 'licence: none');
});

test('every document has the licence that was named last', async (t) => {
  const { run, filesWith } = workplace(t);
  await run('ingest a.csv --out a');
  const said = await run('dataset pack a sent.tar --license cc-by-4.0');
  assertTells(said, 'licence: CC-BY-4.0');
  assert.doesNotMatch(said, /warning/);
  await run('dataset unpack sent.tar');
  assert.deepEqual(filesWith('sent', CC_BY), DOCUMENTS);

  await run('dataset describe sent --license https://example.org/terms');
  assert.deepEqual(filesWith('sent', CC_BY), []);
  assert.deepEqual(filesWith('sent', /example\.org\/terms/), DOCUMENTS);
});

test('the licence that 0.4.0 gave unasked stays, with a warning, until it is removed', async (t) => {
  const { cwd, run, edit, descriptor, filesWith } = workplace(t);
  await run('ingest a.csv --out a');
  edit('a', AS_OF_0_4);
  writeFileSync(join(cwd, 'a/README.md'), 'They were computed from all requests. Data: CC-BY-4.0.\n');
  assertTells(await run('dataset pack a sent.tar'), 'licence: CC-BY-4.0', 'warning', '--license none');
  await run('dataset unpack sent.tar');
  assert.equal(descriptor('sent').contributors, undefined);
  await run('dataset describe a --license none');
  assert.deepEqual(filesWith('a', CC_BY), []);
});

test('a licence stays with its dataset, also if runs are added, until another is given', async (t) => {
  const { run, descriptor, filesWith } = workplace(t);
  await run('ingest a.csv --out a --license CC0-1.0');
  await run('dataset page a');
  await run('ingest a.csv --out a');
  await run('dataset upgrade a');
  await run('dataset subset a --out part');
  assert.equal(descriptor('part').licenses[0].name, 'CC0-1.0');
  assert.deepEqual(filesWith('a', /CC0/), ['README.md', 'datapackage.json']);

  assertTells(await run('ingest a.csv b.csv --out a'), '1.0.0 to 1.1.0', 'licence');
  assert.equal(descriptor('a').licenses[0].name, 'CC0-1.0');
  await run('ingest a.csv b.csv --out a --license none');
  assert.deepEqual(filesWith('a', /CC0/), []);
});

test('a merge has a licence only if all its parts have it', async (t) => {
  const { run, read, descriptor } = workplace(t);
  await run('ingest a.csv --out a --license CC-BY-4.0 --title Theirs');
  await run('ingest b.csv --out b');
  assertTells(await run('dataset merge a b --out mixed'), 'CC-BY-4.0', 'none', '--license');
  await run('dataset pack mixed sent.tar');
  await run('dataset unpack sent.tar');
  assertTells(read('sent/LICENSE'), 'No licence', 'Theirs', 'CC-BY-4.0');

  await run('dataset describe b --license CC-BY-4.0');
  await run('dataset merge a b --out same');
  assert.deepEqual(
    [descriptor('same').licenses[0].name, descriptor('same').licensedParts],
    ['CC-BY-4.0', undefined],
  );
});
