import { eachPercentile } from '../../../vocabulary/percentiles.js';
import { kindNamed, NOT_MEASURED, scale, type Total } from '../run.js';
import { numberAt, type Summary, type SummaryTool } from './summary.js';

const SAMPLE_NOTE =
  'only its summary is read, and not the per-second table of --sample. --query can read that table as a time series';

export const etcd: SummaryTool = {
  name: 'etcd’s benchmark',
  // the summary of hey is alike, but has no full stops
  sign: /^\s+Total:\s+[\d.]+ secs\.$|^Error distribution:(?<!Summary:[\s\S]*)\n +\[\d+\]\t/m,
  read(text) {
    const runs: Summary[] = [];
    const parts = withEmptySummaries(text).split(/^ *Summary: *$/m);
    for (const [i, part] of parts.slice(1).entries()) {
      const before = parts[i] ?? '';
      // only txn-mixed and range tell what they sent, unless the command was saved too
      const [, ofMixed, ofCommand] =
        /^Total (Read|Write) Ops|\bbench(?:mark\b.*?| with \w+) (put|range)\b/m.exec(before) ?? [];
      const totals = totalsIn(part, ofMixed ?? ofCommand ?? '');
      const last = runs.at(-1);
      if (ofMixed === 'Write' && last?.totals.every(({ kind }) => kind === 'read'))
        last.totals.push(...totals);
      else
        runs.push({
          totals,
          workers: numberAt(before, /--clients[= ](\d+)/),
          isUnreadable: totals.length === 0,
        });
    }
    return text.includes('Sample in one second')
      ? runs.map((run) => ({ ...run, notes: [SAMPLE_NOTE] }))
      : runs;
  },
};

/** Without any success, the report has only its errors. This gives it the heading that it lacks. */
function withEmptySummaries(text: string): string {
  let hasSummary = false;
  return text.replace(/^ *(Summary:|Error distribution:|Total \w+ Ops)/gm, (line, heading) => {
    const isAlone = heading === 'Error distribution:' && !hasSummary;
    hasSummary = heading === 'Summary:';
    return isAlone ? `Summary:\n${line}` : line;
  });
}

/** Its rate and its latencies are those of the successes. */
function totalsIn(text: string, operation: string): Total[] {
  const kind = kindNamed(operation) ?? NOT_MEASURED.kind;
  if (/^\s*Error distribution:/.test(text))
    return [{ ...NOT_MEASURED, kind, throughput_per_s: 0, note: 'all requests failed' }];
  const seconds = numberAt(text, /Total:\s+([\d.]+) secs/);
  const rate = numberAt(text, /Requests\/sec:\s+([\d.e+]+)/);
  if (!seconds || rate === null) return [];
  const latency = (label: string) => {
    const [, amount, unit] = new RegExp(`\\s${label}\\s+([\\d.e+-]+) (secs|ms)`).exec(text) ?? [];
    return scale(Number(amount), unit === 'ms' ? 1 : 1000) || null;
  };
  const errors = [...text.matchAll(/^ +\[(\d+)\]\s/gm)].reduce((sum, [, count]) => sum + Number(count), 0);
  return [
    {
      ...NOT_MEASURED,
      kind,
      seconds,
      throughput_per_s: rate,
      failed_per_s: /(Latency|Error) distribution:/.test(text) ? errors / seconds : null,
      mean_ms: latency('Average:'),
      ...eachPercentile(({ percent }) => latency(`${percent}% in`)),
    },
  ];
}
