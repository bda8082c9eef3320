import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { type PageInBrowser, pageInBrowser } from '../../../test/helpers/browser/page-in-browser.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { writeSyntheticDataset } from '../../../test/helpers/data/synthetic-dataset.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { withDataset } from '../../open/dataset.js';
import { renderReport } from './report.js';

const EVIL = `<script>document.title = 'owned'</script>`;
const DESK = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 800 };

const made = await syntheticReport(EVIL);
const { page, troubles } = await made.open({ viewport: DESK });
const steady = await reportOfSlowdowns();

test('every figure is drawn when it comes into sight, without an error, and no request leaves the page', async () => {
  assert.equal(await page.locator('#more .drawing svg').count(), 0);
  for (const drawing of await page.locator('.drawing').all()) {
    await drawing.scrollIntoViewIfNeeded();
    await drawing.locator('svg text').first().waitFor({ state: 'attached' });
  }
  const marks = await page.$$eval('.drawing', (all) =>
    all.map((one) => one.querySelectorAll('svg path, svg text').length),
  );
  assert.ok(marks.length > 10 && marks.every((n) => n > 5), marks.join());
  assert.deepEqual(troubles, []);
});

test('the page of a study of speed has its main table and the five plots above its single runs', async () => {
  const ids = await page.$$eval('main section:not(#top *)', (all) => all.map(({ id }) => id));
  assert.deepEqual(ids.slice(0, 3), ['faults', 'figures', 'viewer']);
  assert.equal(await page.locator('.timeline svg').count(), 3);
  const titles = await page.locator('article h3').allTextContents();
  assert.deepEqual(titles.slice(0, 5), [
    'Throughput and latency without a fault',
    'Throughput with a fault on the leader',
    'Latency with a fault on the leader',
    'Throughput with a fault on a follower',
    'Latency with a fault on a follower',
  ]);
});

test('without JavaScript, a desktop and a phone start with the result and the overview, and have the main table', async () => {
  const { page } = await steady.open({ viewport: DESK });
  const pictures = new Set<string>();
  for (const viewport of [DESK, PHONE]) {
    const plain = await page.context().browser()?.newPage({ javaScriptEnabled: false, viewport });
    assert.ok(plain);
    await plain.goto(page.url());
    const overview = plain.getByAltText(/^Throughput and latency, without a fault and with one/);
    const box = await overview.boundingBox();
    const result = await plain.locator('#main-result').boundingBox();
    assert.ok(result && result.y < 200, JSON.stringify(result));
    assert.ok(
      box && box.y < result.y + result.height + 60 && box.height > 100 && box.width <= viewport.width,
      JSON.stringify(box),
    );
    pictures.add(await overview.evaluate((image: HTMLImageElement) => image.currentSrc));
    assert.deepEqual(
      await plain.locator('#faults td:visible').allTextContents(),
      await page.locator('#faults td').allTextContents(),
    );
    await plain.close();
  }
  assert.equal(pictures.size, 2, 'a phone has its own layout');
});

test('the contents are on top, and list the sections in their order, with or without JavaScript', async () => {
  const targetsOn = (shown: Page) =>
    shown.$$eval('#contents a', (links) => links.map((link) => link.getAttribute('href')?.slice(1)));
  const ids = await page.$$eval('main section', (all) => all.map(({ id }) => id));
  assert.deepEqual(await targetsOn(page), ids);

  const plain = await page.context().browser()?.newPage({ javaScriptEnabled: false });
  assert.ok(plain);
  await plain.goto(page.url());
  assert.deepEqual(await targetsOn(plain), ['faults', 'recovery', 'setting']);
  assert.equal((await plain.locator('#contents').boundingBox())?.y, 0);
  await plain.close();
});

test('the main figure is shown once, and can be saved', async () => {
  const { page } = await steady.open({ viewport: DESK, offline: false });
  const title = await page.locator('#main-figure img').getAttribute('alt');
  assert.ok(title && !(await page.locator('article h3').allTextContents()).includes(title));
  await page.locator('#main-figure').getByText('Data', { exact: true }).press('Enter');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.locator('#main-figure').getByRole('button', { name: 'SVG' }).press('Enter'),
  ]);
  assert.match(await readFile(await download.path(), 'utf8'), /^<svg.*Read throughput/s);
  await page.close();
});

test('a long caption opens by keyboard, and is printed even if it is folded', async () => {
  const fold = page.locator('#figures .long-caption').first();
  const isShown = () => fold.locator('p').evaluate((text) => text.checkVisibility());
  assert.equal(await isShown(), false);
  await page.emulateMedia({ media: 'print' });
  assert.equal(await isShown(), true);
  await page.emulateMedia({ media: null });
  await fold.locator('summary').press('Enter');
  assert.equal(await isShown(), true);
});

test('the comparison with 2022 comes last', async () => {
  const ids = await page.$$eval('main section', (all) => all.map(({ id }) => id));
  assert.deepEqual(ids.slice(-2), ['published', 'claims']);
});

test('a plot has one heading', async () => {
  const plot = page.locator('#figures article').nth(1);
  assert.equal(await plot.locator('> h3, > p').count(), 1);
  assert.doesNotMatch((await plot.locator('.drawing').textContent()) ?? '', /on the leader/i);
});

test('text from the data stays text', async () => {
  assert.ok((await page.locator('#runs').textContent())!.includes(EVIL));
  assert.equal(await page.title(), 'A made-up dataset');
});

test('hovering over a mark shows its values', async () => {
  await page
    .locator('#figures article:nth-child(2) .mark-rect.role-mark path')
    .last()
    .hover({ force: true, position: { x: 1, y: 1 } });
  await page.locator('#vg-tooltip-element.visible').waitFor();
  const text = await page.locator('#vg-tooltip-element').innerText();
  for (const field of [/label\s+\w/, /value\s+\d/]) assert.match(text, field);
  assert.doesNotMatch(text, /colour|row2/);
});

test('the table of all runs opens a run', async () => {
  await page.locator('#runs').getByRole('link', { name: 'pause-leader-trixie-w9-t2' }).click();
  await page.locator('.run summary', { hasText: 'pause-leader-trixie-w9-t2' }).waitFor();
  assert.match((await page.locator('.run h3').textContent())!, /^Freeze, leader/);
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
  const { page } = await made.open({ viewport: DESK, offline: false });
  const recovery = page.locator('article', {
    has: page.getByText('Failover time and outage when the leader is lost'),
  });
  // a click can miss, because the figures around are drawn as they come into sight, and move the page
  await recovery.getByText('Data', { exact: true }).press('Enter');
  const content = async (name: string) => {
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      recovery.getByRole('button', { name }).press('Enter'),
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
  const phone = await made.open({ viewport: PHONE });
  assert.equal(await phone.page.evaluate(() => document.documentElement.scrollWidth), PHONE.width);
  const names = await page.$$eval('.drawing', (all) => all.map((one) => one.getAttribute('aria-label')));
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
  const { page } = await made.open({ viewport: DESK });
  const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
  assert.equal(await page.locator('.drawing:not(:has(svg text))').count(), 0, 'printing draws all figures');
  const pages = pdf.match(/\/Type \/Page\b/g)!.length;
  assert.ok(pages > 2 && pages <= 12, `${pages} pages`);
  assert.ok((await readFile(made.file)).length < 5e6);
});

/** Its first finding is a slowdown, so its main figure is the overview. */
async function reportOfSlowdowns(): Promise<PageInBrowser> {
  const folder = temporaryFolder(afterFile);
  const [file, out] = [join(folder, 'runs.csv'), join(folder, 'data')];
  const rows = ['none,none,read,800,2', 'cpu-limit,leader,read,200,9', 'cpu-limit,follower,read,600,3'];
  await writeFile(file, ['fault,target_role,kind,throughput_per_s,p99_ms', ...rows].join('\n'));
  await runCli(['ingest', file, '--out', out]);
  return pageInBrowser(afterFile, await withDataset(out, renderReport));
}

/** @param scenario a name to use in place of `memory-follower` */
async function syntheticReport(scenario: string): Promise<PageInBrowser> {
  const folder = temporaryFolder(afterFile);
  await writeSyntheticDataset(folder, { operations: 60_000 });
  const runs = join(folder, 'runs.csv');
  await writeFile(runs, (await readFile(runs, 'utf8')).replaceAll(',memory-follower,', `,"${scenario}",`));
  return pageInBrowser(afterFile, await withDataset(folder, renderReport));
}
