import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { Locator } from 'playwright-core';
import { onTestFinished, test, vi } from 'vitest';
import { openInJupyterLab, PATIENCE } from '../../../test/helpers/jupyter/jupyter-lab.js';
import { writeTestNotebook } from '../../../test/helpers/jupyter/write-notebook.js';
import { readNotebook, writeNotebook } from '../runner/ipynb.js';
import { KERNEL } from './kernel-spec.js';

const CELL = `import { openDataset, plot, show } from 'dqlite-reliability';
const rows = [0, 20, 40, 60, 80].map((second) => ({ second, reads: second === 40 ? 1234.5678 : 3000 }));
const drawing = plot(rows, { mark: 'line', x: 'second', y: { field: 'reads', title: 'Reads/s' } });
await drawing.save('reads.pdf');
const { svg, spec, pdf: toPdf } = await drawing; // compiles without a check
await show(drawing);
const data = await openDataset('data/shipped/2022');
await show(data.figure('leader-throughput'));`;

test('in JupyterLab, a plot has tooltips and zooms, and a cell saves a PDF', {
  timeout: 1_200_000,
}, async () => {
  const { path, page } = await openNotebook([CELL]);
  await page.locator('.jp-CodeCell .cm-content').click();
  await page.keyboard.press('Shift+Enter');
  await page.getByText('[1]:').first().waitFor();
  assert.deepEqual(await page.locator('[data-mime-type$=stderr]').allInnerTexts(), []);

  const pdf = readFileSync(join(dirname(path), 'reads.pdf'), 'latin1');
  assert.match(pdf, /^%PDF.*\/FontName \/\w+\+Inter.*\/FontFile2/s);

  const drawings = page.locator('.jp-OutputArea svg.marks');
  const bar = drawings.nth(1).locator('.role-mark.mark-rect path').first();
  assert.match(await tooltipAt(bar), /1 CPU hog.*\s+Throughput \(reads\/s\):?\s+10,694 \(95/);
  const point = drawings.first().locator('.role-mark.mark-symbol').last().locator('path').nth(2);
  assert.match(await tooltipAt(point), /Time \(s\):?\s+40\s+Reads\/s:?\s+1,235/);

  const labels = drawings.first().locator('.role-axis-label').first().locator('text');
  const secondsShown = async () => {
    const seconds = (await labels.allTextContents()).map(Number);
    return Math.max(...seconds) - Math.min(...seconds);
  };
  assert.equal(await secondsShown(), 80);
  await page.mouse.wheel(0, -1000);
  await vi.waitUntil(async () => (await secondsShown()) < 40, PATIENCE);
  await point.dblclick({ force: true });
  await vi.waitUntil(async () => (await secondsShown()) === 80, PATIENCE);

  await page.keyboard.press('ControlOrMeta+s');
  await vi.waitUntil(() => readFileSync(path, 'utf8').match(/"image\/png": "iVBOR/g)?.length === 2, PATIENCE);
});

test('in JupyterLab, Interrupt stops a loop after an await, and Shift+Tab helps inside a call', {
  timeout: 1_200_000,
}, async () => {
  const endless = `import { plot } from 'dqlite-reliability';
console.log('now', 'looping'); await new Promise((done) => setTimeout(done, 200)); let rounds = 0; while (true) rounds++;`;
  const { page } = await openNotebook([endless, 'console.log("kept", rounds > 0)', 'plot([], ']);
  const cells = page.locator('.jp-CodeCell .cm-content');
  await cells.first().click();
  await page.keyboard.press('Shift+Enter');
  await page.getByText('now looping').waitFor();
  await page.waitForTimeout(1000);
  await page.getByTitle('Interrupt the kernel').first().click();
  await page.locator('.jp-OutputArea', { hasText: 'Interrupted' }).waitFor();
  await cells.nth(1).click();
  await page.keyboard.press('Shift+Enter');
  await page.getByText('kept true').waitFor();
  await cells.nth(2).click();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Tab');
  assert.match(await page.locator('.jp-Tooltip').innerText(), /plot.*table.*options/s);
});

async function openNotebook(cells: string[]) {
  const scratch = mkdtempSync(join(tmpdir(), 'lab-'));
  onTestFinished(() => rmSync(scratch, { recursive: true, maxRetries: 5 }));
  const path = await writeTestNotebook(scratch, cells);
  const kernelspec = { name: KERNEL, display_name: KERNEL };
  await writeNotebook(path, { ...readNotebook(path), metadata: { kernelspec } });
  return { path, page: await openInJupyterLab(dirname(path), basename(path)) };
}

/** Points again until a tooltip appears, because the page may still move. */
function tooltipAt(mark: Locator): Promise<string> {
  const tooltip = mark.page().locator('#vg-tooltip-element.visible');
  return vi.waitFor(async () => {
    await mark.page().mouse.move(0, 0);
    await tooltip.waitFor({ state: 'detached' });
    await mark.hover({ force: true });
    return tooltip.innerText({ timeout: 10_000 });
  }, PATIENCE);
}
