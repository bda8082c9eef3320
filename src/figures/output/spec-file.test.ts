import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { packagePath } from '../../common/paths.js';
import { drawSpecFile } from './spec-file.js';

const SPEC = readFileSync(packagePath('test/figures/specs/outage-anatomy.vl.json'), 'utf8');

test('an edited spec is drawn beside its file, in the style of the figures', async (context) => {
  const folder = temporaryFolder(context);
  const file = join(folder, 'erholung.vl.json');
  writeFileSync(file, SPEC);
  const paths = await drawSpecFile(file);
  assert.deepEqual(
    paths,
    ['svg', 'pdf', 'png'].map((ending) => join(folder, `erholung.${ending}`)),
  );
  assert.match(readFileSync(paths[0]!, 'utf8'), /<svg [^>]*width="320".*Seconds after the fault/s);

  writeFileSync(file, `\ufeff${SPEC.replace(/"title": "[^"]+"/, '"title": "Sekunden nach der Störung"')}`);
  await drawSpecFile(file, join(folder, 'dark'), { theme: 'dark', width: 'full' });
  const dark = readFileSync(join(folder, 'dark/erholung.svg'), 'utf8');
  assert.match(dark, /Sekunden nach der Störung/);
  assert.match(dark, /fill="#14181d"/);
});

test('the error for a file that is no spec names the file', async (context) => {
  const file = join(temporaryFolder(context), 'a.vl.json');
  writeFileSync(file, '{ "mark": ');
  await assertUserError(drawSpecFile(file), /a\.vl\.json: not JSON/);
  writeFileSync(file, '{ "marks": "bar" }');
  await assertUserError(drawSpecFile(file), /a\.vl\.json cannot be drawn: Invalid specification/);
});

test('the user’s own spec has the colours of the figures, and random numbers are the same each time', async (context) => {
  const folder = temporaryFolder(context);
  const file = join(folder, 'mine.vl.json');
  const values = Array.from({ length: 12 }, (_, i) => ({ ms: (i * 41) % 86, group: 'abc'[i % 3] }));
  const [x, y] = [
    { field: 'ms', type: 'quantitative' },
    { field: 'group', type: 'nominal' },
  ];
  const draw = async (spec: object) => {
    writeFileSync(file, JSON.stringify({ data: { values }, ...spec }));
    return readFileSync((await drawSpecFile(file))[0]!, 'utf8');
  };
  const dots = await draw({ mark: 'point', encoding: { x, y: x, color: y, column: y } });
  for (const colour of ['#0b5c94', '#b3470f', '#2e7d5b']) assert.ok(dots.includes(colour), colour);
  const interval = { mark: { type: 'errorbar', extent: 'ci' }, encoding: { x, y } };
  assert.equal(await draw(interval), await draw(interval));
  await assertUserError(draw({ mark: 'barr' }), /unknown mark: barr \(did you mean bar\?\)/);
});
