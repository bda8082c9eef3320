import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DataFrame } from 'danfojs-node';
import { onTestFinished, test } from 'vitest';
import { danfojs } from './danfo.js';

const { readCSV, readJSON, streamJSON } = danfojs();

function fileWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'frames-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'results'), text);
  return join(folder, 'results');
}
const valuesIn = async (text: string) => ((await readJSON(fileWith(text))) as DataFrame).values;

test('rows, columns and JSON Lines are read', async () => {
  for (const text of ['[{"n":1},{"n":2}]', '{"n":[1,2]}', '\uFEFF{"n":1}\r\n{"n":2}\r\n'])
    assert.deepEqual(await valuesIn(text), [[1], [2]]);
  assert.deepEqual(await valuesIn('{"n":1}\n'), [[1]]);
});

test('a Unix time in ns keeps its digits', async () => {
  assert.deepEqual(
    await valuesIn('[{"at":1800000000000000001,"note":"at 1800000000000000001","x":0.12345678901234568}]'),
    [['1800000000000000001', 'at 1800000000000000001', 0.12345678901234568]],
  );
});

test('a file that is cut off, empty or absent is refused', async () => {
  await assert.rejects(valuesIn('{"n":1}\n{"n":'), /line 2: expected JSON/);
  for (const text of ['[{"n":1},', '']) {
    await assert.rejects(valuesIn(text), /expected JSON/);
    await assert.rejects(
      streamJSON(fileWith(text), () => {}),
      /expected JSON/,
    );
  }
  await assert.rejects(readJSON(`${fileWith('')}.absent`), /results\.absent/);
});

test('readCSV refuses the options of pandas, and rows that would lose values', async () => {
  await assert.rejects(
    readCSV(fileWith('a;b\n1;2\n'), { sep: ';' } as never),
    /unknown option of readCSV: sep/,
  );
  await assert.rejects(readCSV(fileWith('a,b\n1,2,3\n')), /Too many fields/);
});
