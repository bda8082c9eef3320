import type { Duck } from '../../dataset/duck.js';
import { PAUSE_S, silencesOf, stretchesOf } from './activity.js';
import { requireGoodRows } from './diagnose.js';
import type { Field } from './layout.js';
import type { PlainFile } from './plain-file.js';
import { runStartsIn } from './restarts.js';
import { rowsSql } from './rows-sql.js';
import { lenientCopyOf, wholeFile } from './survey.js';

/** Divides a file at its repeated headers, its blocks, its pauses, and where its clock restarts. Returns the names of its runs, and SQL for the name of a row's run. */
export async function splitLog(duck: Duck, file: PlainFile, split: true | number, copyPath: string) {
  const pauseS = split === true ? PAUSE_S : split;
  const { copy, headerRecords } = await lenientCopyOf(duck, file, copyPath);
  await requireGoodRows(duck, copy);
  const countOf = (column: string, limits: readonly bigint[]) =>
    ['0', ...limits.map((one) => `(${column} >= ${one})::INTEGER`)].join(' + ');
  const restarts = await runStartsIn(duck, copy, headerRecords.length > 0);
  const block = countOf('row_record', [...headerRecords, ...restarts, ...(await blockStarts(duck, copy))]);
  const requests = `SELECT ${block} AS run, row_due_ns AS due_ns, row_latency_ns AS latency_ns FROM (${rowsSql(copy.layout, [copy.plainPath], 'lenient')})`;
  const cases: string[] = [];
  let count = 0;
  for (const [number, stretches] of await stretchesOf(duck, requests, Math.min(4, pauseS))) {
    const starts = silencesOf(stretches, pauseS).map(({ toNs }) => toNs);
    cases.push(`WHEN ${number} THEN ${count + 1} + ${countOf('row_due_ns', starts)}`);
    count += starts.length + 1;
  }
  const field: Field = { label: '--split', sql: `CASE ${block} ${cases.join(' ')} END` };
  return { names: Array.from({ length: count }, (_, i) => String(i + 1)), field };
}

async function blockStarts(duck: Duck, file: PlainFile): Promise<bigint[]> {
  const { source } = file.layout;
  if (source.format !== 'csv' || !source.gnuplot) return [];
  const blocks = await wholeFile(duck, file).query<{ start: bigint }>(
    `SELECT min(record) AS start FROM (SELECT *, row_number() OVER () AS record FROM file) GROUP BY c${source.gnuplot.width}`,
  );
  return blocks.map(({ start }) => start);
}
