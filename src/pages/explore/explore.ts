import { once } from 'node:events';
import { execa } from 'execa';
import { say } from '../../common/say.js';
import { openExplorerData } from './database.js';
import { serve } from './server.js';

interface ExploreOptions {
  data: string;
  database?: string;
  port?: number;
  warning: string;
  open: boolean;
  signal: AbortSignal;
  onReady(url: string): void;
}

export async function explore({
  data,
  database,
  port,
  warning,
  open,
  signal,
  onReady,
}: ExploreOptions): Promise<void> {
  say(`reading ${data} …`);
  const dataset = await openExplorerData(data, undefined, database);
  try {
    signal.throwIfAborted();
    const server = await serve(dataset, port, warning);
    onReady(server.url);
    say('Ctrl-C ends the explorer.');
    if (open) openBrowser(server.url);
    if (!signal.aborted) await once(signal, 'abort');
    await server.close();
  } finally {
    dataset.close();
  }
}

/** Starts the browser detached, so that it outlives the explorer. A failure is ignored, because the URL is also printed. */
function openBrowser(url: string): void {
  const openers: Record<string, string[]> = {
    darwin: ['open'],
    win32: ['rundll32', 'url.dll,FileProtocolHandler'],
  };
  const [program = 'xdg-open', ...args] = openers[process.platform] ?? [];
  execa(program, [...args, url], { detached: true, stdio: 'ignore', reject: false }).nodeChildProcess.unref();
}
