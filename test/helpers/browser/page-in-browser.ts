import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { type Cleanup, temporaryFolder } from '../data/made-up-runs.js';
import { chromiumPath } from './chromium.js';

export interface PageInBrowser {
  file: string;
  /** Opens the file, offline by default. `troubles` collects errors of the page, and requests to other addresses. */
  open(options?: BrowserContextOptions, hash?: string): Promise<{ page: Page; troubles: string[] }>;
  closePages(): Promise<unknown>;
}

/** Saves the page of a dataset as a file, and starts a browser for it. */
export async function pageInBrowser(context: Cleanup, text: string): Promise<PageInBrowser> {
  const file = join(temporaryFolder(context), 'report.html');
  await writeFile(file, text);
  const browser = await chromium.launch({ executablePath: chromiumPath(), args: ['--no-sandbox'] });
  context.onTestFinished(() => browser.close());
  return {
    file,
    closePages: () => Promise.all(browser.contexts().map((one) => one.close())),
    async open(options = {}, hash = '') {
      const page = await browser.newPage({ offline: true, ...options });
      const troubles: string[] = [];
      page.on('console', (message) => {
        if (['error', 'warning'].includes(message.type())) troubles.push(message.text());
      });
      page.on('pageerror', (error) => troubles.push(String(error)));
      page.on('request', (request) => {
        if (!/^(file|data|blob):/.test(request.url())) troubles.push(`request: ${request.url()}`);
      });
      await page.goto(`${pathToFileURL(file).href}${hash}`);
      await page.waitForSelector('html[data-drawn=yes]', { state: 'attached' });
      return { page, troubles };
    },
  };
}
