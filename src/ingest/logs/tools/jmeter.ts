import type { ToldColumns } from '../options.js';
import { layoutOfTable } from '../table.js';
import { csvTables } from '../tables.js';
import type { Tool } from './tool.js';

/** Each column can be switched off. `Latency` is only the time to the first byte, and `elapsed` is the latency. */
export const jmeter: Tool = (head, told) => {
  if (!/^"?timeStamp"?\W"?elapsed\b/.test(head.lines[0]!)) return undefined;
  const [table] = csvTables(head);
  if (!table) return undefined;
  const sqlOf = (name: string) => table.columns.find((column) => column.name === name)?.sql;
  const optional = { outcome: 'success', kind: 'label', client: 'threadName' };
  const isEnd = told.columns.end !== undefined;
  const columns: ToldColumns = {
    ...Object.fromEntries(
      Object.entries(optional).flatMap(([role, name]) => (sqlOf(name) ? [[role, { name }]] : [])),
    ),
    latency: { name: 'elapsed', unit: 'ms' },
    ...told.columns,
    [isEnd ? 'end' : 'start']: { name: 'timeStamp', unit: 'ms' },
  };
  const layout = layoutOfTable(table, { ...told, columns });
  if ('refusal' in layout) return layout;
  const [success, code = 'NULL', message] = ['success', 'responseCode', 'responseMessage'].map(sqlOf);
  const error = `if(lower(${success}) = 'true', NULL, concat_ws(' ', ${code}, ${message ?? 'NULL'}))`;
  return {
    ...layout,
    tool: 'JMeter',
    // a transaction controller adds a row that sums up others
    isRequest: message && `NOT starts_with(coalesce(${message}, ''), 'Number of samples in transaction')`,
    fields: { ...layout.fields, ...(success && { error: { label: 'responseCode', sql: error } }) },
    notes:
      isEnd || told.columns.start
        ? []
        : [
            'timeStamp is taken for the start of a request. With sampleresult.timestamp.start=false it is the end: then add --columns end=timeStamp',
          ],
  };
};
