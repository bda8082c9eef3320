import { csvSource, type Tool } from './tool.js';

const HEADER = 'response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset';

export const hey: Tool = ({ lines: [header] }, { values }) => {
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
    notes: [
      'hey writes no row for a request without an answer, nor after the first million, so failures may be missing',
    ],
  };
};
