// The roles of the columns in a table of runs.

import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { plainName } from '../logs/column-names.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import type { Told } from '../logs/options.js';
import { meaningOf } from '../series/headings.js';
import { isPlainLatency, isResult, isStatisticOrTime } from '../totals/headings.js';
import { type Cells, type Column, hasNoNumber, isNumeric } from './cells.js';
import { repeatsEachValue } from './chosen.js';
import { clockName, hasInstants } from './clock.js';
import { isLatency, measureOfRuns } from './measures.js';
import { option, question } from './questions.js';
import { firstPosition, type MeasureColumn, optionOf, type Roles, rolesOf } from './roles.js';

export interface RunColumns extends Roles {
  /** The extras that stand before the results, and may be parameters without a question. */
  leading: Column[];
  /** The extras that are statistics, such as `stddev`. They are never parameters. */
  statistics: Column[];
}

/** @throws UnclearFile if the headings have two readings */
export function runColumnsOf(table: Cells, told: Told): RunColumns {
  const roles = rolesOf(table, told, measureOfRuns);
  const found = roles.measures.map((measure) => settleOps(table, measure, roles.measures));
  const measures = found.filter((measure) => !found.some((other) => replaces(other, measure, found)));
  const replaced = found.filter((measure) => !measures.includes(measure)).map(({ column }) => column);
  const isFree = (column: Column) => !roles.parameters?.includes(column);
  const isOwnLabel = ({ heading }: Column) =>
    roles.described.block_id && /^(label|source|origin)$/.test(heading);
  const ignored = roles.extras.filter(
    (column) => isFree(column) && (isTimeOrIndex(column) || isOwnLabel(column)),
  );
  const all = [...roles.extras.filter((column) => !ignored.includes(column)), ...replaced];
  const statistics = all.filter(
    (column) =>
      isFree(column) && (isStatistic(column) || replaced.includes(column) || isResult(column.heading)),
  );
  const extras = all.filter((column) => !statistics.includes(column));
  const results = measures.filter(({ role }) => isResult(role) || /count|_s$/.test(role));
  const firstResult = firstPosition(table, results);
  // a number of connections may only follow that of the workers
  const isLeading = (column: Column) =>
    column.heading === DATA_BLOCK
      ? !isNumeric(column)
      : table.columns.indexOf(column) < firstResult &&
        !(roles.described.workers && /conn|thread|client/i.test(column.heading));
  const leading = extras.filter(isLeading);
  const columns = {
    ...roles,
    measures,
    extras,
    leading,
    statistics,
    ignored: [...roles.ignored, ...ignored],
  };
  requireNoStage(table, columns);
  return columns;
}

/** A `time` or an `index` may also be a parameter, and so may a number that only looks like a Unix time. */
function isTimeOrIndex(column: Column): boolean {
  const name = plainName(column.heading);
  if (/^unnamed|(^|_)(date(time)?|timestamp|started|finished)(_|$)/.test(name)) return true;
  if (!hasInstants(column)) return name === 'index' && isNumeric(column) && !repeatsEachValue(column.cells);
  return isNumeric(column) ? clockName(name) !== undefined : !/version|release/.test(name);
}

/** A `start` may be cold or warm. */
function isStatistic(column: Column): boolean {
  const name = plainName(column.heading);
  const mayBeParameter = /^(time|index)$/.test(name) || (/^(start|end)$/.test(name) && !isNumeric(column));
  return isStatisticOrTime(column.heading) && !mayBeParameter;
}

/** `ops` is a number of requests beside a duration or a throughput, and a rate if it has decimals. */
function settleOps({ path }: Cells, measure: MeasureColumn, all: readonly MeasureColumn[]): MeasureColumn {
  const { heading, cells } = measure.column;
  if (!measure.mayBeCount || cells.some((cell) => !hasNoNumber(cell) && !/^\d+$/.test(cell))) return measure;
  const count = { ...measure, role: 'count' };
  if (all.some(({ role, mayBeCount }) => role === 'seconds' || (role === 'throughput' && !mayBeCount)))
    return count;
  throw question(path, `${heading} may be a rate or a count`, {
    'requests per second': option(optionOf(measure), heading),
    'the requests of a run of this length': `${option(optionOf(count), heading)},seconds=60s`,
  });
}

/** Whether one column makes another unnecessary. A plain `latency` says less than a mean, and a transaction has several queries. */
function replaces(better: MeasureColumn, other: MeasureColumn, all: readonly MeasureColumn[]): boolean {
  if (other.isTold || better === other) return false;
  const hasSeconds = all.some(({ role }) => role === 'seconds');
  const toldPair = better.isTold && `${better.role} ${other.role}`;
  if (toldPair === 'throughput count') return other.kind !== ANY_REQUEST && better.kind === ANY_REQUEST;
  if (toldPair === 'count throughput' || toldPair === 'errors failed')
    return hasSeconds && better.kind === other.kind;
  if (better.role !== other.role) return false;
  if (better.kind !== other.kind)
    return Boolean(better.isTold) && isStage(other, all) && better.kind === ANY_REQUEST;
  const isVague = ({ column, mayBeCount }: MeasureColumn) =>
    isPlainLatency(column.heading) || mayBeCount || /qps/i.test(column.heading);
  const isFirstOfLength =
    /seconds|count|attempted/.test(other.role) && all.indexOf(better) < all.indexOf(other);
  return isFirstOfLength || (Boolean(isVague(other)) && !isVague(better));
}

/** If all requests are writes, `write_p50_ms` beside another median is the time of one stage. */
function isStage(measure: MeasureColumn, all: readonly MeasureColumn[]): boolean {
  const isAlike = (other: MeasureColumn) =>
    !isResult(other.role) || other.kind === measure.kind || (other.kind === ANY_REQUEST && isLatency(other));
  return isLatency(measure) && measure.kind !== ANY_REQUEST && all.every(isAlike);
}

function requireNoStage({ path }: Cells, { measures, extras, statistics }: RunColumns): void {
  for (const stage of measures.filter((measure) => !measure.isTold && isStage(measure, measures))) {
    const rival =
      measures.find(({ role, kind }) => role === stage.role && kind !== stage.kind)?.column ??
      [...extras, ...statistics].find(({ heading }) => meaningOf(heading)?.measure === `${stage.role}_ms`);
    if (!rival) continue;
    throw question(
      path,
      `${stage.column.heading} and ${rival.heading} may each be the ${stage.role} latency`,
      {
        [`it is ${rival.heading}`]: option(stage.role, rival.heading),
        [`it is ${stage.column.heading}`]: option(optionOf(stage), stage.column.heading),
      },
    );
  }
}
