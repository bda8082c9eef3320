import { UserError } from '../../../common/errors.js';
import type { Fields } from '../layout.js';
import { csvSource, type Reader, type Tool } from './tool.js';

const HEADING = ' latency raw data: op';
const IS_HEADING = `ends_with(c0, '${HEADING}')`;

/**
 * YCSB writes a block for each name, such as READ or READ-FAILED. Some blocks repeat or sum up others. On standard output, lines with
 * totals such as `[READ], Average, 4000` stand between the blocks. With `hdrhistogram+raw`, each name begins with `Raw`.
 */
const readRaw: Reader = ({ path, lines }, { values, split }) => {
  const titleLines = lines.findIndex((line) => line.endsWith(`${HEADING}, timestamp(ms), latency(us)`));
  if (titleLines < 0) return undefined;
  return {
    tool: 'YCSB',
    source: csvSource(3, false),
    titleLines,
    isRequest: `NOT ${IS_HEADING} AND NOT regexp_matches(c0, '^(Raw)?(\\[|Intended-|TX-|CLEANUP|VERIFY|READ-MODIFY-WRITE)')`,
    fields: {
      end: { label: 'timestamp(ms)', sql: 'c1', unit: 'ms', isLarge: true },
      ...fieldsOfName(`'-.*'`),
    },
    values: { ...values, ok: undefined },
    notes: [],
    async survey(file) {
      const repeated = await file.query(
        `SELECT c0 FROM file WHERE ${IS_HEADING} GROUP BY c0 HAVING count(*) > 1`,
      );
      if (repeated.length === 0 || split) return {};
      throw new UserError(
        `${path} has several runs, because YCSB appends to its file, and the pause between them would count as an outage. Give the phases load and run, and each run, a measurement.raw.output_file of their own, or add --split with the shortest pause, such as --split 2s`,
      );
    },
  };
};

/** go-ycsb writes each success a second time, as TOTAL. */
const readGoRaw: Reader = ({ lines }, { values }) => {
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
    kind: {
      label: 'operation',
      sql: `regexp_replace(if(starts_with(c0, 'Raw'), c0[4:], c0), ${suffix}, '')`,
    },
  };
}

export const ycsb: Tool = {
  name: 'YCSB',
  runWith: '`-p measurementtype=raw -p measurement.raw.output_file=FILE`',
  mind: 'It appends to the file: give each phase and run a file of its own',
  readers: [readRaw],
};

export const goYcsb: Tool = {
  name: 'go-ycsb',
  runWith: '`-p measurementtype=raw -p measurement.output_file=FILE`',
  mind: 'It writes each success twice; the rows `TOTAL` are left out',
  readers: [readGoRaw],
};
