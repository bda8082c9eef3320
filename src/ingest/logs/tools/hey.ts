import { csvSource, type Reader, type Tool } from './tool.js';

const HEADER = 'response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset';

const readCsv: Reader = ({ lines: [header] }, { values }) => {
  if (header !== HEADER) return undefined;
  return {
    tool: 'hey',
    source: csvSource(8, true),
    fields: {
      start: { label: 'offset', sql: 'c7', unit: 's' },
      latency: { label: 'response-time', sql: 'c0', unit: 's' },
      outcome: { label: 'status-code', sql: 'c6' },
    },
    values,
    wholeLine: /^([^,]*,){7}\d+\.\d{4}$/,
    notes: [
      'hey writes no row for a request without a response, nor after the first million, so failures may be missing',
    ],
  };
};

export const hey: Tool = {
  name: 'hey',
  runWith: '`-o csv`',
  mind: 'A request without a response has no row',
  readers: [readCsv],
};
