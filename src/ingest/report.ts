import { counted } from '../common/counted.js';
import { hasFlag, MAX_LOAD_LAG_MS } from '../vocabulary/flags.js';
import type { IngestReport } from './ingest.js';

export function describeIngest(
  { runs, sources, ignored, notes, onlyTotals = [], withSeries = [], reading }: IngestReport,
  out: string,
): string {
  const sum = (column: 'lines' | 'lines_kept' | 'lines_layout' | 'lines_cut' | 'lines_refused'): number =>
    sources.reduce((total, source) => total + source[column], 0);
  const count = (status: string): number => runs.filter((run) => run.status === status).length;
  const format = (value: number): string => value.toLocaleString('en-US');
  const lines = notes.map(({ about, note }) => `note: ${about}: ${note}`);
  if (reading) lines.unshift(reading.trimEnd());
  const setBackRuns = runs.filter((run) => hasFlag(run, 'clock_stepped_back'));
  if (setBackRuns.length > 0)
    lines.push(
      `note: in ${counted(setBackRuns.length, 'run')} the clock was set back by under 1 s (see the flag clock_stepped_back)`,
    );
  const lateRuns = runs.filter((run) => hasFlag(run, 'load_behind'));
  if (lateRuns.length > 0)
    lines.push(
      `note: in ${counted(lateRuns.length, 'run')} the load fell over ${MAX_LOAD_LAG_MS} ms behind its schedule (see the flag load_behind): use a lower rate, or a quieter machine`,
    );
  const examples = [...ignored.slice(0, 3), ...(ignored.length > 3 ? ['…'] : [])].join(', ');
  if (examples) lines.push(`note: ignored ${counted(ignored.length, 'other file')}: ${examples}`);
  for (const run of runs) {
    if (run.status !== 'complete') lines.push(`note: ${run.run_id}: ${run.status}: ${run.status_reason}`);
  }
  const totalsCount = onlyTotals.length;
  lines.push(
    `${counted(runs.length, 'run')}: ${format(count('complete'))} complete, ${format(count('partial'))} partial, ${format(count('failed'))} failed`,
  );
  if (withSeries.length > 0)
    lines.push(
      `${counted(withSeries.length, 'run has', 'runs have')} a time series but no single requests, so lost writes are not measured`,
    );
  if (totalsCount > withSeries.length)
    lines.push(
      `only the totals of ${counted(totalsCount - withSeries.length, 'run')} are known, so lost writes are not measured, nor outages unless they are stated`,
    );
  if (totalsCount < runs.length)
    lines.push(
      `${format(sum('lines'))} lines read from ${counted(sources.length - totalsCount, 'file')} = ${format(sum('lines_kept'))} operations or attempts kept + ${format(sum('lines_layout'))} lines of layout (headers, comments, blank lines, other metrics) + ${counted(sum('lines_cut'), 'incomplete last line')} + ${format(sum('lines_refused'))} lines left out because their run failed`,
    );
  lines.push(`dataset written to ${out}`);
  return `${lines.join('\n')}\n`;
}
