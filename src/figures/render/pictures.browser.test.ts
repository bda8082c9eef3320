import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, test } from 'vitest';
import { chromiumPath } from '../../../test/helpers/browser/chromium.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { packagePath } from '../../common/paths.js';

let browser: Browser;
beforeAll(async () => {
  browser = await chromium.launch({ executablePath: chromiumPath(), args: ['--no-sandbox'] });
});
afterAll(() => browser?.close());

test('no text is cut in a browser without the font of the figure', async (context) => {
  const folder = temporaryFolder(context);
  const args = ['figures', '--data', packagePath('data/shipped/example'), '--out', folder];
  assert.equal((await runCli(args)).exitCode, 0);
  const files = readdirSync(folder).filter((file) => file.endsWith('.svg'));
  assert.ok(files.length > 0);
  const page = await browser.newPage();
  for (const file of files) {
    assert.deepEqual(await cutTexts(page, readFileSync(join(folder, file), 'utf8')), [], file);
  }
});

/** Returns the texts that reach beyond the edge of an SVG if the browser has only a wide font. */
async function cutTexts(page: Page, svg: string): Promise<string[]> {
  const wide = svg.replaceAll(/font-family="[^"]*"/g, 'font-family="monospace"');
  await page.setContent(`<body style="margin: 100px">${wide}`);
  return page.evaluate(() => {
    const edge = document.querySelector('svg')!.getBoundingClientRect();
    // Vega makes labels without room invisible
    const texts = [...document.querySelectorAll('svg text:not([opacity="0"])')];
    const isCut = ({ left, right }: DOMRect) => left < edge.left - 1 || right > edge.right + 1;
    return texts.filter((text) => isCut(text.getBoundingClientRect())).map((text) => text.textContent ?? '');
  });
}
