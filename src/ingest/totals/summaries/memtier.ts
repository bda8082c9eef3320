import { eachPercentile } from '../../../vocabulary/percentiles.js';
import { kindNamed, NOT_MEASURED, scale, type Total } from '../run.js';
import { numberAt, numberOf, partsFrom, type Summary, type SummaryTool } from './summary.js';

type Fields = Record<string, unknown>;

/** With --run-count, memtier also prints its best and its worst run. These are no trials. */
const SECTION = /^(ALL STATS|AGGREGATED AVERAGE RESULTS)/gm;
const TABLE = /^Type +Ops\/sec/gm;

export const memtier: SummaryTool = {
  name: 'memtier_benchmark',
  sign: /^Type +Ops\/sec|^\d+ +Connections per thread|"(ALL STATS|BEST RUN RESULTS)"\s*:|^\[RUN #\d/m,
  read: (text) =>
    text.trimStart().startsWith('{')
      ? [readJson(text)]
      : partsFrom(text, /^\d+ +Threads$/gm).flatMap(readText),
};

function readText(text: string): Summary[] {
  if (text.includes('BEST RUN RESULTS') && !text.match(SECTION)) return [{ totals: [] }];
  const workers = scale(numberAt(text, /^(\d+) +Threads/m), numberAt(text, /^(\d+) +Connections per/m) ?? 0);
  const seconds = numberAt(text, /^(\d+) +Seconds/m);
  return partsFrom(text, SECTION).map((section) => {
    const [header = '', ...lines] = (partsFrom(section, TABLE)[0] ?? '').split('\n');
    const headings = header.match(/(?:(?:Avg\.|p[\d.]+) )?\S+/g) ?? [];
    const rows = lines.slice(0, lines.findIndex((line) => line.startsWith('Totals')) + 1).map((line) => {
      const cells = line.trim().split(/ +/);
      const fields: Fields = Object.fromEntries(headings.map((heading, i) => [heading, cells[i]]));
      const command = cells[0]?.replace(/s$/, '').toUpperCase();
      const percentiles = eachPercentile(
        ({ name, percent }) => fields[`${name} Latency`] ?? percentileIn(lines, `${command} `, percent),
      );
      return { ...fields, ...percentiles };
    });
    const totals = totalsOf(rows, seconds);
    return { totals, workers, isUnreadable: totals.length === 0 && /^Type +Ops/m.test(section) };
  });
}

/** Older versions print no percentiles, but a cumulative distribution with lines such as `GET 4.200 51.30`. */
function percentileIn(lines: readonly string[], prefix: string, percent: number): string | undefined {
  const steps = lines.filter((line) => line.startsWith(prefix)).map((line) => line.split(/ +/));
  return steps.find(([, , reached]) => Number(reached) >= percent)?.[1];
}

function readJson(text: string): Summary {
  let file: Record<string, Record<string, Fields>>;
  try {
    file = JSON.parse(text.replace(/:\s*-?(nan|inf)\b/g, ': null'));
  } catch {
    return { totals: [], isUnreadable: true };
  }
  const [, section = {}] = Object.entries(file).find(([name]) => name.match(SECTION)) ?? [];
  const configuration: Fields = file['configuration'] ?? {};
  const rows = Object.entries(section).map(([Type, fields]) => {
    const percentiles = fields?.['Percentile Latencies'] as Fields | undefined;
    return { ...fields, Type, ...eachPercentile(({ percent }) => percentiles?.[`p${percent.toFixed(2)}`]) };
  });
  return {
    totals: totalsOf(rows, scale(numberOf(section['Runtime']?.['Total duration']), 0.001) || null),
    workers: scale(numberOf(configuration['threads']), numberOf(configuration['clients']) ?? 0),
    options: Object.fromEntries(
      ['ratio', 'data_size', 'pipeline'].map((name) => [name, configuration[name]?.toString()]),
    ),
  };
}

/** With other commands than GET and SET, only the sum is kept. memtier counts an error as an answer, so failures are not measured. */
function totalsOf(rows: readonly Fields[], seconds: number | null): Total[] {
  const meanOf = (row: Fields) =>
    numberOf(row['Avg. Latency'] ?? row['Average Latency'] ?? row['Latency']) || null;
  const used = rows.filter(
    (row) => (numberOf(row['Ops/sec']) || meanOf(row)) && !/^(Totals|Waits)$/.test(String(row['Type'])),
  );
  const hasKinds = used.length > 0 && used.every((row) => /^[GS]ets$/.test(String(row['Type'])));
  return (hasKinds ? used : rows.filter((row) => row['Type'] === 'Totals')).map((row) => {
    const rate = numberOf(row['Ops/sec']);
    // a bug of memtier: https://github.com/redis/memtier_benchmark/issues/263
    const isRateLost = rate === 0 && meanOf(row) !== null;
    return {
      ...NOT_MEASURED,
      kind: kindNamed(String(row['Type'])) ?? NOT_MEASURED.kind,
      seconds,
      throughput_per_s: isRateLost ? null : rate,
      mean_ms: meanOf(row),
      ...eachPercentile((_, column) => numberOf(row[column]) || null),
      note: isRateLost ? 'memtier printed a rate of 0 although requests were answered' : null,
    };
  });
}
