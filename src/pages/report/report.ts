import { gzipSync } from 'node:zlib';
import { Html, html } from '../../common/html.js';
import type { Dataset } from '../../dataset/open.js';
import { storedRequests } from '../../results/runs/over-time.js';
import { allRuns } from '../../results/runs/run.js';
import { reportSections } from './content.js';
import { renderPage } from './page.js';
import { runViews } from './run-view.js';
import { bundleScript } from './script.js';

/** The content security policy of the page. It allows only what the file itself contains, so that the page sends no requests. */
const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval'; style-src 'unsafe-inline'; img-src data: blob:";

/** A request takes about 4 bytes of the file. Its runs share this number of requests, within the limits for one run. */
const MAX_REQUESTS = 1_500_000;
const MAX_RUN_REQUESTS = 25_000;
const MIN_RUN_REQUESTS = 2_500;
/** So many runs are read at once. */
const BATCH_RUNS = 150;

/** Returns the page as one file that works alone. Calls `onBroken` if a figure cannot be drawn. */
export async function renderReport(data: Dataset, onBroken?: () => void): Promise<string> {
  const ids = (await allRuns(data)).map(({ run_id }) => run_id);
  const share = Math.floor(MAX_REQUESTS / (await storedRequests(data)).size);
  const maxRequests = Math.min(MAX_RUN_REQUESTS, Math.max(MIN_RUN_REQUESTS, share));
  const blocks = [block('sections', await reportSections(data, onBroken))];
  for (let from = 0; from < ids.length; from += BATCH_RUNS)
    for (const view of await runViews(data, ids.slice(from, from + BATCH_RUNS), maxRequests))
      blocks.push(block(`run/${encodeURIComponent(view.id)}`, view));
  const script = new Html(await bundleScript('dist/src/pages/report/browser/main.js'));
  return renderPage(data, {
    head: html`<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    footer: 'This file works offline, and sends no requests.',
    scripts: html`${blocks}<script type="module">${script}</script>`,
  });
}

/** A page that is opened as a file cannot fetch other files. So it holds its data as compressed text, and unpacks what the reader asks for. */
function block(name: string, content: unknown): Html {
  const text = gzipSync(JSON.stringify(content)).toString('base64');
  return html`<script type="application/gzip" id="block/${name}">${text}</script>\n`;
}
