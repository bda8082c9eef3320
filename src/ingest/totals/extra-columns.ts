// Applies the rule for parameters to the columns that vary within one table.

import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import type { Columns } from './columns.js';
import { areBlocksConfigurations } from './data-blocks.js';
import { withoutTrial } from './fault-words.js';
import type { Grid } from './grid.js';
import type { Description } from './headings.js';
import { askForParameters, classifyColumns, type ExtraColumn, type Observation } from './parameters.js';
import { textOf } from './row-settings.js';
import { requireMeasuredLatency } from './swept-latency.js';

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
export function withParameters(grid: Grid, columns: Columns): { columns: Columns; parameters: string[] } {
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
  const { parameters, ambiguous: unclear } = classifyColumns(
    rows,
    varying.filter(({ name }) => name !== DATA_BLOCK),
  );
  const ambiguous = unclear.filter((name) => !columns.outages.includes(name));
  requireMeasuredLatency(grid, columns, rows, parameters);
  if (ambiguous.length > 0) throw askForParameters(grid.path, ambiguous);
  if (areBlocksConfigurations(grid, rows, parameters)) parameters.push(DATA_BLOCK);
  const used = measures.filter(({ heading }) => !parameters.includes(heading));
  const outages = columns.outages.filter((heading) => !parameters.includes(heading));
  const taken = [...used.map(({ heading }) => heading), ...outages];
  const extra = others.filter(({ name }) => !taken.includes(name));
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
      outages,
      others: extra.filter((column) => !results.includes(column)),
      unused: [...columns.unused, ...results.map(({ name }) => name)],
    },
  };
}
