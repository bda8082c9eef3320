// Asks about a log without an outcome, if another of its columns may be one.

import { requireDecoded } from '../../common/read-text.js';
import type { Duck } from '../../dataset/duck.js';
import { UnclearFile } from '../unclear-file.js';
import type { Field } from './layout.js';
import { isKnownFailure, isNoError, isUsualSuccess } from './meanings.js';
import { type PlainFile, plainFileOf } from './plain-file.js';
import { cellSql } from './row-groups.js';
import { isHeaderSql } from './rows-sql.js';
import { optionName, shellWord } from './shell-word.js';
import { wholeFile } from './survey.js';

/** A chosen limit. */
const FEW_VALUES = 10;
const SHOWN_VALUES = 4;

interface ValueCount {
  value: string;
  rows: number;
  allRows: number;
}

/** @throws UnclearFile if a log has no outcomes, but another column may tell them */
export async function requireNoHiddenOutcome(duck: Duck, file: PlainFile, copyPath: string): Promise<void> {
  const { fields, otherColumns = [], isCaptured, isOutcomeTold } = file.layout;
  if (fields.outcome || fields.error || isCaptured || isOutcomeTold) return;
  const ofRuns = fields.run?.label.split(', ') ?? [];
  const unused = otherColumns.filter(({ mayBeOutcome, label }) => mayBeOutcome && !ofRuns.includes(label));
  const suspects: string[] = [];
  for (const column of [...unused, ...(fields.kind ? [fields.kind] : [])]) {
    // the copy has one kind of line end, and no bytes that are not UTF-8
    const counts = await commonestValues(duck, file, column).catch(async () =>
      commonestValues(duck, await plainFileOf(file, copyPath, true), column),
    );
    const values = counts.map(({ value }) => value);
    const hasFailure = values.some((value) => /\p{L}/u.test(value) && isKnownFailure(value, {}, false));
    if (!hasFailure && (column === fields.kind || !variesLittle(counts))) continue;
    requireDecoded(values.slice(0, 1), file.path);
    suspects.push(describe(column, values));
  }
  if (suspects.length > 0)
    throw new UnclearFile(
      file.path,
      `${file.path} has no column outcome, but another may tell which requests failed:\n${suspects.join('\n')}\nIf all requests succeeded, add --columns outcome=none`,
    );
}

/** An outcome has a few values, or else a usual one beside all sorts of messages. */
function variesLittle(counts: readonly ValueCount[]): boolean {
  const [commonest, second] = counts;
  if (!commonest || !second || commonest.rows === 1) return false;
  return counts.length <= FEW_VALUES || commonest.rows >= commonest.allRows / 4;
}

function describe({ label }: Field, values: readonly string[]): string {
  const shown = values.slice(0, SHOWN_VALUES).map((value) => JSON.stringify(value.slice(0, 40)));
  const subject = `  ${label} has ${shown.join(', ')}`;
  const name = optionName(label);
  const usual = values.filter(isUsualSuccess);
  if (usual.length === 0 && values.includes('') && values.filter(isNoError).length === 1)
    return `${subject}. If a value marks a failure, add --columns ${shellWord(`error=${name}`)}`;
  const [likeliest = 'VALUE'] = values.filter((value) => value && !isKnownFailure(value, {}, false));
  const successes = usual.join('+') || likeliest;
  return `${subject}. If it is the outcome, name it and its successes: --columns ${shellWord(`outcome=${name}`)} --values ${shellWord(`ok=${successes}`)}`;
}

function commonestValues(duck: Duck, file: PlainFile, column: Field): Promise<ValueCount[]> {
  const { due, start, end } = file.layout.fields;
  const isRequest = `${cellSql(due ?? start ?? end ?? column)} <> '' AND NOT ${isHeaderSql(file.layout)}`;
  return wholeFile(duck, file, 'columns').query<ValueCount>(
    `SELECT ${cellSql(column)} AS value, count(*)::DOUBLE AS rows, (sum(count(*)) OVER ())::DOUBLE AS "allRows"
     FROM file WHERE ${isRequest} GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT ${FEW_VALUES + 1}`,
  );
}
