import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { fixTextWidths } from '../../figures/render/text-widths.js';
import { openDataset, plot } from '../../index.js';

// The pictures of docs/notebooks.md are what its cells draw. To write them anew: npx vitest run notebook-plots -u

const PAGE = readFileSync(packagePath('docs/notebooks.md'), 'utf8');
const CELLS = [...PAGE.matchAll(/```ts\n([\s\S]*?)```\n\n!\[.*\]\((.*)\)/g)];
const AsyncFunction = (async () => {}).constructor;

const opened: { close(): unknown }[] = [];
afterAll(() => Promise.all(opened.map((data) => data.close())));

test('each cell of the guide draws the picture below it', async () => {
  assert.equal(CELLS.length, PAGE.split('```ts').length - 1);
  const drawings: ReturnType<typeof plot>[] = [];
  const program = CELLS.map(([, cell]) => cell!.replace(/^import .*/, '')).join(';\n');
  await AsyncFunction(
    'openDataset',
    'plot',
    program,
  )(
    async (path: string) => {
      opened.push(await openDataset(packagePath(path)));
      return opened.at(-1);
    },
    (...args: Parameters<typeof plot>) => drawings.push(plot(...args)),
  );
  for (const [i, [, , picture]] of CELLS.entries()) {
    const drawing = await drawings[i]!;
    assert.ok('svg' in drawing);
    await expect(await fixTextWidths(drawing.svg)).toMatchFileSnapshot(packagePath('docs', picture!));
  }
});
