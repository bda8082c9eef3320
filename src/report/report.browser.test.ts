import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, test } from 'vitest';
import { openDataset } from '../results/core/open.js';
import { chromiumPath } from '../tools/testing/chromium.js';
import { writeSyntheticDataset } from '../tools/testing/synthetic-dataset.js';
import { renderReport } from './report.js';

const EVIL = `<script>document.title = 'owned'</script>`;
const DESK = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 800 };

let made: ReportInBrowser;
let page: Page;
let troubles: string[];
beforeAll(async () => {
  made = await reportInBrowser(EVIL);
  ({ page, troubles } = await made.open(DESK));
});
afterAll(() => made?.remove());

test('every figure is drawn without an error, and no request leaves the page', async () => {
  const marks = await page.$$eval('.drawing', (all) =>
    all.map((one) => one.querySelectorAll('svg path, svg text').length),
  );
  assert.ok(marks.length > 10 && marks.every((n) => n > 5), marks.join());
  assert.deepEqual(troubles, []);
});

test('the report begins with a single run, and the five plots of throughput and latency', async () => {
  const titles = await page.locator('main section:not(#systems) h3').allTextContents();
  assert.deepEqual(titles.slice(0, 6), [
    'Every request, by how long it took',
    'Throughput and latency without a fault',
    'Throughput with a fault on the leader',
    'Latency with a fault on the leader',
    'Throughput with a fault on a follower',
    'Latency with a fault on a follower',
  ]);
});

test('text from the data stays text', async () => {
  assert.ok((await page.locator('#runs').textContent())!.includes(EVIL));
  assert.equal(await page.title(), 'dqlite under faults: synthetic');
});

test('hovering over a mark shows its values', async () => {
  await page
    .locator('#figures article:nth-child(2) .mark-rect.role-mark path')
    .first()
    .hover({ force: true });
  await page.locator('#vg-tooltip-element.visible').waitFor();
  const text = await page.locator('#vg-tooltip-element').innerText();
  for (const field of [/label\s+\w/, /value\s+\d/]) assert.match(text, field);
});

test('the reader can choose a run', async () => {
  const run = page.getByRole('combobox', { name: 'Run' });
  await run.selectOption('pause-leader-trixie-w9-t1');
  await page.locator('#over-time figcaption', { hasText: 'Freeze of the leader' }).waitFor();
  await page.locator('#over-time svg').waitFor();
  await page.locator('#over-time article').first().getByText('Data', { exact: true }).click();
  // the table has a row for each request. The page makes it shortly after the click
  const rows = page.locator('#over-time article:first-of-type tbody tr');
  await rows.nth(100).waitFor({ state: 'attached' });
});

test('a table can be searched, and sorted by a click on a heading', async () => {
  const trials = () => page.locator('#runs tbody tr:visible td:first-child').allTextContents();
  await page.locator('#runs').getByLabel('Find words in a row').fill('crash-leader bookworm');
  assert.match((await page.locator('#runs output').textContent())!, /^5 of \d\d+ rows$/);
  const up = await trials();
  const heading = page.locator('#runs th', { hasText: /^run$/ });
  await heading.getByRole('button').click();
  assert.deepEqual(await trials(), up);
  await heading.getByRole('button').click();
  assert.deepEqual(await trials(), up.toReversed());
  assert.equal(await heading.getAttribute('aria-sort'), 'descending');
});

test('each figure can be saved as SVG, and its data as CSV with the run of each row', async () => {
  // an offline browser refuses downloads, even of data that the page itself holds
  const { page } = await made.open(DESK, false);
  const recovery = page.locator('article', {
    has: page.getByText('Failover time and downtime when the leader is lost'),
  });
  await recovery.getByText('Data', { exact: true }).click();
  const content = async (name: string) => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      recovery.getByRole('button', { name }).click(),
    ]);
    return readFile(await download.path(), 'utf8');
  };
  assert.match(await content('SVG'), /^<svg/);
  const [header, ...lines] = (await content('CSV')).trim().split('\n');
  assert.match(header!, /(^|,)run_id(,|$)/);
  assert.equal(lines.filter((line) => line.includes('crash-leader-trixie-w9-t1')).length, 1);
  await page.close();
});

test('the report fits on a phone, and charts have names for screen readers', async () => {
  const phone = await made.open(PHONE);
  assert.equal(await phone.page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
  const names = await phone.page.$$eval('.drawing', (all) =>
    all.map((one) => one.getAttribute('aria-label')),
  );
  assert.ok(names.every(Boolean), names.join());
  assert.deepEqual(phone.troubles, []);
  await phone.page.close();
});

test('charts are dark only on a dark screen', async () => {
  const filter = () => page.$eval('.drawing svg', (svg) => getComputedStyle(svg).filter);
  assert.equal(await filter(), 'none');
  await page.emulateMedia({ colorScheme: 'dark' });
  assert.match(await filter(), /invert/);
  await page.emulateMedia({ colorScheme: 'dark', media: 'print' });
  assert.equal(await filter(), 'none');
  await page.emulateMedia({ colorScheme: 'light', media: null });
});

test('the report has at most twelve printed pages, and is a small file', async () => {
  const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
  const pages = pdf.match(/\/Type \/Page\b/g)!.length;
  assert.ok(pages > 2 && pages <= 12, `${pages} pages`);
  assert.ok((await readFile(made.file)).length < 5e6);
});

/** The report of a synthetic dataset, in a browser. */
interface ReportInBrowser {
  file: string;
  /** Opens the report. `troubles` collects errors of the page, and requests to other addresses. */
  open(
    viewport: { width: number; height: number },
    offline?: boolean,
  ): Promise<{ page: Page; troubles: string[] }>;
  remove(): Promise<void>;
}

/** @param scenario a name to use in place of `memory-follower` */
async function reportInBrowser(scenario: string): Promise<ReportInBrowser> {
  const folder = await mkdtemp(join(tmpdir(), 'report-'));
  await writeSyntheticDataset(folder, { operations: 60_000 });
  const runs = join(folder, 'runs.csv');
  await writeFile(runs, (await readFile(runs, 'utf8')).replaceAll(',memory-follower,', `,"${scenario}",`));
  const data = await openDataset(folder);
  const file = join(folder, 'report.html');
  await writeFile(file, await renderReport(data).finally(() => data.close()));
  const browser = await chromium.launch({ executablePath: chromiumPath(), args: ['--no-sandbox'] });
  return {
    file,
    async open(viewport, offline = true) {
      const context = await browser.newContext({ viewport, offline, acceptDownloads: true });
      const page = await context.newPage();
      const troubles: string[] = [];
      page.on('console', (message) => {
        if (['error', 'warning'].includes(message.type())) troubles.push(message.text());
      });
      page.on('pageerror', (error) => troubles.push(String(error)));
      page.on('request', (request) => {
        if (!/^(file|data|blob):/.test(request.url())) troubles.push(`request: ${request.url()}`);
      });
      await page.goto(pathToFileURL(file).href);
      await page.waitForSelector('html[data-drawn=yes]', { state: 'attached' });
      return { page, troubles };
    },
    async remove() {
      await browser.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
