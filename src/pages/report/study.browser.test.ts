import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterEach, test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { pageInBrowser } from '../../../test/helpers/browser/page-in-browser.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { renderReport } from './report.js';

const STUDY = packagePath('data/shipped/study');
const RUN = 'cpu-limit-follower-0.1-w09-t1';

const report = await withDataset(STUDY, (data) => renderReport(data, assert.fail));
const made = await pageInBrowser(afterFile, report);
afterEach(() => made.closePages());

test('a run without requests shows its totals and its slices', async () => {
  const { page, troubles } = await made.open({}, `#run=${RUN}`);
  const lines = readFileSync(`${STUDY}/slices.csv`, 'utf8').split('\n');
  const succeeded = lines.filter((line) => line.startsWith(`${RUN},`)).map((line) => line.split(',')[5]);
  const [totals, slices] = await page.locator('.run table').all();
  assert.match(await totals!.innerText(), /requests\/s.*read\s+[\d,]+/s);
  const shown = await slices!.locator('td:nth-child(4)').allInnerTexts();
  assert.deepEqual(
    shown.map((text) => text.replace(',', '')),
    succeeded,
  );
  // 2,023 requests in 0.095871 s
  assert.equal(await slices!.locator('td:nth-child(6)').first().innerText(), '21,101.3');
  assert.deepEqual(troubles, []);
});

test('no two entries of the menu have the same name', async () => {
  const { page } = await made.open();
  const names = await page.locator('#open option').allTextContents();
  assert.deepEqual(names, [...new Set(names)]);
});

test.for(['runs', 'more', 'viewer'])(
  'the address of the section %s lands on it, also after a reload',
  async (id) => {
    const { page } = await made.open({}, `#${id}`);
    const distance = async () => Math.abs((await page.locator(`#${id}`).boundingBox())!.y);
    assert.ok((await distance()) < 60);
    await page.reload();
    await page.waitForSelector('html[data-drawn]', { state: 'attached' });
    await page.waitForFunction(() =>
      [...document.querySelectorAll('.drawing:empty')].every((drawing) => {
        const { top, bottom } = drawing.getBoundingClientRect();
        return top > innerHeight || bottom < 0;
      }),
    );
    assert.ok((await distance()) < 60);
  },
);

test('the page has the licence of Vega, which it embeds', () => {
  const [copyright] = readFileSync(packagePath('node_modules/vega/LICENSE'), 'utf8').split('\n');
  assert.match(copyright!, /^Copyright/);
  assert.ok(report.includes(copyright!));
});
