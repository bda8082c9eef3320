import { objectIn } from '../head.js';
import type { Layout, TimeField, Unit } from '../layout.js';
import type { Told } from '../options.js';
import { zoneOf } from '../table.js';
import { csvSource, type Tool } from './tool.js';

const TAGS = ['expected_response', 'status', 'error', 'method'] as const;

/** K6_CSV_TIME_FORMAT chooses among these, and the file does not name the choice. All are Unix time, so the digits tell. */
const UNIT_OF_DIGITS: Readonly<Record<number, Unit>> = { 10: 's', 13: 'ms', 16: 'us', 19: 'ns' };

export const k6Csv: Tool = ({ lines: [header, first = ''] }, told) => {
  if (!header!.startsWith('metric_name,timestamp,metric_value')) return undefined;
  const names = header!.split(',');
  const time = first.split(',')[1] ?? '';
  const unit = (/^\d+$/.test(time) && UNIT_OF_DIGITS[time.length]) || 'iso';
  const tag = (name: string) => (names.includes(name) ? `c${names.indexOf(name)}` : 'NULL::VARCHAR');
  return {
    ...layoutOf('c0', { label: 'timestamp', sql: 'c1', unit, isLarge: true }, 'c2', tag, told),
    source: csvSource(names.length, true),
    zone: unit === 'iso' ? zoneOf(time) : undefined,
  };
};

export const k6Json: Tool = ({ lines }, told) => {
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
