import { once } from 'node:events';
import { execa } from 'execa';
import { openExplorerData } from './database.js';
import { serve } from './server.js';

interface ExploreOptions {
  data: string;
  port?: number;
  warning: string;
  open: boolean;
  signal: AbortSignal;
}

export async function explore({ data, port, warning, open, signal }: ExploreOptions): Promise<void> {
  process.stderr.write(`reading ${data} …\n`);
  const dataset = await openExplorerData(data);
  try {
    const server = await serve({ ...dataset, warning }, port);
    process.stdout.write(`${server.url}\n`);
    process.stderr.write('Ctrl-C ends the explorer.\n');
    const browser = process.platform === 'darwin' ? 'open' : 'xdg-open';
    // a failure to open the browser is ignored, because the URL is also printed
    if (open) await execa(browser, [server.url], { reject: false, stdio: 'ignore', timeout: 10_000 });
    if (!signal.aborted) await once(signal, 'abort');
    await server.close();
  } finally {
    dataset.close();
  }
}
