import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { recording } from '../../../test/helpers/run-cli.js';
import { readDataPackage } from '../../dataset/datapackage.js';
import { newProgram } from '../program.js';

const dataset = (...args: string[]) =>
  recording(() => newProgram().parseAsync(['dataset', ...args], { from: 'user' }));
const titleOf = async (folder: string) => (await readDataPackage(folder)).title;

test('the title and the author of a package are in its documents, even beside a README by hand', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  writeFileSync(join(data, 'README.md'), '# My notes\n');
  await dataset('pack', data, join(folder, 'sent.tar'), '--title', 'Three runs', '--by', 'Ada Lovelace');
  await dataset('unpack', join(folder, 'sent.tar'));
  for (const name of ['README.md', 'CITATION.cff', 'croissant.json', 'ro-crate-metadata.json']) {
    const text = readFileSync(join(folder, 'sent', name), 'utf8');
    assert.ok(text.includes('Three runs') && /Ada Lovelace|"Lovelace"\s+given-names: "Ada"/.test(text), name);
  }
});

test('a subset and a merge keep a title of the user, and derive any other anew', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const [calm, rest, both] = ['calm', 'rest', 'both'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ];
  assert.match(await titleOf(data), /^dqlite under faults: /);
  await dataset('subset', data, '--run', 'baseline-1', '--out', calm);
  assert.match(await titleOf(calm), /^dqlite under load: /);

  await dataset('describe', data, '--title', 'Three runs');
  await dataset('subset', data, '--run', 'crash-1', '--out', rest);
  assert.equal(await titleOf(rest), 'Three runs (subset)');
  await dataset('merge', calm, rest, '--out', both);
  assert.match(await titleOf(both), /^dqlite under faults: /);
  await dataset('describe', calm, '--title', 'Three runs (subset)');
  await dataset('merge', calm, rest, '--out', both, '--force');
  assert.equal(await titleOf(both), 'Three runs (subset)');

  await dataset('merge', calm, rest, '--out', both, '--force', '--title', 'Two runs', '--by', 'Grace Hopper');
  const { title, contributors } = await readDataPackage(both);
  assert.deepEqual([title, contributors], ['Two runs', [{ title: 'Grace Hopper' }]]);
});

test('an upgrade replaces the title that 0.2.0 gave to several databases', async (context) => {
  const { data } = await madeUpDataset(context);
  await dataset('describe', data, '--title', 'Operations on a cluster of etcd or dqlite under faults: both');
  await dataset('upgrade', data);
  assert.match(await titleOf(data), /^dqlite under faults: /);
});
