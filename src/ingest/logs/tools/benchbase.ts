import { csvSource, type Reader, type Tool } from './tool.js';

/** OLTPBench, from which BenchBase comes, has older forms without the name, the worker or the phase. */
const HEADER =
  /^transaction type [^,]*,( ?transaction name,)? ?start time \(microseconds\), ?latency \(microseconds\)/i;

const readRaw: Reader = ({ lines: [header] }, { values }) => {
  const [isRaw, hasName] = HEADER.exec(header!) ?? [];
  if (!isRaw) return undefined;
  const [start, width] = [hasName ? 2 : 1, header!.split(',').length];
  const hasWorker = width > start + 2;
  return {
    tool: 'BenchBase',
    source: csvSource(width, true),
    fields: {
      // despite its heading, the start is Unix time in seconds wherever the worker is written too
      start: { label: 'Start Time', sql: `c${start}`, unit: hasWorker ? 's' : 'us', isLarge: hasWorker },
      latency: { label: 'Latency', sql: `c${start + 1}`, unit: 'us' },
      kind: { label: hasName ? 'Transaction Name' : 'Transaction Type', sql: `c${start - 1}` },
      ...(hasWorker && { client: { label: 'Worker Id', sql: `c${start + 2}` } }),
    },
    values,
    notes: ['BenchBase writes a transaction that failed like one that succeeded, so only waits show a fault'],
  };
};

export const benchBase: Tool = {
  name: 'BenchBase',
  runWith: 'its file `*.raw.csv`; also that of OLTPBench',
  mind: 'A transaction that failed looks like a success, so only waits show a fault',
  readers: [readRaw],
};
