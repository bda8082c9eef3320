import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterEach, test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { pageInBrowser } from '../../../test/helpers/browser/page-in-browser.js';
import type { MadeUpLoad } from '../../../test/helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { renderReport } from './report.js';

const EVIL = '</script><img src=x>';

/** A run of 12 s with a fault after 3 s. If it loses writes, they are the 10 of the second before. */
function load(run: object, downtimeS: number, losesWrites = false): MadeUpLoad {
  return {
    durationS: 12,
    perS: 20,
    outage: { fromS: 3, toS: 3 + downtimeS + 0.98 },
    verify: losesWrites ? { lost: { fromS: 2, toS: 3 } } : {},
    run: { target_role: 'leader', ...run },
  };
}
const [crash, pause] = ['crash', 'pause'].map((fault) => ({ fault, scenario: fault }));
const data = await openDatasetOfLoads(afterFile, {
  'crash-etcd-t1': load({ ...crash, database: 'etcd', trial: 1 }, 1),
  'crash-etcd-t2': load({ ...crash, database: 'etcd', trial: 2 }, 2),
  'crash-postgres-t1': load({ ...crash, database: 'postgres', trial: 1 }, 3),
  'crash-postgres-t2': load({ ...crash, database: 'postgres', trial: 2 }, 4, true),
  'crash-mine-t1': load(
    { ...crash, database: 'mine', database_label: EVIL, client_version: 'my-driver 1.2' },
    3,
  ),
  'pause-etcd-t1': {
    ...load({ ...pause, database: 'etcd' }, 2),
    writeMs: 20,
    unknown: 2,
    dropped: 2,
  },
  'pause-postgres-t1': load({ ...pause, database: 'postgres' }, 20),
});
const made = await pageInBrowser(afterFile, await renderReport(data, assert.fail));
afterEach(() => made.closePages());

/** Waits until the page shows these runs over this span of time. */
async function shows(page: Page, runs: readonly string[], span = 'from 0 to 12 s'): Promise<void> {
  for (const run of runs)
    await page.getByRole('img', { name: `${run}, ${span}` }).waitFor({ timeout: 15_000 });
  assert.equal(await page.locator('.timeline svg').count(), runs.length);
}

/** Where the page draws a time of a run that is not zoomed. */
async function pixelOf(page: Page, seconds: number): Promise<number> {
  const lane = (await page.locator('.timeline .lane').first().boundingBox())!;
  return lane.x + (lane.width * seconds) / 12;
}

test('the page of several databases has their matrix, even without JavaScript', async () => {
  const { page, troubles } = await made.open();
  const plain = await page.context().browser()!.newPage({ javaScriptEnabled: false });
  await plain.goto(page.url());
  const rows = await plain.locator('#systems tbody tr').allInnerTexts();
  const [etcd, mine, postgres] = rows.map((row) => row.replace(/\s+/g, ' ').trim());
  // the two dropped requests at the end of etcd's freeze are stray errors
  assert.equal(etcd, 'etcd 2.5 s 2.0–3.0 3.1 s');
  assert.equal(mine, `${EVIL} my-driver 1.2 4.0 s not measured`);
  assert.match(postgres!, /^PostgreSQL 4\.5 s 4\.0–5\.0 10 lost in 1 of 2 still down$/);
  assert.equal(await page.locator('img[src=x]').count(), 0);
  assert.deepEqual(troubles, []);
});

test('the table of all runs rounds a time as the matrix does', async () => {
  const { page } = await made.open();
  const column = (await page.locator('#runs th').allTextContents()).indexOf('downtime, s');
  const cellOf = (run: string) => page.locator('#runs tr', { hasText: run }).locator('td').nth(column);
  assert.equal(await cellOf('crash-etcd-t2').textContent(), '2.0');
  // the load ends 9 s after the fault, and no request of that time is answered within 1 s
  assert.equal(await cellOf('pause-postgres-t1').textContent(), '≥ 9.0');
});

test('a cell opens its trials, and back and forward retrace the steps', async () => {
  const { page } = await made.open();
  await page.getByRole('link', { name: /^etcd, Crash: down for 2\.5/ }).press('Enter');
  await shows(page, ['crash-etcd-t1']);
  assert.match(await page.locator('.matrix [aria-current]').innerText(), /^2\.5/);
  await page.getByRole('link', { name: 'Next trial' }).press('Enter');
  await shows(page, ['crash-etcd-t2']);
  assert.match(await page.locator('.outcome').innerText(), /^Trial 2\. Down for 3\.0 s/);
  assert.equal(await page.locator(':focus').getAttribute('aria-label'), 'Next trial');
  await page.goBack();
  await shows(page, ['crash-etcd-t1']);
  await page.goForward();
  await shows(page, ['crash-etcd-t2']);
});

test('faults, lost writes and downtime stand at their times on one axis', async () => {
  const { page } = await made.open({}, '#run=crash-postgres-t2');
  const edgeOf = async (selector: string) => (await page.locator(selector).first().boundingBox())!.x;
  for (const [selector, seconds] of [
    ['.fault', 3],
    ['.late', 3],
    ['.lost', 2],
  ] as const)
    assert.ok(
      Math.abs((await edgeOf(`.timeline ${selector}`)) - (await pixelOf(page, seconds))) < 10,
      selector,
    );
  const lost = page.locator('.timeline .lost');
  assert.equal((await lost.getAttribute('d'))!.match(/M/g)!.length, 10);
  await lost.hover({ force: true });
  assert.match(await page.locator('.tip').innerText(), /^lost write.* 2\.\d+ s.* 5 ms/);
});

/** Reads a run's picture as a reader does: by the numbers on its axes, and by the names of its lanes. */
async function readPicture(page: Page) {
  const { texts, lines, dots, bars } = await page.locator('.timeline svg').evaluate((svg) => {
    const all = (selector: string) => [...svg.querySelectorAll(selector)];
    const number = (one: Element, name: string) => Number(one.getAttribute(name));
    const movesOf = (path: Element) =>
      [...path.getAttribute('d')!.matchAll(/M([\d.]+) ([\d.]+)(\w)/g)].map(([, x, y, next]) => ({
        kind: path.classList[1],
        x: Number(x),
        y: Number(y),
        isLevel: next === 'H',
      }));
    return {
      texts: all('text').map((one) => ({
        text: one.textContent!,
        x: number(one, 'x'),
        y: number(one, 'y'),
      })),
      lines: all('.grid, .limit').flatMap(movesOf),
      dots: all('.dots').flatMap(movesOf),
      bars: all('rect').map((one) => ({
        name: one.getAttribute('class'),
        ...{ x: number(one, 'x'), y: number(one, 'y') },
        ...{ width: number(one, 'width'), height: number(one, 'height') },
      })),
    };
  });
  const axisY = Math.max(...texts.map(({ y }) => y));
  const ticks = texts
    .filter(({ y }) => y === axisY)
    .map(({ text, x }) => ({ s: Number.parseFloat(text), x }));
  const [first, last] = [ticks[0]!, ticks.at(-1)!];
  const secondsAt = (x: number) => first.s + ((x - first.x) * (last.s - first.s)) / (last.x - first.x);
  const labelY = (label: string) => texts.find(({ text }) => text === label)!.y;
  const lineY = (label: string) =>
    lines.find(({ y, isLevel }) => isLevel && Math.abs(y - labelY(label)) < 6)!.y;
  const msAt = (y: number) => 10 * 100 ** ((y - lineY('10 ms')) / (lineY('1 s') - lineY('10 ms')));
  const laneAt = (y: number) => {
    const lane = bars.find((one) => one.name === 'lane' && y >= one.y && y <= one.y + one.height);
    return (
      lane && texts.find((one) => one.x < lane.x && one.y >= lane.y && one.y <= lane.y + lane.height)!.text
    );
  };
  // requests are due every 50 ms
  const dueAt = (x: number) => Math.abs(Math.round(secondsAt(x) * 20) / 20);
  return {
    dots: dots
      .map(({ kind, x, y }) => ({ kind, s: dueAt(x), lane: laneAt(y), ms: msAt(y) }))
      .sort((a, b) => a.s - b.s),
    spansOf: (name: string) =>
      bars.filter((one) => one.name === name).map(({ x, width }) => [dueAt(x), dueAt(x + width)]),
  };
}

test('each answered request is drawn at its time and its latency, also when zoomed', async () => {
  for (const [zoom, count] of [
    ['', 236],
    ['&from=4.99&to=7.01', 41],
  ] as const) {
    const { page } = await made.open({}, `#run=pause-etcd-t1${zoom}`);
    await page.locator('.timeline .dots').first().waitFor({ state: 'attached' });
    const answered = (await readPicture(page)).dots.filter(({ lane }) => !lane);
    assert.equal(answered.length, count);
    for (const { kind, s, ms } of answered) {
      const isRead = Math.round(s * 20) % 2 === 0;
      const trueMs = (isRead ? 4 : 20) + (s >= 3 && s < 5.98 ? 1000 * (5.98 - s) : 0);
      assert.equal(kind, isRead ? 'read' : 'write', `at ${s} s`);
      assert.ok(Math.abs(ms / trueMs - 1) < 0.05, `at ${s} s: ${ms} ms, expected ${trueMs}`);
    }
  }
});

test('requests that failed or are in doubt are drawn in their lanes, and leaders at their times', async () => {
  const { page } = await made.open({}, '#run=pause-etcd-t1');
  await shows(page, ['pause-etcd-t1']);
  const { dots, spansOf } = await readPicture(page);
  assert.deepEqual(
    dots.filter(({ lane }) => lane).map(({ lane, kind, s }) => `${lane} ${kind} ${s}`),
    ['unknown write 3.05', 'unknown write 3.15', 'failed read 11.9', 'failed write 11.95'],
  );
  assert.deepEqual(['fault', 'no-leader', 'first-leader'].map(spansOf), [[[3, 12]], [[3.5, 5]], [[5, 12]]]);
});

test('two runs are zoomed together by a drag, and the address brings the view back', async () => {
  const { page, troubles } = await made.open({}, '#run=crash-etcd-t1');
  await page.getByLabel('Compare with').selectOption({ label: 'PostgreSQL · Crash' });
  const both = ['crash-etcd-t1', 'crash-postgres-t1'];
  await shows(page, both);
  const { y } = (await page.locator('.timeline').first().boundingBox())!;
  await page.mouse.move(await pixelOf(page, 2), y + 50);
  await page.mouse.down();
  await page.mouse.move(await pixelOf(page, 5), y + 50, { steps: 3 });
  await page.mouse.up();
  await shows(page, both, 'from 2 to 5 s');
  const { hash } = new URL(page.url());
  assert.equal(hash, '#run=crash-etcd-t1&run=crash-postgres-t1&from=2&to=5');
  await shows((await made.open({}, hash)).page, both, 'from 2 to 5 s');
  await page.getByRole('button', { name: 'Close etcd' }).click();
  await page.getByRole('button', { name: 'Whole run' }).click();
  await shows(page, ['crash-postgres-t1']);
  assert.deepEqual(troubles, []);
});

test('in a menu, arrows only browse, and Enter adds one run', async () => {
  const { page } = await made.open({}, '#run=crash-etcd-t1');
  await page.getByLabel('Compare with').focus();
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown']) await page.keyboard.press(key);
  assert.equal(new URL(page.url()).hash, '#run=crash-etcd-t1');
  await page.keyboard.press('Enter');
  await page.waitForURL(/#run=crash-etcd-t1&run=[\w-]+$/);
});

test('on a phone, all cells are in sight, and buttons zoom', async () => {
  const { page } = await made.open({ viewport: { width: 400, height: 800 }, hasTouch: true });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 400);
  await page.getByRole('link', { name: /^PostgreSQL, Freeze/ }).tap();
  await page.getByRole('button', { name: 'Zoom in' }).tap();
  await shows(page, ['pause-postgres-t1'], 'from 3 to 9 s');
  await page.getByRole('button', { name: 'Earlier' }).tap();
  await shows(page, ['pause-postgres-t1'], 'from 0 to 6 s');
});

test('on a phone, “still down” stays within a cell as narrow as one of six', async () => {
  const { page } = await made.open({ viewport: { width: 400, height: 800 } });
  await page.locator('.matrix table').evaluate((table) => table.setAttribute('style', '--columns: 6'));
  const cell = page.getByRole('link', { name: /^PostgreSQL, Freeze/ });
  const [outer, inner] = [(await cell.boundingBox())!, (await cell.getByText('still down').boundingBox())!];
  assert.ok(inner.x + inner.width <= outer.x + outer.width);
});

test('a link with an unknown run or a wrong zoom says so, and shows what it can', async () => {
  const { page } = await made.open({}, '#run=crash-etcd-t2&run=%3Cb%3Egone&from=9&to=x');
  await shows(page, ['crash-etcd-t2']);
  assert.match(await page.locator('#view [role=alert]').innerText(), /no run “<b>gone”/);
});

test('a run can be saved as a picture, and its requests as CSV', async () => {
  // an offline browser refuses downloads, even of data that the page itself holds
  const { page } = await made.open({ offline: false }, '#run=crash-etcd-t1');
  await page.getByText('Events and downloads').click();
  const saved = async (name: string) => {
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name }).click(),
    ]);
    return readFile(await file.path(), 'utf8');
  };
  assert.match(await saved('Picture'), /^<svg.*class="dots read"[^>]* stroke="rgb/);
  const [header, ...lines] = (await saved('Drawn requests')).trim().split('\n');
  assert.equal(header, 'due_s,kind,outcome,reason,latency_ms');
  assert.equal(lines.length, 12 * 20);
});
