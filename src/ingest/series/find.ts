// Reads the time series among the files that have no single requests.

import { counted } from '../../common/counted.js';
import { type AmbiguousColumns, optionName } from '../ambiguous-columns.js';
import { type Head, readHead } from '../logs/head.js';
import type { Refusal } from '../logs/layout.js';
import type { Told } from '../logs/options.js';
import { ONLY_SERIES } from '../logs/recognise.js';
import { shellWord } from '../logs/shell-word.js';
import type { TotalsFile } from '../totals/run.js';
import { isThroughput } from './columns.js';
import { askForThroughput } from './questions.js';
import { type FoundSeries, possibleSeriesIn, seriesIn } from './recognise.js';
import { readSeriesTable } from './table.js';

export type RefusedFile = Refusal & { path: string };

export async function readSeriesFiles(
  paths: readonly string[],
  root: string,
  told: Told,
): Promise<TotalsFile[]> {
  const all: { head: Head; found: FoundSeries }[] = [];
  for (const head of paths.map(readHead)) {
    const found = await seriesIn(head, told);
    if (found) all.push({ head, found });
  }
  const withThroughput = all.filter(({ found }) => found.sample.measures.some(isThroughput));
  const files: TotalsFile[] = [];
  for (const { head, found } of withThroughput.length > 0 ? withThroughput : all)
    files.push({ path: head.path, root, ...(await readSeriesTable(head, found)) });
  return files;
}

export async function unreadSeriesNotes(
  refused: readonly RefusedFile[],
  read: readonly TotalsFile[],
  told: Told,
): Promise<{ about: string; note: string }[]> {
  const [first, ...others] = refused.filter(
    ({ refusal, path }) => refusal === ONLY_SERIES.refusal && !read.some((file) => file.path === path),
  );
  const found = first && (await seriesIn(readHead(first.path), told));
  if (!found) return [];
  const { measures, clock } = found.sample;
  const about = others.length > 0 ? `${first.path} and ${counted(others.length, 'other file')}` : first.path;
  const reason = measures.some(isThroughput)
    ? `beside totals. To read it instead of them, add --columns ${shellWord(`time=${optionName(clock.heading)}`)}`
    : 'without a throughput';
  return [{ about, note: `left out: a time series ${reason}` }];
}

/** Returns the question for the first of some unreadable files that has a rising clock beside numbers. */
export async function askAboutSeries(
  refused: readonly RefusedFile[],
  told: Told,
): Promise<AmbiguousColumns | undefined> {
  for (const { path, isOfTool } of refused) {
    const table = isOfTool ? undefined : await possibleSeriesIn(readHead(path), told);
    if (!table) continue;
    const { heading, times } = table.clock;
    const lacksHeader = /^\d+$/.test(heading) && !Number.isNaN(times[0]);
    const reason = lacksHeader ? 'it has no header' : 'its headings do not confirm that';
    const ofRequests = lacksHeader ? 'start=1:s,latency=2:ms,outcome=3' : 'start=COLUMN:s,latency=COLUMN:ms';
    const problem = `${path} may be a time series, as its column ${heading} rises evenly, but ${reason}. If each row is a request instead, name its columns like this: --columns ${ofRequests}
If it is a run: --columns workers=COLUMN,throughput=COLUMN`;
    const question = askForThroughput(table, problem);
    if (question) return question;
  }
  return undefined;
}
