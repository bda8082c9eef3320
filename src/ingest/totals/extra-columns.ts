// Applies the rule for parameters to the columns that vary within one table.

import { UserError } from '../../common/errors.js';
import { plainName } from '../logs/column-names.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import type { Told } from '../logs/options.js';
import type { Columns } from './columns.js';
import { areBlocksConfigurations } from './data-blocks.js';
import { withoutTrial } from './fault-words.js';
import type { Grid } from './grid.js';
import { type Description, headingNamed } from './headings.js';
import { unitPairs } from './numbers.js';
import { askForParameters, classifyColumns, type ExtraColumn, type Observation } from './parameters.js';
import { EXAMPLE_TABLE } from './refusal.js';
import { textOf } from './row-settings.js';
import { requireMeasuredLatency } from './swept-latency.js';
import { isClock, MIN_TICKS, ticksEvenly } from './time-series.js';

const OF_CURVE: readonly Description[] = [
  'database',
  'release',
  'workload',
  'kind',
  'fault',
  'fault_label',
  'target_role',
  'severity',
  'variant',
];

/** Constant columns stay among the others, because they may differ between tables. @throws UserError if a column is ambiguous */
export function withParameters(
  grid: Grid,
  columns: Columns,
  told: Told,
): { columns: Columns; parameters: string[] } {
  refuseTimeSeries(grid, columns, told);
  const { others, measures, described, toldParameters } = columns;
  if (toldParameters || described.setting) return { columns, parameters: toldParameters ?? [] };
  const rows = grid.rows.map((row): Observation => {
    const text = (role: Description) => textOf(row, columns, role);
    return {
      curve: OF_CURVE.map((role) => withoutTrial(text(role)).toLowerCase()).join('\n'),
      load: `${text('workers')} ${text('rate')}`,
      trial: text('trial') || text('run_id') || text('block'),
      values: Object.fromEntries(others.map(({ name }) => [name, withoutTrial(row.fields[name] ?? '')])),
    };
  });
  const varying = others.filter(({ name }) => new Set(rows.map(({ values }) => values[name])).size > 1);
  const { parameters, ambiguous } = classifyColumns(
    rows,
    varying.filter(({ name }) => name !== DATA_BLOCK),
  );
  requireMeasuredLatency(grid, columns, rows, parameters);
  const [first] = grid.rows;
  if (first && ambiguous.length > 0)
    throw askForParameters(grid.path, { parameters, ambiguous }, unitPairs(first, measures, 'ms'));
  if (areBlocksConfigurations(grid, rows, parameters, first ? unitPairs(first, measures, 'ms') : []))
    parameters.push(DATA_BLOCK);
  const used = measures.filter(({ heading }) => !parameters.includes(heading));
  const extra = others.filter(({ name }) => !used.some(({ heading }) => heading === name));
  // in a long table, other metrics may have rows of their own
  const isElsewhere = ({ name }: ExtraColumn) => grid.rows.every(({ fields }) => !(name in fields));
  const results = extra.filter(
    (column) => (varying.includes(column) && !parameters.includes(column.name)) || isElsewhere(column),
  );
  return {
    parameters,
    columns: {
      ...columns,
      measures: used,
      others: extra.filter((column) => !results.includes(column)),
      unused: [...columns.unused, ...results.map(({ name }) => name)],
    },
  };
}

function refuseTimeSeries(
  { path, headings, rows }: Grid,
  { described, toldParameters = [] }: Columns,
  told: Told,
): void {
  const { kind = '', database = '' } = described;
  const ofOneSeries = rows.filter(({ fields }) =>
    [kind, database].every((heading) => fields[heading] === rows[0]?.fields[heading]),
  );
  const valuesIn = (heading: string) =>
    ofOneSeries.slice(0, MIN_TICKS).map(({ fields }) => fields[heading] ?? '');
  if (Object.values(described).some((heading) => new Set(valuesIn(heading)).size > 1)) return;
  const exempt = [...toldParameters, ...(told.totalsColumns?.['ignore']?.name.split('+') ?? [])].map((name) =>
    headingNamed(headings, name),
  );
  const toldTime = (told.columns.start ?? told.columns.end)?.name;
  const clock = headings.find(
    (heading) =>
      (isClock(heading) || heading === toldTime) &&
      !exempt.includes(heading) &&
      ticksEvenly(heading, valuesIn(heading)),
  );
  if (clock)
    throw new UserError(
      `${path} has totals for each interval of a run, as its column ${clock} shows. If its rows are whole runs after all, add --columns ignore=${plainName(clock)}\n${EXAMPLE_TABLE}`,
    );
}
