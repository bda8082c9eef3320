// Drafts a query for the user to edit. A comment states each assumption. Where there is no likely reading, the query does not run.

import { literal } from '../../dataset/duck.js';
import { UNIT_SETTING } from '../../vocabulary/data-rate.js';
import { findColumn, unitIn } from '../logs/column-names.js';
import { unitOfUnixTime } from '../logs/dates.js';
import { UNIT_NS, type Unit } from '../logs/layout.js';
import { FAILURE_WORD, isUsualSuccess } from '../logs/meanings.js';
import { clockName } from '../series/clock.js';
import { dataRateUnit } from '../series/data-rate.js';
import { evenness, usualStep } from '../series/groups.js';
import { ALL_REQUESTS, meaningOf } from '../series/headings.js';
import { differencesOf } from '../series/numbers.js';
import { isPlainLatency, measureIn } from '../totals/headings.js';
import type { Shape, UnclearFile } from '../unclear-file.js';
import { DESCRIPTIONS, MEASURES, standardNameNear } from './columns.js';
import { type FileColumn, type FileView, nameSql } from './file-columns.js';

interface Item {
  name: string;
  sql: string;
  comment?: string;
  /** For a clock: the usual time between its rows, in seconds. */
  stepS?: number;
}

export function draftQuery({ source, columns, hasSeveralFiles }: FileView, { likely }: UnclearFile): string {
  const clock = likely.shape === 'runs' ? undefined : findClock(columns);
  const others = columns.filter((column) => column !== clock);
  const hasLatencies = withRole(others, 'latency') && !others.some(isThroughput);
  const shape = clock ? (likely.shape ?? (hasLatencies ? 'requests' : 'series')) : 'runs';
  const itemsOverTime = shape === 'requests' ? requestItems : seriesItems;
  const results = clock ? itemsOverTime(clock, others) : measureItems('runs', others);
  const failing = columns.find(({ name }) => name === likely.failure?.heading);
  if (failing && likely.failure) results.push(outcomeItem(failing, likely.failure.words));
  const free = others.filter(({ sql }) => !results.some((item) => item.sql.split(/[\s(),]+/).includes(sql)));
  const parameters = free.filter(
    (column) => likely.parameters?.includes(column.name) ?? isParameter(column, shape),
  );
  const file = {
    name: 'file',
    sql: 'filename',
    comment: 'each file is a configuration; regexp_extract takes parts of its name',
  };
  const describing = [...(hasSeveralFiles ? [file] : []), ...describingItems(free, parameters, shape)];
  const items = [...describing, ...results];
  const lines = items.map(({ name, sql, comment }, i) => {
    const comma = i < items.length - 1 ? ',' : '';
    return `  ${sql === name ? name : `${sql} as ${name}`}${comma}${comment ? `  -- ${comment}` : ''}`;
  });
  const partition =
    describing.length > 0 ? `partition by ${describing.map(({ sql }) => sql).join(', ')} ` : '';
  const window = items.some(({ sql }) => sql.includes(' over run'))
    ? [`window run as (${partition}order by ${clock?.sql})`]
    : [];
  return ['select', ...lines, `from ${source}`, ...window].join('\n');
}

/** Where a word for success occurs, any other value is a failure. */
function outcomeItem({ sql }: FileColumn, words: readonly string[]): Item {
  const successes = words.filter(isUsualSuccess);
  const listed =
    successes.length > 0
      ? successes
      : words.filter((word) => FAILURE_WORD.test(word) || /^[45]\d\d$/.test(word));
  const [ifListed, otherwise] = successes.length > 0 ? ['ok', 'error'] : ['error', 'ok'];
  return {
    name: 'outcome',
    sql: `if(lower(trim(${sql})) in (${listed.map(literal).join(', ')}), '${ifListed}', '${otherwise}')`,
    comment: `its values: ${JSON.stringify(words.slice(0, SHOWN_WORDS))}`,
  };
}

const SHOWN_WORDS = 8;

const numbersOf = ({ values }: FileColumn): number[] => values.filter((value) => typeof value === 'number');
const isNumeric = (column: FileColumn): boolean => numbersOf(column).length > 0;
const isThroughput = (column: FileColumn): boolean =>
  isNumeric(column) &&
  meaningOf(column.name)?.measure === 'throughput_per_s' &&
  findColumn([column.name], 'outcome') < 0;

function withRole(
  columns: readonly FileColumn[],
  role: Parameters<typeof findColumn>[1],
): FileColumn | undefined {
  return columns[
    findColumn(
      columns.map(({ name }) => name),
      role,
    )
  ];
}

/** Few sweeps have so many equal steps. */
const MIN_UNNAMED_STEPS = 20;

function findClock(columns: readonly FileColumn[]): FileColumn | undefined {
  const named = columns.find(
    (column) => column.values[0] instanceof Date || (isNumeric(column) && clockName(column.name) === 'clear'),
  );
  const steps = differencesOf(columns[0] && columns.length > 1 ? numbersOf(columns[0]) : []);
  const risesEvenly = steps.length >= MIN_UNNAMED_STEPS && evenness(steps) > 0.9;
  // a query does not run with a clock of text, which is better than one that reads each request as a run
  const asText = columns.find(({ name }) => clockName(name));
  return withRole(columns, 'start') ?? named ?? (risesEvenly ? columns[0] : asText);
}

function timeItem(name: string, column: FileColumn): Item {
  const { name: heading, sql } = column;
  const [first] = column.values;
  const step = usualStep(differencesOf(Float64Array.from(column.values, Number).sort()));
  if (first instanceof Date) return { name, sql: `epoch(${sql})`, stepS: step / 1000 };
  const wanted: Unit = name.endsWith('_ms') ? 'ms' : 's';
  const unit = meaningOf(heading)?.unit ?? unitIn(heading) ?? unitOfUnixTime(String(first));
  const hasLongSteps = name === 'time_s' && step >= 100;
  const likelyUnit = unit ?? (hasLongSteps ? 'ms' : wanted);
  const factor = UNIT_NS[likelyUnit] / UNIT_NS[wanted];
  const scaled = factor > 1 ? `${sql} * ${factor}` : `${sql} / ${Math.round(1 / factor)}`;
  const comment = unit ? undefined : `if it is in ${likelyUnit}`;
  return { name, sql: factor === 1 ? sql : scaled, comment, stepS: step * factor };
}

function requestItems(clock: FileColumn, columns: readonly FileColumn[]): Item[] {
  const sent = timeItem('sent_s', clock);
  const comment = [sent.comment, 'if requests began then'].filter(Boolean).join(', and ');
  const latency = withRole(columns, 'latency');
  const texts = (['outcome', 'error', 'kind', 'client'] as const).flatMap((name) => {
    const column = withRole(columns, name);
    return column ? { name, sql: column.sql } : [];
  });
  return [{ ...sent, comment }, ...(latency ? [timeItem('latency_ms', latency)] : []), ...texts];
}

function seriesItems(clock: FileColumn, columns: readonly FileColumn[]): Item[] {
  const time = timeItem('time_s', clock);
  const measures = measureItems('series', columns, time);
  const [throughput, failed] = ['throughput_per_s', 'failed_per_s'].map((name) =>
    measures.find((item) => item.name === name),
  );
  if (throughput && failed && ALL_REQUESTS.test(throughput.sql) && !/ok|succ/i.test(throughput.sql))
    Object.assign(throughput, {
      sql: `${throughput.sql} - ${failed.sql}`,
      comment: `${throughput.comment}, and includes the failures`,
    });
  if (throughput) return [time, ...measures];
  const [only, other] = columns.filter(
    (column) => isNumeric(column) && !standardNameNear(column.name, 'series'),
  );
  const rate =
    columns.findLast(({ name }) => dataRateUnit([{ heading: name }])) ?? (other ? undefined : only);
  if (!rate) return [];
  const unit = dataRateUnit([{ heading: rate.name }]);
  if (!unit) return [time, rateItem('throughput_per_s', rate, time), ...measures];
  return [
    time,
    { name: 'throughput_per_s', sql: rate.sql },
    { name: UNIT_SETTING, sql: literal(unit) },
    ...measures,
  ];
}

function measureItems(shape: Shape, columns: readonly FileColumn[], time?: Item): Item[] {
  const nameOf = ({ name }: FileColumn) =>
    dataRateUnit([{ heading: name }])
      ? undefined
      : (meaningOf(name)?.measure ?? standardNameNear(name, shape));
  const ranked = columns.filter(isNumeric).sort((a, b) => rankOf(a) - rankOf(b));
  const duration = columns.find(({ name }) => measureIn(name)?.name === 'seconds');
  return MEASURES[shape].flatMap((name) => {
    const column = ranked.find((candidate) => nameOf(candidate) === name);
    if (!column || name === 'time_s' || !/_m?s$/.test(name)) return [];
    if (isPlainLatency(column.name))
      return { ...timeItem(name, column), comment: 'if it is a mean latency, in this unit' };
    if (!name.endsWith('_per_s')) return timeItem(name, column);
    return rateItem(name, column, time, duration && timeItem('seconds', duration));
  });
}

/** A rate comes before a count, successes before all requests, and all operations before one type or stage. */
function rankOf({ name }: FileColumn): number {
  const { form, isOfSuccesses, kind, label } = meaningOf(name) ?? {};
  return (
    4 * Number(form !== 'throughput') +
    2 * Number(!isOfSuccesses) +
    Number(kind !== 'request' || label !== '')
  );
}

function rateItem(name: string, column: FileColumn, time?: Item, duration?: Item): Item {
  const { sql } = column;
  const { form, factor = 1 } = meaningOf(column.name) ?? {};
  const changes = differencesOf(numbersOf(column));
  const change = (value: string) => `(lead(${value}) over run - ${value})`;
  if (time && changes.every((rise) => rise >= 0) && changes.filter(Boolean).length > 2)
    return { name, sql: `${change(sql)} / ${change(time.sql)}`, comment: 'if it is a running total' };
  const seconds = time?.stepS ? Number(time.stepS.toPrecision(3)) : `(${duration?.sql ?? 'SECONDS'})`;
  if (form === 'count') return { name, sql: `${sql} / ${seconds}`, comment: 'if it is a count' };
  const comment = name === 'throughput_per_s' ? 'if it is requests per second' : undefined;
  return { name, sql: factor === 1 ? sql : `${sql} * ${factor}`, comment };
}

/** Over time, a column that changes may be a state of one run. */
function isParameter(column: FileColumn, shape: Shape): boolean {
  const distinct = new Set(column.values).size;
  const mostlyRepeats = 2 * distinct <= column.values.length;
  const isSweep = isNumeric(column) && mostlyRepeats && !meaningOf(column.name);
  return shape === 'runs' && distinct > 1 && (isSweep || /^\p{L}/u.test(String(column.values[0])));
}

function describingItems(
  columns: readonly FileColumn[],
  parameters: readonly FileColumn[],
  shape: Shape,
): Item[] {
  const items = new Map<string, Item>();
  for (const column of columns) {
    const { sql } = column;
    const standard = standardNameNear(column.name.replace(/.*\./, ''), shape);
    if (
      standard &&
      [...DESCRIPTIONS, 'kind'].includes(standard) &&
      !/_s$/.test(standard) &&
      !items.has(standard)
    )
      items.set(standard, { name: standard, sql });
    else if (parameters.includes(column)) {
      const name = nameSql(`${column.name.replace(/[.()]/g, '_')}${standard ? '_setting' : ''}`);
      items.set(name, { name, sql, comment: 'if it separates configurations' });
    }
  }
  return [...items.values()];
}
