import type { Fields } from '../layout.js';
import { csvSource, type Tool } from './tool.js';

const HEADING = ' latency raw data: op';
const IS_HEADING = `ends_with(c0, '${HEADING}')`;

/**
 * YCSB writes a block for each name, such as READ or READ-FAILED. Some blocks repeat or sum up others. On standard output, lines with
 * totals such as `[READ], Average, 4000` stand between the blocks.
 */
export const ycsb: Tool = ({ lines }, { values }) => {
  const titleLines = lines.findIndex((line) => line.endsWith(`${HEADING}, timestamp(ms), latency(us)`));
  if (titleLines < 0) return undefined;
  return {
    tool: 'YCSB',
    source: csvSource(3, false),
    titleLines,
    isRequest: `NOT ${IS_HEADING} AND NOT regexp_matches(c0, '^(\\[|Intended-|CLEANUP|VERIFY|READ-MODIFY-WRITE)')`,
    fields: {
      end: { label: 'timestamp(ms)', sql: 'c1', unit: 'ms', isLarge: true },
      ...fieldsOfName(`'-.*'`),
    },
    values: { ...values, ok: undefined },
    refusedIf: {
      sql: `count(*) FILTER (${IS_HEADING}) > count(DISTINCT c0) FILTER (${IS_HEADING})`,
      why: 'has several runs, because YCSB appends to its file, and the pause between them would count as an outage. Give the phases load and run, and each run, a measurement.raw.output_file of their own',
    },
    notes: [],
  };
};

/** go-ycsb writes each success a second time, as TOTAL. */
export const goYcsb: Tool = ({ lines }, { values }) => {
  const titleLines = lines.indexOf('operation,timestamp_us,latency_us');
  if (titleLines < 0) return undefined;
  return {
    tool: 'go-ycsb',
    source: csvSource(3, true),
    titleLines,
    isRequest: `coalesce(c0, '') NOT IN ('TOTAL', 'READ_MODIFY_WRITE')`,
    fields: {
      start: { label: 'timestamp_us', sql: 'c1', unit: 'us', isLarge: true },
      ...fieldsOfName(`'_ERROR$'`),
    },
    values: { ...values, ok: undefined },
    notes: [],
  };
};

/** The name of a failed operation has a suffix, and nothing tells whether the operation took effect. */
function fieldsOfName(suffix: string): Fields {
  return {
    latency: { label: 'latency', sql: 'c2', unit: 'us' },
    error: { label: 'operation', sql: `if(regexp_matches(c0, ${suffix}), c0, NULL)` },
    kind: { label: 'operation', sql: `regexp_replace(c0, ${suffix}, '')` },
  };
}
