import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Locator, type Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, test } from 'vitest';
import { chromiumPath } from '../../../test/helpers/browser/chromium.js';
import { dragSelection, waitForStableCount } from '../../../test/helpers/browser/drive-explorer.js';
import { type Plan, writeSyntheticDataset } from '../../../test/helpers/data/synthetic-dataset.js';
import { type ExplorerData, openExplorerData } from './database.js';
import { serve } from './server.js';

const EVIL = `<img src=x onerror="document.title='owned'">`;

let folder: string;
let data: ExplorerData;
let server: Awaited<ReturnType<typeof serve>>;
let browser: Browser;
let page: Page;
const troubles: string[] = [];
const files = new Set<string>();
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'explore-'));
  const isLong = ({ fault, trial }: Plan) => fault === 'none' && trial === 3;
  const change = (plan: Plan) => (isLong(plan) ? { ...plan, duration_s: 300 } : plan);
  await writeSyntheticDataset(folder, { operations: 60_000, change });
  const runs = join(folder, 'runs.csv');
  const quoted = `"${EVIL.replaceAll('"', '""')}"`;
  await writeFile(runs, (await readFile(runs, 'utf8')).replaceAll(',memory-follower,', `,${quoted},`));
  data = await openExplorerData(folder);
  server = await serve(data);
  browser = await chromium.launch({ executablePath: chromiumPath(), args: ['--no-sandbox'] });
});
beforeEach(async () => {
  troubles.length = 0;
  files.clear();
  page = await open();
  await waitForStableCount(page);
});
afterEach(() => page.close());
afterAll(async () => {
  await browser?.close();
  await server?.close();
  data?.close();
  await rm(folder, { recursive: true, force: true });
});

test('the page counts all operations, and selecting in one chart filters the others', async () => {
  const all = await waitForStableCount(page);
  const operations = data.operations.toLocaleString('en-US');
  assert.equal(all, `${operations} of ${operations} operations`);
  await page.waitForFunction(() => document.querySelectorAll('#overview svg').length === 4);
  await dragSelection(page, 4);
  const some = await waitForStableCount(page);
  assert.ok(numberIn(some) > 0 && numberIn(some) < numberIn(all), `${some}, of ${all}`);
  assert.deepEqual(troubles, []);
});

test('a laptop has the findings and the SQL box on its first screen', async () => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const tiles = await page.locator('.tiles').boundingBox();
  const sql = await page.getByLabel('SQL').boundingBox();
  assert.ok(tiles && sql);
  assert.ok(tiles.y < sql.y && sql.y + sql.height < 768, JSON.stringify(sql));
});

test('the page needs one script only', () => {
  assert.deepEqual([...files], ['/', '/explore.js']);
});

test('a click shows everything again, and keeps the SQL', async () => {
  await page.waitForFunction(() => document.querySelectorAll('#overview svg').length === 4);
  await dragSelection(page, 4);
  const mine = 'SELECT 1 AS one';
  await page.getByLabel('SQL').fill(mine);
  await page.locator('#filters').getByLabel('Kind').selectOption('read');
  await page.waitForFunction(
    (all) => !document.getElementById('count')!.textContent!.startsWith(all),
    data.operations.toLocaleString('en-US'),
  );
  await page.getByRole('button', { name: 'Show all again' }).click();
  await page.waitForFunction(
    (all) => document.getElementById('count')!.textContent!.startsWith(all),
    data.operations.toLocaleString('en-US'),
  );
  assert.equal(await page.getByLabel('SQL').inputValue(), mine);
  assert.equal(await page.locator('#filters').getByLabel('Kind').inputValue(), '');
  assert.equal(await page.locator('#overview .chosen_brush path[d]:visible').count(), 0, 'no brush is left');
});

test('long names on axes are not cut', async () => {
  await page.waitForFunction(() => document.querySelectorAll('#overview svg').length === 4);
  const names = await page.$$eval('#overview svg', (charts) =>
    charts.flatMap((svg) => {
      const { left } = svg.getBoundingClientRect();
      const labels = [...svg.querySelectorAll('.role-axis-label text')];
      return labels.map((one) => ({ name: one.textContent, at: one.getBoundingClientRect().left - left }));
    }),
  );
  assert.ok(
    names.some(({ name }) => name === EVIL),
    'a long one is there',
  );
  for (const { name, at } of names) assert.ok(at > -1, `${name} begins at ${at} px`);
});

test('a menu filters the operations', async () => {
  const all = numberIn(await waitForStableCount(page));
  await page.locator('#filters').getByLabel('Kind').selectOption('write');
  await page.waitForFunction(
    (before) => !document.getElementById('count')!.textContent!.startsWith(before),
    all.toLocaleString('en-US'),
  );
  const [writes] = (await data.select("SELECT count(*) FROM ops WHERE op = 'write'")).rows;
  assert.equal(numberIn(await waitForStableCount(page)), writes![0]);
});

test('the server has the page of the report, and sends a run with its figures when it is asked for', async () => {
  await page.locator('#opening #figures').waitFor();
  await page.locator('#run').selectOption('pause-leader-trixie-w9-t2');
  await page.getByText('Events and downloads of pause-leader-trixie-w9-t2').click();
  assert.match(page.url(), /\?token=.*#run=pause-leader-trixie-w9-t2$/);
  await page.locator('.run td', { hasText: 'fault_injected' }).waitFor();
  await page.locator('.run figcaption', { hasText: 'Freeze of the leader' }).first().waitFor();
  await page.locator('#runs').getByRole('link', { name: 'baseline-trixie-w9-t1' }).waitFor();
  assert.deepEqual(troubles, []);
});

test('an SQL query gives rows, a CSV file and a figure with its spec', async () => {
  await page
    .getByLabel('SQL')
    .fill('SELECT scenario, count(*) AS runs FROM runs GROUP BY scenario ORDER BY scenario');
  await page.getByRole('button', { name: 'Run (Ctrl+Enter)' }).click();
  await page.locator('#answer th', { hasText: 'runs' }).waitFor();
  assert.ok((await page.locator('#answer').innerText()).includes(EVIL), 'text from the data stays text');
  const csv = await downloaded(page.locator('#answer'), 'CSV');
  assert.match(csv, /^scenario,runs\n/);
  await page.getByRole('button', { name: 'Draw', exact: true }).click();
  await page.waitForSelector('#drawn svg');
  const spec = JSON.parse(await downloaded(page.locator('main'), 'Save the figure’s spec (.vl.json)'));
  assert.match(spec.$schema ?? '', /vega-lite/);
  assert.equal(await page.title(), 'A made-up dataset');
  assert.deepEqual(troubles, []);
});

test('a reload restores the query, its chart, the filters and the run', async () => {
  const query = `SELECT scenario, count(*) AS runs FROM runs GROUP BY ALL -- ${'#&+ '.repeat(3000)}`;
  await runQuery(query);
  await page.locator('#answer th', { hasText: 'runs' }).waitFor();
  await page.locator('#mark').selectOption('point');
  await page.getByRole('button', { name: 'Draw', exact: true }).click();
  await page.waitForSelector('#drawn svg');
  await dragSelection(page, 4);
  await page.locator('#overview .drawing').nth(2).locator('.role-mark path').first().click();
  await page.locator('#filters').getByLabel('Kind').selectOption('read');
  const count = await waitForStableCount(page);
  await page.locator('#run').selectOption({ index: 1 });
  const run = await page.waitForFunction(() => new URLSearchParams(location.hash.slice(1)).get('run'));
  await page.locator('#contents').getByText('Every run').click();

  await page.reload();
  await page.waitForSelector('html[data-drawn]', { state: 'attached' });
  assert.equal(await page.getByLabel('SQL').inputValue(), query);
  await page.locator('#drawn .mark-symbol path').nth(1).waitFor();
  assert.equal(await waitForStableCount(page), count);
  assert.ok(numberIn(count) > 0 && numberIn(count) < data.operations / 2, count);
  assert.equal(await page.locator('#filters').getByLabel('Kind').inputValue(), 'read');
  assert.ok((await page.locator('#overview .chosen_brush path').first().boundingBox())!.width > 10);
  await page.getByText(`Events and downloads of ${await run.jsonValue()}`).waitFor();
  assert.ok(Math.abs((await page.locator('#runs').boundingBox())!.y) < 60);
  assert.deepEqual(troubles, []);
});

test('the count is marked as busy until a slow update has ended', async () => {
  await page.getByRole('button', { name: 'Show all again' }).click();
  const before = await waitForStableCount(page);
  const { promise: isReleased, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/*', (route) => isReleased.then(() => route.fallback()));
  await page.locator('#filters').getByLabel('Kind').selectOption('write');
  assert.equal(await page.locator('#count').getAttribute('aria-busy'), 'true');
  release();
  assert.ok(numberIn(await waitForStableCount(page)) < numberIn(before));
  await page.unroute('**/*');
  await page.locator('#filters').getByLabel('Kind').selectOption('');
  assert.equal(await waitForStableCount(page), before);
});

test('a new query removes the old chart, and mistakes are told in plain words', async () => {
  await runQuery('SELECT 1 AS a, unnest([1, 2]) AS b');
  await page.locator('#answer th', { hasText: /^b$/ }).waitFor();
  await page.getByRole('button', { name: 'Draw', exact: true }).click();
  await page.waitForSelector('#drawn svg');
  assert.match((await page.locator('#drawn').textContent())!, /GROUP\s*BY/);
  await runQuery(' -- nothing');
  await page.locator('#problem', { hasText: 'the query is empty' }).waitFor();
  assert.equal(await page.locator('#drawn svg').count(), 0);
  await page.context().setOffline(true);
  await runQuery('SELECT 1');
  await page.locator('#problem', { hasText: 'The explorer has stopped' }).waitFor();
});

test('Draw takes the query in the box', async () => {
  await runQuery('SELECT range AS a, 2 * range AS b FROM range(3)');
  await page.locator('#answer th', { hasText: /^b$/ }).waitFor();
  await page.getByLabel('SQL').fill('SELECT range AS a, 100 * range AS b FROM range(9)');
  await page.locator('#mark').selectOption('point');
  await page.getByRole('button', { name: 'Draw', exact: true }).click();
  await page.locator('#drawn .mark-symbol path').nth(8).waitFor();
  assert.equal(await page.locator('#answer tbody tr').count(), 9);
});

test('a slow query in the address does not hold up the page', async () => {
  const sql = 'SELECT count(*) FROM range(1_000_000_000_000) t(i) WHERE i % 7 = 3';
  await page.goto(`${server.url}&${new URLSearchParams({ sql })}`);
  await page.waitForSelector('html[data-drawn]', { state: 'attached' });
  await page.getByRole('button', { name: 'Stop' }).click();
  assert.match(await waitForStableCount(page), /^[1-9]/);
});

test('a table shows infinite numbers, and its CSV has the rows that were found', async () => {
  await runQuery("SELECT range AS n, if(n = 7, 'inf'::DOUBLE, 0) AS odd FROM range(30)");
  await page.locator('#answer th', { hasText: 'odd' }).waitFor();
  await page.locator('#answer').getByRole('searchbox').fill('infinity');
  assert.equal(await downloaded(page.locator('#answer'), 'CSV of the 1 row shown'), 'n,odd\n7,Infinity\n');
});

test('a slow query ends with the button Stop, and with a new query', async () => {
  const slow = 'SELECT count(*) FROM range(1_000_000_000_000) t(i) WHERE i % 7 = 3';
  await page.locator('#answer td').first().waitFor();
  await runQuery(slow);
  await page.getByRole('button', { name: 'Stop' }).click();
  assert.match((await page.locator('#problem').textContent())!, /stopped/);
  await runQuery(slow);
  await runQuery('SELECT 1 AS quick');
  await page.locator('#answer th', { hasText: 'quick' }).waitFor();
  assert.ok(await page.getByRole('button', { name: 'Stop' }).isDisabled());
  assert.deepEqual(troubles, []);
});

test('a statement that is no query is refused with a reason, and changes nothing', async () => {
  for (const [sql, words] of [
    ['DROP TABLE ops', /single SELECT/],
    ["COPY runs TO 'runs.csv'", /single SELECT|disabled/],
    ["SELECT * FROM read_csv('/etc/passwd')", /disabled by configuration/],
    ['SELECT nothing FROM ops', /"nothing" not found/],
  ] as const) {
    await page.getByLabel('SQL').fill(sql);
    await page.getByRole('button', { name: 'Run (Ctrl+Enter)' }).click();
    await page.waitForFunction(() => document.getElementById('problem')!.textContent !== '');
    assert.match((await page.locator('#problem').textContent())!, words);
    assert.equal(await page.locator('#answer td').count(), 0, 'no rows of another question are left');
    await page.locator('#problem').evaluate((one) => {
      one.textContent = '';
    });
  }
});

test('the server refuses requests without the token, for another host name, and for other files', async () => {
  const { port } = new URL(server.url);
  const get = (path: string, headers: Record<string, string> = {}, method = 'GET') =>
    new Promise<number>((done, failed) => {
      request({ host: '127.0.0.1', port, path, headers, method }, (response) => {
        response.resume();
        done(response.statusCode!);
      })
        .on('error', failed)
        .end(method === 'POST' ? '{"sql": "SELECT 1"}' : undefined);
    });
  const token = new URL(server.url).searchParams.get('token')!;
  assert.equal(await get('/rows', {}, 'POST'), 403);
  assert.equal(await get('/rows', { authorization: 'Bearer guessed' }, 'POST'), 403);
  assert.equal(await get('/rows', { authorization: `Bearer ${token}` }, 'POST'), 200);
  assert.equal(await get('/rows', { authorization: `Bearer ${token}`, host: 'evil.example' }, 'POST'), 403);
  assert.equal(await get('/'), 403);
  for (const [host, status] of [
    ['localhost:18080', 200],
    ['127.0.0.1:1', 200],
    ['localhost.evil.example', 403],
    ['127.0.0.1.evil.example:80', 403],
  ] as const)
    assert.equal(await get(`/?token=${token}`, { host }), status, host);
  assert.equal(await get('/../package.json'), 404);
  assert.equal(await get('/explore.js/%2e%2e/server.js'), 404);
});

async function open(): Promise<Page> {
  const opened = await browser.newPage({ viewport: { width: 1200, height: 900 } });
  opened.on('pageerror', (error) => troubles.push(error.message));
  opened.on('console', (message) => message.type() === 'error' && troubles.push(message.text()));
  opened.on('request', (one) => {
    if (one.method() === 'GET' && one.url().startsWith('http')) files.add(new URL(one.url()).pathname);
    const outside = !one.url().startsWith(new URL(server.url).origin) && !/^(data|blob):/.test(one.url());
    if (outside) troubles.push(one.url());
  });
  await opened.goto(server.url);
  await opened.waitForSelector('html[data-drawn]', { state: 'attached', timeout: 0 });
  return opened;
}

async function runQuery(sql: string): Promise<void> {
  await page.getByLabel('SQL').fill(sql);
  await page.getByRole('button', { name: 'Run (Ctrl+Enter)' }).click();
}

async function downloaded(place: Locator, button: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    place.getByRole('button', { name: button }).click(),
  ]);
  return readFile((await file.path())!, 'utf8');
}

const numberIn = (text: string): number => Number(/^[\d,]+/.exec(text)![0].replaceAll(',', ''));
