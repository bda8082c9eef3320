import { UserError } from '../../common/errors.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import type { RunToIngest } from '../run.js';
import { MIN_UNIX_NS } from './dates.js';
import { firstBadRow } from './diagnose.js';
import type { PlainFile } from './plain-file.js';
import { keyChecksOf, rowsSql } from './rows-sql.js';
import { lenientCopyOf } from './survey.js';
import type { Totals } from './totals.js';

/** Threads that each make their own final reads do not end their load at the same moment. */
const MAX_OVERLAP_NS = 1_000_000_000n;

/** The final reads of one part of the table `staged`. */
export interface FinalReads {
  part: number;
  count: number;
  /** When the first was due, on the clock of its file. */
  firstNs: bigint;
}

/**
 * Leaves out the keys of a table whose rows do not bear out its headings: `final` may as well mark a last attempt. Keys that the user has
 * asked for stay, so that their mistakes are refused.
 */
export async function withoutUnfitKeys(duck: Duck, file: PlainFile, copyPath: string): Promise<PlainFile> {
  const { key, value, final, ...fields } = file.layout.fields;
  if (!key || file.layout.isOfToolkit || [key, value, final].some((one) => one?.isTold)) return file;
  const { copy } = await lenientCopyOf(duck, file, copyPath);
  const problem =
    (await firstBadRow(duck, copy, keyChecksOf(copy.layout))) ?? (await whyNotFinal(duck, copy));
  if (!problem) return file;
  const notes = [...file.notes, `its keys and values are not checked: ${problem}`];
  return { ...file, layout: { ...file.layout, fields }, notes };
}

async function whyNotFinal(duck: Duck, { layout, plainPath }: PlainFile): Promise<string | undefined> {
  if (layout.isCaptured) return undefined;
  const [early] = await runSql<{ ns: bigint }>(
    duck,
    `SELECT max(row_due_ns) FILTER (NOT row_final) - min(row_due_ns) FILTER (row_final) AS ns FROM (${rowsSql(layout, [plainPath], 'lenient')})
     GROUP BY ${layout.fields.run?.sql ?? '()'} HAVING ns > ${MAX_OVERLAP_NS} LIMIT 1`,
  );
  return early && overlapWords(early.ns);
}

const overlapWords = (ns: bigint): string =>
  `expected the final reads after all other requests, but the load goes on for ${(Number(ns) / 1e9).toFixed(1)} s after the first: mark only the reads that follow the load`;

/** Moves the final reads out of the table `staged`, because they tell neither the length nor the rate of a load. */
export async function setFinalReadsAside(duck: Duck): Promise<FinalReads[]> {
  await duck.connection.run(
    'CREATE TABLE final_reads AS FROM staged WHERE final; DELETE FROM staged WHERE final',
  );
  return runSql<FinalReads>(
    duck,
    'SELECT part, count(*)::INTEGER AS count, min(due_ns) AS "firstNs" FROM final_reads GROUP BY part',
  );
}

/**
 * Puts the final reads of a run back, and ends its load before them: a dataset knows them by that.
 * @param times `offsetNs` turns the times of the load's files into Unix time, in which it began at `startNs`
 * @throws UserError if the load goes on after them
 */
export async function restoreFinalReads(
  duck: Duck,
  run: RunToIngest,
  reads: readonly FinalReads[],
  { lastDueNs, offsetNs, startNs }: Pick<Totals, 'lastDueNs'> & { offsetNs: bigint; startNs: bigint },
): Promise<void> {
  // those that the toolkit has made are in Unix time, whatever clock the load has
  const [firstNs] = reads
    .map((one) => one.firstNs - (one.firstNs >= MIN_UNIX_NS ? offsetNs : 0n))
    .sort((a, b) => Number(a - b));
  if (firstNs === undefined) return;
  if (lastDueNs - firstNs > MAX_OVERLAP_NS && run.log!.startNs === undefined)
    throw new UserError(`${run.folder}: ${overlapWords(lastDueNs - firstNs)}`);
  run.row.duration_s = Math.min(run.row.duration_s, Number((firstNs + offsetNs - startNs) / 1000n) / 1e6);
  await duck.connection.run(
    `INSERT INTO staged BY NAME SELECT COLUMNS(lambda name: name <> 'due_ns'), due_ns - if(due_ns >= ${MIN_UNIX_NS}, ${offsetNs}, 0) AS due_ns
     FROM final_reads WHERE part IN (${reads.map(({ part }) => part).join(', ')})`,
  );
}
