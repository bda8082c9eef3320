import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { textTable } from '../../common/table.js';
import type { Row } from '../../dataset/schema.js';
import { copiedRuns } from '../../results/core/copies.js';
import type { Queryable } from '../../results/core/query.js';
import { type Mean, performanceMeans } from '../../results/performance/means.js';
import { allRuns } from '../../results/runs/run.js';
import { CALIBRATION_SCENARIO } from '../../vocabulary/workloads.js';
import { commaList, shareWords } from '../words.js';
import { byRoleAndFault, hasShares, meanCells } from './performance.js';
import { type FindingsRow, filledColumns } from './table.js';

/** Returns the means of `performance` as a table for the terminal, with their notes, and the runs that are in no mean. */
export async function performanceText(data: Queryable): Promise<string> {
  const all = (await performanceMeans(data)).toSorted(byRoleAndFault);
  const { marksOf, lines } = footnotes(all);
  const rows = all.map((one) => {
    const share = hasShares(one) ? one.shares.throughput_per_s : null;
    return {
      ...meanCells(one),
      'throughput of baseline': share && shareWords(share.value),
      note: marksOf(one) || null,
    };
  });
  const table = rows.length > 0 ? textTable<FindingsRow>(filledColumns(rows), rows) : '';
  return [table, lines, await leftOutLines(data, all)].filter(Boolean).join('\n');
}

/** Numbers the notes of some rows, because they are too long for a line of a table. */
export function footnotes(all: readonly Pick<Mean, 'notes'>[]) {
  const distinct = [...new Set(all.flatMap(({ notes }) => notes))];
  const markOf = (note: string) => `[${distinct.indexOf(note) + 1}]`;
  return {
    marksOf: ({ notes }: Pick<Mean, 'notes'>) => notes.map(markOf).join(' '),
    lines: distinct.map((note) => `${markOf(note)} ${note}\n`).join(''),
  };
}

async function leftOutLines(data: Queryable, all: readonly Mean[]): Promise<string> {
  const copies = await copiedRuns(data);
  const inMeans = new Set(all.flatMap(({ rows }) => rows.map(({ run_id }) => run_id)));
  const leftOut = (await allRuns(data)).filter(({ run_id }) => !inMeans.has(run_id));
  return [...groupBy(leftOut, (run) => (copies.has(run.run_id) ? 'a copy of another run' : whyLeftOut(run)))]
    .map(
      ([why, same]) =>
        `Left out, ${counted(same.length, 'run')} (${why}): ${same.map(({ run_id }) => run_id).join(', ')}\n`,
    )
    .join('');
}

function whyLeftOut(run: Row<'runs'>): string {
  if (run.status !== 'complete') return commaList(run.status, run.status_reason);
  if (run.repeated) return 'another run stands for it';
  if (run.scenario === CALIBRATION_SCENARIO) return 'only measured the capacity';
  if (run.fault_confirmed === false) return 'the fault was not confirmed';
  return 'no request in the time that counts, or too few trials confirmed the fault';
}
