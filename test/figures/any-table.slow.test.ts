import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom, shuffled } from '../../src/common/random.js';
import { fixedLayoutOf } from '../../src/figures/render/fixed-layout.js';
import { openTotals } from '../helpers/figures/five-plots.js';
import { textLayoutOf, textProblems } from '../helpers/figures/text-boxes.js';

// Draws random tables of totals, with long names, missing cells and ratios from 0.001 to 1,000. CASES=200 draws more.

import { figures } from '../../src/figures/index.js';
import { type DrawOptions, drawFigure } from '../../src/figures/output/draw.js';
import { PAGE_HEIGHT_PX } from '../../src/figures/render/fixed-layout.js';
import type { Spec } from '../../src/figures/render/spec.js';
import type { Queryable } from '../../src/results/core/query.js';

const WORDS =
  'nightly backup with gzip compression WAL Mirroring überlastet checkpointing_of_every_single_tablespace'.split(
    ' ',
  );

function randomTable(seed: number): string {
  const random = createRandom(seed);
  const upTo = (most: number) => 1 + Math.floor(most * random());
  const names = (length: number, prefix: string) =>
    Array.from({ length }, (_, i) => `${prefix}${i} ${shuffled(WORDS, random).slice(0, upTo(4)).join(' ')}`);
  const [systems, faults] = [names(6 - (seed % 6), 'S'), names(seed === 0 ? 12 : upTo(12), 'F')];
  const [kinds, trials, decades] = [['read', 'write'].slice(0, upTo(2)), upTo(3), seed % 2 === 0 ? 3 : 0.5];
  const rows = systems.flatMap((system) =>
    kinds.flatMap((kind) => {
      const usualRate = 10 ** (1 + 4 * random());
      const runs = (fault: string, workers: number, ratio: number) =>
        Array.from({ length: trials }, () => {
          const rate = usualRate * ratio * (0.7 + 0.6 * random());
          return [system, kind, fault, workers, rate.toFixed(7), ((1000 * workers) / rate).toFixed(7)].join();
        });
      const targets = faults
        .flatMap((fault) => [`${fault},leader`, `${fault},follower`])
        .filter((_, i) => i < 2 || random() > 0.2);
      return [
        ...[1, 4, 8].flatMap((workers) => runs('none,', workers, Math.sqrt(workers / 8))),
        ...targets.flatMap((fault) => runs(fault, 8, 10 ** (decades * (2 * random() - 1)))),
      ];
    }),
  );
  return `database,kind,fault,role,workers,throughput,mean_ms\n${rows.join('\n')}`;
}

async function draw(data: Queryable, name: string, options: DrawOptions = {}) {
  const figure = figures.find((candidate) => candidate.name === name)!;
  const drawing = await drawFigure(figure, figure.query(data, options), { ...options, skipPictures: true });
  const specs = Object.entries(drawing.files).filter(([file]) => file.endsWith('.vl.json'));
  return { ...drawing, pages: specs.map(([, text]): Spec => JSON.parse(String(text))) };
}

test.for([...Array(Number(process.env['CASES'] ?? 6)).keys()])(
  'table %i is drawn legibly, on pages of the right size',
  async (seed, t) => {
    const data = await openTotals(t, randomTable(seed));
    for (const name of ['leader-throughput', 'follower-latency', 'overview', 'baseline']) {
      const { pages, missing, note } = await draw(data, name, seed % 5 === 4 ? { width: 'column' } : {});
      assert.equal(missing, undefined, name);
      assert.match(note ?? '', pages.length > 1 ? /^too high.*continues in .*--faults/ : /^$/);
      for (const page of pages) {
        const layout = await textLayoutOf(page);
        assert.deepEqual(textProblems(layout), [], name);
        assert.ok(
          layout.height <= PAGE_HEIGHT_PX && layout.width <= fixedLayoutOf(page)!.width,
          `${name}: ${layout.width} × ${layout.height}`,
        );
      }
    }
  },
);

test('400 faults are refused, with the option that narrows them', async (t) => {
  const rows = Array.from({ length: 400 }, (_, i) => `F${i}x,leader,${i + 1}`);
  const data = await openTotals(t, `fault,role,throughput\nnone,,500\n${rows.join('\n')}`);
  assert.match((await draw(data, 'leader-throughput')).missing ?? '', /400 faults.*--faults/);
  assert.equal((await draw(data, 'leader-throughput', { faults: ['F7x'] })).pages.length, 1);
});
