import { chromium } from 'playwright-core';
import { chromiumPath } from '../../../test/helpers/browser/chromium.js';
import { dragSelection, waitForStableCount } from '../../../test/helpers/browser/drive-explorer.js';
import { writeSyntheticDataset } from '../../../test/helpers/data/synthetic-dataset.js';
import { openExplorerData } from '../../pages/explore/database.js';
import { serve } from '../../pages/explore/server.js';
import { percentile, reportMetric } from './measure-commands.js';

const OPERATIONS = 10_000_000;
const MOUSE_MOVES = 25;

/** Measures how long the explorer takes to react to a selection in a real browser, with a made-up dataset of 10 million operations. */
export async function run(folder: string): Promise<void> {
  await using browser = await chromium.launch({ executablePath: chromiumPath(), args: ['--no-sandbox'] });
  console.log(`writing a dataset of ${OPERATIONS.toLocaleString('en-US')} operations …`);
  await writeSyntheticDataset(folder, { operations: OPERATIONS });
  const start = performance.now();
  const data = await openExplorerData(folder);
  reportMetric('open the dataset', performance.now() - start, 'ms');
  const server = await serve(data);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    const pageStart = performance.now();
    await page.goto(server.url);
    await waitForStableCount(page);
    reportMetric('draw the first charts', performance.now() - pageStart, 'ms');
    await page.waitForSelector('html[data-drawn]', { state: 'attached', timeout: 0 });
    reportMetric('load the whole page', performance.now() - pageStart, 'ms');
    const [first, ...others] = await dragSelection(page, MOUSE_MOVES);
    reportMetric('react to the first move of a selection', first!, 'ms');
    reportMetric('react to a later move, median', percentile(others, 0.5), 'ms');
    reportMetric('react to a later move, slowest', Math.max(...others), 'ms');
  } finally {
    await page.close();
    await server.close();
    data.close();
  }
}
