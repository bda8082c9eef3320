// The runs of an entry of a paper's file, and the rows that its `sql` gives.

import { dirname } from 'node:path';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { selectOnly } from '../../dataset/confined-query.js';
import { literal } from '../../dataset/duck.js';
import type { Dataset } from '../../dataset/open.js';
import { labelFor, type Names, type Offer } from '../../figures/parts/choices.js';
import { commonOffer, relabeller } from '../../figures/parts/text/remaining-labels.js';
import { MAX_ROWS } from '../../notebook/data/queries.js';
import type { DataRow } from '../../notebook/data/rows.js';
import { databasesOf } from '../../results/core/one-database.js';
import { systemOrders } from '../../results/core/system-order.js';
import { faultHint } from '../../results/derived/fault-hint.js';
import { formatFault } from '../../vocabulary/fault-labels.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { STUDY } from '../../vocabulary/shipped-data.js';
import { type ChosenData, ONLY_QUERY } from '../data-or-log.js';
import type { DataPool } from './data.js';
import type { PaperOptions } from './paper-file.js';

/** What all entries of a paper's file share. */
export interface PaperContext {
  file: string;
  pool: DataPool;
}

/** @param given the options of the entry, with the defaults */
export async function chooseRuns(
  { file, pool }: PaperContext,
  given: PaperOptions,
  usualData = STUDY,
): Promise<ChosenData> {
  const { query, data = query ? ONLY_QUERY : usualData, database, where, workers } = given;
  // in two steps, so that entries with other conditions share one import
  const whole = await pool.choose({
    data,
    query,
    queryFolders: [dirname(file)],
    database,
    workers: workers ?? undefined,
  });
  return where ? pool.choose({ data: whole.data, database: whole.database, where, isConfined: true }) : whole;
}

export interface OwnRows {
  dataset: Dataset;
  /** With the option `labels` applied to their texts. */
  rows: DataRow[];
  relabel<T>(value: T): T | string;
  offers: Offer[];
}

export async function ownRows(context: PaperContext, given: PaperOptions): Promise<OwnRows> {
  const { sql = '', labels } = given;
  const source = await chooseRuns(context, given);
  if (source.selection?.hasPartialMatch)
    throw new UserError(
      "where chooses whole runs, and keeps both the reads and the writes of these. Move a condition such as kind = 'write' from where into sql",
    );
  const dataset = await context.pool.openConfined(await withOnlyItsSystems(context, source));
  const rows = await selectOnly<DataRow>(dataset, sql, MAX_ROWS).catch((cause: Error) => {
    throw new UserError(`sql: ${cause.message}`, { cause });
  });
  const hint = await faultHint(dataset, sql);
  if (hint && (rows.length === 0 || hint.startsWith('no run has'))) throw new UserError(`sql: ${hint}`);
  if (rows.length === 0) throw new UserError('sql gives no rows');
  if (hint) say(`warning: ${hint}`);

  // a caption may name a system that was left out
  const leftOut = (await systemOrders(dataset)).ofFile.map((database) => ({
    database,
    database_label: null,
  }));
  const systems = [...(await databasesOf(dataset)), ...leftOut];
  const relabelText = relabeller({ labels }, systems);
  const texts = new Set([
    ...Object.keys(rows[0] ?? {}),
    ...rows.flatMap(Object.values).filter((cell) => typeof cell === 'string'),
  ]);
  const namesOf = (text: string): Names => (text === NO_FAULT ? [text, formatFault(text)] : [text]);
  const relabel = <T>(value: T) =>
    typeof value === 'string' && value ? (labelFor({ labels }, namesOf(value)) ?? relabelText(value)) : value;
  const newTexts = new Map<unknown, string>([...texts].map((text) => [text, relabel(text)]));
  const relabelRow = (row: DataRow) =>
    Object.fromEntries(Object.entries(row).map(([column, cell]) => [column, newTexts.get(cell) ?? cell]));
  const offer: Offer = { options: ['labels'], faults: [], labels: [...texts].map(namesOf) };
  return { dataset, rows: rows.map(relabelRow), relabel, offers: [commonOffer(systems), offer] };
}

/** The option `database` only hides runs from the built-in figures. A query may read any table, so it gets a copy without them. */
async function withOnlyItsSystems({ pool }: PaperContext, { data, database }: ChosenData): Promise<string> {
  if (database === undefined) return data;
  const systems = await databasesOf(await pool.open(data, database));
  if (systems.length === (await databasesOf(await pool.open(data))).length) return data;
  const names = systems.map((system) => literal(system.database ?? 'dqlite'));
  return (await pool.choose({ data, where: `database in (${names.join(', ')})` })).data;
}
