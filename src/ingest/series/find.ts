// Reads the time series among the files that have no single requests.

import { counted } from '../../common/counted.js';
import type { AmbiguousColumns } from '../ambiguous-columns.js';
import { readHead } from '../logs/head.js';
import type { Refusal } from '../logs/layout.js';
import type { Told } from '../logs/options.js';
import { ONLY_SERIES } from '../logs/recognise.js';
import type { TotalsFile } from '../totals/find.js';
import { askForThroughput } from './questions.js';
import { possibleSeriesIn, seriesIn } from './recognise.js';
import { readSeriesTable } from './table.js';

export async function readSeriesFiles(
  paths: readonly string[],
  root: string,
  told: Told,
): Promise<TotalsFile[]> {
  const files: TotalsFile[] = [];
  for (const path of paths) {
    const head = readHead(path);
    const found = await seriesIn(head, told);
    if (found) files.push({ path, root, ...(await readSeriesTable(head, found, told)) });
  }
  return files;
}

export function unreadSeriesNotes(
  refused: readonly (Refusal & { path: string })[],
  read: readonly TotalsFile[],
): { about: string; note: string }[] {
  const [first, ...others] = refused.filter(
    ({ refusal, path }) => refusal === ONLY_SERIES.refusal && !read.some((file) => file.path === path),
  );
  if (!first) return [];
  const about = others.length > 0 ? `${first.path} and ${counted(others.length, 'other file')}` : first.path;
  return [
    {
      about,
      note: 'left out: a time series beside other results. To read the series instead, give only its file, or add --columns time=NAME',
    },
  ];
}

/** Returns the question for the first of some unreadable files that has a rising clock beside numbers. */
export async function askAboutSeries(
  refused: readonly (Refusal & { path: string })[],
  told: Told,
): Promise<AmbiguousColumns | undefined> {
  for (const { path, isOfTool } of refused) {
    const table = isOfTool ? undefined : await possibleSeriesIn(readHead(path), told);
    if (!table) continue;
    const { heading } = table.clock;
    const reason = /^\d+$/.test(heading) ? 'it has no header' : 'its headings do not confirm that';
    const problem = `${path} may be a time series, as its column ${heading} rises evenly, but ${reason}.
If each row is a request instead, name its columns like this: --columns start=COLUMN:s,latency=COLUMN:ms. If it is a run: --columns workers=COLUMN,throughput=COLUMN`;
    const question = askForThroughput(table, problem);
    if (question) return question;
  }
  return undefined;
}
