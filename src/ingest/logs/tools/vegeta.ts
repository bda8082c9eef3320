import { zoneOf } from '../dates.js';
import { objectIn } from '../head.js';
import type { OtherColumn } from '../layout.js';
import type { Told } from '../options.js';
import { isNamedAs } from '../other-columns.js';
import { cellsIn } from '../tables.js';
import { csvSource, type Reader, type Tool } from './tool.js';

/** Start, status, latency, bytes out, bytes in, error, body, attack, number; newer versions add the method, the URL and the headers. */
const readCsv: Reader = ({ lines: [first] }, told) => {
  if (!/^\d{19},\d{1,3},\d+,\d+,\d+,/.test(first!)) return undefined;
  // the head may end within the body of the first answer
  const width = cellsIn(first!, ',')[0]?.length === 9 ? 9 : 12;
  return {
    tool: 'vegeta',
    source: csvSource(width, false),
    fields: {
      start: { label: 'timestamp', sql: 'c0', unit: 'ns' },
      latency: { label: 'latency', sql: 'c2', unit: 'ns' },
      outcome: { label: 'code', sql: 'c1' },
      error: { label: 'error', sql: 'c5' },
      ...(width === 12 && { kind: { label: 'method', sql: 'c9' } }),
    },
    otherColumns: attackColumn('c7', told),
    values: told.values,
    notes: [],
  };
};

const readJson: Reader = ({ lines: [first] }, told) => {
  const keys = Object.keys(objectIn(first!) ?? {});
  const hasKeys = ['seq', 'code', 'timestamp', 'latency', 'bytes_out'].every((key) => keys.includes(key));
  if (!hasKeys && !/^\{"attack":".*?","seq":/.test(first!)) return undefined;
  return {
    tool: 'vegeta',
    source: {
      format: 'json',
      types: {
        timestamp: 'VARCHAR',
        latency: 'BIGINT',
        code: 'VARCHAR',
        error: 'VARCHAR',
        method: 'VARCHAR',
        attack: 'VARCHAR',
      },
    },
    fields: {
      start: { label: 'timestamp', sql: '"timestamp"', unit: 'iso' },
      latency: { label: 'latency', sql: 'latency', unit: 'ns' },
      outcome: { label: 'code', sql: 'code' },
      error: { label: 'error', sql: '"error"' },
      kind: { label: 'method', sql: 'method' },
    },
    otherColumns: attackColumn('attack', told),
    values: told.values,
    zone: zoneOf(/"timestamp": ?"([^"]+)"/.exec(first!)?.[1]),
    notes: [],
  };
};

function attackColumn(sql: string, told: Told): OtherColumn[] {
  const { run } = told.columns;
  return [
    {
      label: 'attack',
      sql,
      role: 'attack',
      isTold: run?.name === 'attack',
      mayNameRuns: run?.name !== 'none' && !isNamedAs('ignore', 'attack', told),
    },
  ];
}

export const vegeta: Tool = {
  name: 'vegeta',
  runWith: '`vegeta encode --to csv` or `--to json`',
  mind: 'Its binary output must be converted first',
  readers: [readCsv, readJson],
};
