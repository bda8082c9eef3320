import { readFileSync } from 'node:fs';
import { packagePath } from '../common/paths.js';
import { REQUESTS } from '../dataset/requests.js';
import type { Column, TableDef } from '../dataset/schema.js';
import { PACKED_TABLES } from '../open/tables.js';
import { PERFORMANCE } from '../results/performance/table.js';
import { asPacked, type PackedFile } from './packed-table.js';

/** The tables that users query. A package's dictionary and `datapackage.json` also describe the others. */
const QUERIED = [
  'performance',
  'performance_summary',
  'impact',
  'runs',
  'seconds',
  'latencies',
  'slices',
  'slice_requests',
  'series',
];

const LISTED = QUERIED.flatMap((name) => PACKED_TABLES.filter((table) => table.name === name));

/** Returns the data dictionary, data/README.md, with current descriptions of the tables. */
export function dictionary(tables: readonly TableDef[] = LISTED): string {
  const sections: Record<string, string> = { tables: tableIndex(tables), columns: tableSections(tables) };
  const page = readFileSync(packagePath('data/README.md'), 'utf8');
  return page.replace(
    /(?<=<!-- (tables|columns) -->\n).*?(?=\n<!-- \/\1 -->)/gs,
    (_, name: string) => sections[name]!,
  );
}

/** Returns the DICTIONARY.md of a packed dataset. It describes only the tables and columns of `files`. */
export function packedDictionary(files: readonly PackedFile[]): string {
  const tables = PACKED_TABLES.flatMap((table) =>
    files.filter(({ name }) => name === table.name).map((file) => asPacked(table, file)),
  );
  const page = dictionary(tables);
  return `# Data dictionary

\`datapackage.json\` (Data Package v2) has the same descriptions for programs, with the length and SHA-256 of each file.

${HOW_TO_OPEN}
${tables.some(({ name }) => name === PERFORMANCE.name) ? RECIPES : ''}
${page.slice(page.indexOf('<!-- tables -->'))}`;
}

const HOW_TO_OPEN = `## Opening it

Spreadsheets open the \`.csv\` files. In Excel, use “Data, From Text/CSV”. \`runs.csv\` has a row for each run, and \`run_id\` names the run in
all other files. \`due_s\` and \`time_s\` are seconds from the start of a run's load.

A spreadsheet would run a text that begins with \`=\`, \`+\`, \`-\`, \`@\`, a tab or a carriage return as a formula. In the \`.csv\` files, such a
text has an apostrophe before it, and one more if it began with apostrophes. \`datapackage.json\` marks these files with \`formulasEscaped\`.
dqlite-reliability removes the apostrophe when it reads them. Parquet files have the true text.
`;

export const PANDAS_RECIPE = `\`\`\`python
import pandas as pd
performance = pd.read_csv("performance.csv")
print(performance.groupby(["setting", "kind"])[["throughput_per_s", "mean_ms", "p99_ms"]].mean().to_string())
\`\`\``;

const RECIPES = `The mean over the rows of a configuration in \`performance.csv\` is its bar in the plots. \`performance_summary.csv\` has these means and their
ratios to the baseline, with 95% confidence intervals. Do not take these from the table \`requests\`: it may have only some runs, and has them from start to end.

In pandas:

${PANDAS_RECIPE}

In R:

\`\`\`r
library(readr); library(dplyr)
read_csv("performance.csv") |> group_by(setting, kind) |> summarise(across(c(throughput_per_s, mean_ms, p99_ms), mean))
\`\`\`

In DuckDB:

\`\`\`sql
select setting, kind, avg(columns(['throughput_per_s', 'mean_ms', 'p99_ms'])::double) from 'performance.csv' group by all order by all;
\`\`\`
`;

function tableIndex(tables: readonly TableDef[]): string {
  const rows = tables.map(({ name, file, row }) => `| [${name}](#${name}) | \`${file}\` | ${row} |`);
  return ['| table | file | each row is |', '| --- | --- | --- |', ...rows].join('\n');
}

function tableSections(tables: readonly TableDef[]): string {
  const view = `## ${REQUESTS.name}

A view of \`operations\` and \`attempts\`, with the same columns for all requests. A packed dataset has this view as the file
\`${REQUESTS.file}\`, without the columns in ns. If the view is too long for a spreadsheet, the file is \`requests.parquet\`. A row is ${REQUESTS.row}.

${columnTable(REQUESTS.columns)}
`;
  const sections = tables.map(tableSection);
  if (!tables.some(({ name }) => name === REQUESTS.name)) sections.push(view);
  return sections.join('\n').trim();
}

function tableSection(table: TableDef): string {
  const key = table.key ? ` The key is ${codeList(table.key)}.` : '';
  const order = table.sortedBy.length > 0 ? `by ${codeList(table.sortedBy)}` : 'as in the figures';
  return `## ${table.name}

\`${table.file}\`: a row is ${table.row}. Rows are sorted ${order}.${key}

${columnTable(table.columns)}
`;
}

function columnTable(columns: readonly Column[]): string {
  return `| column | type | unit | meaning |
| --- | --- | --- | --- |
${columns.map(columnRow).join('\n')}`;
}

function columnRow(column: Column): string {
  const notes = [
    column.oneOf ? `One of ${codeList(column.oneOf)}.` : '',
    column.references ? `Refers to \`${column.references}\`.` : '',
  ];
  const about = column.about.endsWith('.') ? column.about : `${column.about}.`;
  const meaning = [about, ...notes].filter(Boolean).join(' ').replaceAll('|', '\\|');
  return `| \`${column.name.replaceAll('|', '\\|')}\` | ${column.type}${column.optional ? '?' : ''} | ${column.unit ?? ''} | ${meaning} |`;
}

function codeList(words: readonly string[]): string {
  return words.map((word) => `\`${word}\``).join(', ');
}
