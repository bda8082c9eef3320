import { unitOfUnixTime, zoneOf } from '../dates.js';
import { objectIn } from '../head.js';
import type { Layout, TimeField } from '../layout.js';
import type { Told } from '../options.js';
import { csvSource, type Reader, type Tool } from './tool.js';

const TAGS = ['expected_response', 'status', 'error', 'method'] as const;

const readCsv: Reader = ({ lines: [header, first = ''] }, told) => {
  if (!header!.startsWith('metric_name,timestamp,metric_value')) return undefined;
  const names = header!.split(',');
  const time = first.split(',')[1] ?? '';
  // K6_CSV_TIME_FORMAT chooses the unit, and the file does not name the choice
  const unit = unitOfUnixTime(time) ?? 'iso';
  const tag = (name: string) => (names.includes(name) ? `c${names.indexOf(name)}` : 'NULL::VARCHAR');
  return {
    ...layoutOf('c0', { label: 'timestamp', sql: 'c1', unit, isLarge: true }, 'c2', tag, told),
    source: csvSource(names.length, true),
    zone: unit === 'iso' ? zoneOf(time) : undefined,
  };
};

const readJson: Reader = ({ lines }, told) => {
  const { type, metric, data } = objectIn(lines[0]!) ?? {};
  if ((type !== 'Metric' && type !== 'Point') || !metric || !data) return undefined;
  const tags = TAGS.map((name) => `${name} VARCHAR`).join(', ');
  const layout = layoutOf(
    'metric',
    { label: 'time', sql: 'data.time', unit: 'iso' },
    'data.value',
    (name) => `data.tags.${name}`,
    told,
  );
  return {
    ...layout,
    source: {
      format: 'json',
      types: {
        type: 'VARCHAR',
        metric: 'VARCHAR',
        data: `STRUCT("time" VARCHAR, value DOUBLE, tags STRUCT(${tags}))`,
      },
    },
    isRequest: `type = 'Point' AND ${layout.isRequest}`,
    zone: zoneOf(/"time": ?"([^"]+)"/.exec(lines.slice(0, 5).join())?.[1]),
  };
};

/** k6 writes a dozen metrics for each request, all with the time of its end. */
function layoutOf(
  metric: string,
  end: TimeField,
  value: string,
  tag: (name: (typeof TAGS)[number]) => string,
  { values }: Told,
): Omit<Layout, 'source'> {
  const isDropped = `${metric} = 'dropped_iterations'`;
  const outcome = `CASE WHEN ${isDropped} THEN 'dropped' WHEN ${tag('expected_response')} = 'true' THEN 'ok'
    WHEN ${tag('expected_response')} = 'false' AND ${tag('status')} BETWEEN '100' AND '399' THEN 'error' ELSE ${tag('status')} END`;
  return {
    tool: 'k6',
    // a larger number of dropped iterations is what an executor had left when its time was up: these were never due
    isRequest: `(${metric} = 'http_req_duration' OR (${isDropped} AND TRY_CAST(${value} AS DOUBLE) = 1))`,
    fields: {
      end,
      latency: { label: 'value', sql: `if(${isDropped}, NULL, ${value})`, unit: 'ms' },
      outcome: { label: 'status', sql: outcome },
      error: { label: 'error', sql: tag('error') },
      kind: { label: 'method', sql: tag('method') },
    },
    values: { ...values, ok: values.ok && ['ok', ...values.ok] },
    notes: [],
  };
}

export const k6: Tool = {
  name: 'k6',
  runWith: '`--out json=FILE` or `--out csv=FILE`',
  mind: 'The CSV has whole seconds, unless `K6_CSV_TIME_FORMAT=unix_micro`. Only HTTP requests are read, without their time to connect',
  readers: [readCsv, readJson],
};
