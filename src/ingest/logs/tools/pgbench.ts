import { groupBy } from '../../../common/group.js';
import type { Reader, Tool } from './tool.js';

/** Client, transaction, latency in µs or a word, script, the end in s and µs; then the lag with --rate, and the retries with --max-tries. */
const LINE = /^\d{1,6} \d+ (\d+|skipped|failed|serialization|deadlock) \d+ \d{9,10} \d{1,6}( -?\d+){0,2}$/;

/** Waking up for a transaction takes more µs than this, and few transactions are tried again so often. */
const MIN_USUAL_LAG_US = 10;

/** A few gaps may be lines that were lost. */
const MIN_GAPS = 10;

/** Each client numbers its transactions. A log that another program wrote may number those of all clients together. */
function isSample(rows: readonly string[][]): boolean {
  const gapsIn = (some: readonly string[][]) => {
    const numbers = new Set(some.map((row) => Number(row[1])));
    return [...numbers].filter((number) => !numbers.has(number + 1)).length - 1;
  };
  const isNumberedTogether =
    new Set(rows.map((row) => row[1])).size === rows.length && gapsIn(rows) < MIN_GAPS;
  const clients = [...groupBy(rows, ([client]) => client).values()];
  return !isNumberedTogether && clients.reduce((sum, own) => sum + gapsIn(own), 0) >= MIN_GAPS;
}

const readLog: Reader = ({ lines }, told) => {
  if (!LINE.test(lines[0]!)) return undefined;
  const rows = lines.map((line) => line.split(' '));
  if (isSample(rows))
    return {
      refusal:
        'has only a sample of the transactions of pgbench, as the gaps in their numbers show, so its rates would be too low. Give what pgbench printed, which has the totals, or run it without --sampling-rate',
      isOfTool: true,
    };
  const width = rows[0]!.length;
  const sent = rows.filter((row) => /^\d/.test(row[2] ?? ''));
  const looksLikeLag =
    rows.some((row) => row[2] === 'skipped') ||
    sent.filter((row) => Number(row[6]) >= MIN_USUAL_LAG_US).length * 2 >= sent.length;
  const isTold = told.columns.lag ?? told.columns.retries;
  const hasLag = width === 8 || (width === 7 && (isTold ? told.columns.lag !== undefined : looksLikeLag));
  const isWord = `c2 >= 'a'`;
  return {
    tool: 'pgbench',
    source: {
      format: 'csv',
      separator: ' ',
      quote: '',
      width,
      hasHeader: false,
      types: { c4: 'BIGINT', c5: 'BIGINT', c6: 'BIGINT' },
    },
    fields: {
      end: {
        label: 'time_epoch',
        sql: 'TRY(c4::BIGINT * 1000000 + c5::BIGINT)',
        unit: 'us',
        isLarge: true,
      },
      latency: { label: 'time', sql: `if(${isWord}, NULL, c2)`, unit: 'us' },
      // pgbench only logs a failure after it has rolled the transaction back
      outcome: {
        label: 'time',
        sql: `CASE WHEN c2 = 'failed' THEN 'aborted' WHEN ${isWord} THEN c2 ELSE 'ok' END`,
      },
      client: { label: 'client_id', sql: 'c0' },
      ...((told.values.read ?? told.values.write) && { kind: { label: 'script_no', sql: 'c3' } }),
    },
    lagNs: hasLag ? 'TRY(c6::BIGINT * 1000)' : undefined,
    values: { read: told.values.read, write: told.values.write },
    notes:
      width === 7 && !isTold && !hasLag
        ? [
            'its seventh field is taken for the retries of --max-tries. If it is the lag of --rate, add --columns lag=7',
          ]
        : [],
  };
};

export const pgbench: Tool = {
  name: 'pgbench',
  runWith: '`--log`; with `--rate` it is an open loop',
  mind: 'The log just stops when the server dies: give `--duration`. The files of its threads are one run. `--values read=0,write=1` names its scripts',
  readers: [readLog],
};
