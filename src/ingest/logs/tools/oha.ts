import { csvSource, type Reader, type Tool } from './tool.js';

/** Earlier versions lack Response-delay. */
const HEADER = /^request-start,DNS,DNS\+dialup,(Response-delay,)?request-duration,bytes,status$/;

const readCsv: Reader = ({ lines: [header] }, { values }) => {
  if (!HEADER.test(header!)) return undefined;
  const width = header!.split(',').length;
  return {
    tool: 'oha',
    source: csvSource(width, true),
    fields: {
      start: { label: 'request-start', sql: 'c0', unit: 's' },
      latency: { label: 'request-duration', sql: `c${width - 3}`, unit: 's' },
      outcome: { label: 'status', sql: `c${width - 1}` },
    },
    values,
    wholeLine: new RegExp(`^([^,]*,){${width - 1}}\\d{3}$`),
    notes: ['oha writes no row for a request without a response, so failures may be missing'],
  };
};

export const oha: Tool = {
  name: 'oha',
  runWith: '`--output-format csv`',
  mind: 'A request without a response has no row. With `--latency-correction`, requests seem to end later than they did',
  readers: [readCsv],
};
