import { counted } from '../../../common/counted.js';
import { UserError } from '../../../common/errors.js';
import { literal } from '../../../dataset/duck.js';
import type { Layout, Refusal, WholeFile } from '../layout.js';
import type { Told, ToldColumns } from '../options.js';
import { layoutOfTable, type Table } from '../table.js';
import { csvTables, headerlessTable } from '../tables.js';
import { rowsOfXml, TRANSACTION, XML_COLUMNS } from './jmeter-xml.js';
import { csvSource, type Reader, type Tool } from './tool.js';

/** All versions begin a row with these, unless one is switched off. */
const FIRST_COLUMNS =
  'timeStamp elapsed label responseCode responseMessage threadName dataType success'.split(' ');

const readCsv: Reader = (head, told) => {
  const [first = ''] = head.lines;
  if (/^"?timeStamp"?\W"?elapsed\b/.test(first)) {
    const [table] = csvTables(head);
    return table && layoutOf(table, told);
  }
  const table = /^\d{13}\W\d+\W/.test(first) ? headerlessTable(head, FIRST_COLUMNS) : undefined;
  return /^(true|false)$/.test(table?.columns[7]?.examples[0] ?? '') ? layoutOf(table!, told) : undefined;
};

const readXml: Reader = ({ path, lines }, told) => {
  if (!/^\s*(<\?xml[^>]*>\s*)?(<[?!][^>]*>\s*)*<testResults\b/.test(lines.slice(0, 20).join('\n')))
    return undefined;
  const columns = Object.entries(XML_COLUMNS).map(([name, { example }], i) => ({
    name,
    sql: `c${i}`,
    examples: [example],
  }));
  const layout = layoutOf({ path, titleLines: 0, source: csvSource(columns.length, false), columns }, told);
  return 'refusal' in layout ? layout : { ...layout, convert: rowsOfXml };
};

/** Each column can be switched off. `Latency` is only the time to the first byte, and `elapsed` is the latency. */
function layoutOf(table: Table, told: Told): Layout | Refusal {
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
  const plain = layoutOfTable(table, { ...told, columns });
  if ('refusal' in plain) return plain;
  const [success, code = 'NULL', message = 'NULL', label = 'NULL'] = [
    'success',
    'responseCode',
    'responseMessage',
    'label',
  ].map(sqlOf);
  const error = `if(lower(${success}) = 'true', NULL, concat_ws(' ', ${code}, ${message}))`;
  const layout: Layout = {
    ...plain,
    tool: 'JMeter',
    fields: { ...plain.fields, ...(success && { error: { label: 'responseCode', sql: error } }) },
    notes:
      isEnd || told.columns.start
        ? []
        : [
            'timeStamp is taken for the start of a request. With sampleresult.timestamp.start=false it is the end: then add --columns end=timeStamp',
          ],
  };
  const isTransaction = `starts_with(coalesce(${message}, ''), '${TRANSACTION}')`;
  const [time, elapsed] = ['timeStamp', 'elapsed'].map(
    (name) => `TRY_CAST(${sqlOf(name) ?? 'NULL'} AS DOUBLE)`,
  );
  const isWithinLast = `coalesce(${time} < lag(${time} + greatest(${elapsed}, 1)) OVER (), true)`;
  return {
    ...layout,
    survey: (file) => withoutRepeats(table.path, file, `coalesce(${label}, '')`, isTransaction, isWithinLast),
  };
}

/**
 * Leaves out the rows that repeat others. A transaction controller adds a row that sums up its requests. A request with redirects or
 * resources has its parts as rows too, whose labels are its own with -0, -1 and so on. Unlike samplers with such names, they follow
 * its row, and begin before its end.
 */
async function withoutRepeats(
  path: string,
  file: WholeFile,
  label: string,
  isTransaction: string,
  isWithinLast: string,
): Promise<Partial<Layout>> {
  const labels = await file.query<{ label: string | null; n: number; isFirstPart: boolean }>(
    `SELECT label, count(*)::DOUBLE AS n, avg(follows::INTEGER) > 0.5 AS "isFirstPart" FROM (
       SELECT if(${isTransaction}, NULL, ${label}) AS label, ${label} = lag(${label}) OVER () || '-0' AND ${isWithinLast} AS follows FROM file
     ) GROUP BY 1`,
  );
  const names = new Set(labels.map((one) => one.label));
  if (names.has(null) && names.size === 1)
    throw new UserError(
      `${path} has only the sums of transaction controllers, and no single requests. Switch off “Generate parent sample”, or run JMeter with -Jjmeter.save.saveservice.subresults=true`,
    );
  const firstParts = new Set(labels.flatMap((one) => (one.isFirstPart ? one.label : [])));
  const parents = new Set([...names].filter((name) => name !== null && firstParts.has(`${name}-0`)));
  const parts = labels.filter(
    (one) => parents.has(/^(.*)-\d+$/s.exec(one.label ?? '')?.[1] ?? null) && one.label !== null,
  );
  const notes = [
    ...labels.flatMap(({ label, n }) =>
      label === null ? `left out ${counted(n, 'row')} of transactions, which sum up requests` : [],
    ),
    ...(parts.length > 0
      ? [
          `left out ${counted(
            parts.reduce((sum, { n }) => sum + n, 0),
            'row',
          )} of sub-results, such as ${parts.map((one) => one.label).sort()[0]}, which are parts of requests`,
        ]
      : []),
  ];
  const isPart =
    parts.length > 0 ? `${label} IN (${parts.map((one) => literal(one.label!)).join(', ')})` : 'false';
  return { isRequest: `NOT ${isTransaction} AND NOT ${isPart}`, notes };
}

export const jmeter: Tool = {
  name: 'JMeter',
  runWith: '`-l FILE`, as CSV or XML',
  mind: '`timeStamp` is taken for the start. If yours is the end, add `--columns end=timeStamp`. Transactions and sub-results are left out',
  readers: [readCsv, readXml],
};
