import type { TopLevelSpec } from 'vega-lite';
import { byId, downloadFile } from '../../report/browser/dom.js';
import { drawSpec } from '../../report/browser/draw.js';
import { dataTable } from '../../report/browser/table.js';
import type { Tabular } from '../../report/tabular.js';
import { post } from './requests.js';

const INITIAL_QUERY = `SELECT setting, kind, avg(throughput_per_s) AS throughput_per_s, avg(p99_ms) AS p99_ms
FROM performance
GROUP BY ALL ORDER BY ALL`;

/** Sets up the SQL form. Its buttons run and stop the query, draw its rows, and save the spec. */
export function setUpQueryForm(): void {
  const sql = byId<HTMLTextAreaElement>('sql');
  sql.value = INITIAL_QUERY;
  // the results of the user's own query get the width of the page
  sql.oninput = () => byId('own').classList.add('in-use');
  const stop = byId<HTMLButtonElement>('stop');
  let running: AbortController | undefined;
  /** Sends a query in place of the one that still runs. The server ends a query when its request ends. */
  const send = async (path: string, request: object): Promise<Blob> => {
    running?.abort();
    const own = new AbortController();
    running = own;
    stop.disabled = false;
    try {
      return await (await post(path, request, own.signal)).blob();
    } finally {
      if (running === own) stop.disabled = true;
    }
  };
  const sendForJson = async (path: string, request: object) =>
    JSON.parse(await (await send(path, request)).text());
  const showProblem = (error: Error) => {
    if (error.name !== 'AbortError') byId('problem').textContent = error.message;
  };
  stop.onclick = () => {
    running?.abort();
    byId('problem').textContent = 'The query was stopped.';
  };
  const onClick = (id: string, work: () => Promise<void>) => {
    byId(id).onclick = async () => {
      byId('problem').textContent = '';
      await work().catch(showProblem);
    };
  };
  onClick('ask', async () => {
    byId('answer').replaceChildren();
    const query = sql.value;
    const result: Tabular & { total: number; warning?: string } = await sendForJson('/rows', { sql: query });
    const { names, rows, total } = result;
    const resultTable = dataTable('rows', result, { toCsv: () => send('/csv', { sql: query }) });
    byId('answer').replaceChildren(resultTable);
    if (rows.length < total) byId('answer').prepend(`The first ${rows.length} of ${total} rows`);
    if (result.warning) byId('problem').textContent = `Warning: ${result.warning}.`;
    const numericColumns = names.filter((_, i) => rows.some((row) => typeof row[i] === 'number'));
    const y = numericColumns.find((name) => name !== names[0]) ?? names[1];
    const fillMenu = (id: string, selected: string | undefined, choices = names) => {
      const options = choices.map((name) => new Option(name || 'none', name, false, name === selected));
      byId(id).replaceChildren(...options);
    };
    fillMenu('x', names[0]);
    fillMenu('y', y);
    fillMenu('color', '', ['', ...names]);
  });
  let spec: TopLevelSpec;
  onClick('draw', async () => {
    const options = ['mark', 'x', 'y', 'color'].map((id) => [id, byId<HTMLSelectElement>(id).value]);
    spec = await sendForJson('/plot', { sql: sql.value, ...Object.fromEntries(options) });
    await drawSpec(byId('drawn'), spec);
    byId<HTMLButtonElement>('spec').disabled = false;
  });
  onClick('spec', async () => downloadFile('figure.vl.json', JSON.stringify(spec, null, 2)));
  sql.onkeydown = ({ key, ctrlKey, metaKey }) => {
    if (key === 'Enter' && (ctrlKey || metaKey)) byId('ask').click();
  };
}
