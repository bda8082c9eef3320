import { readdir, readFile } from 'node:fs/promises';
import { inspect } from 'node:util';
import { closeCommitted } from '../../../test/helpers/data/committed-datasets.js';
import { packagePath, relativeWithSlashes } from '../../common/paths.js';
import {
  CHOICE_OPTIONS,
  type FIGURE_OPTIONS,
  flagOf,
  RUN_OPTIONS,
  STYLE_OPTIONS,
  TEXT_OPTIONS,
} from '../../figures/parts/options.js';
import { failoverTables } from '../../format/failover/table.js';
import { FINDINGS_TABLES } from '../../format/tables/index.js';
import { markdownTable } from '../../format/tables/markdown.js';
import { TOOLS } from '../../ingest/logs/tools/index.js';
import { withDataset } from '../../open/dataset.js';
import { type PageUpdate, pageFromData } from '../../pages/readme/dataset-page.js';
import { fillMarkers } from '../../pages/readme/markdown.js';
import { dictionary } from '../../sharing/dictionary.js';
import { typedName } from '../../vocabulary/fault-labels.js';
import { FAULT_KINDS, FAULTS } from '../../vocabulary/faults.js';
import { displayName } from '../../vocabulary/severity-units.js';
import { COMMITTED_DATASETS } from './committed-datasets.js';
import { comparisonTables } from './comparison.js';
import { readComparison } from './comparison-cells.js';
import { comparisonPictures } from './comparison-pictures.js';
import { fillNumbers } from './numbers/fill.js';
import { NUMBERS_BY_PAGE } from './numbers/index.js';

export async function pagesFromData(): Promise<PageUpdate[]> {
  const withTables = await pagesWithTables();
  const otherPaths = (await manualPaths()).filter((path) => !withTables.some((page) => page.path === path));
  const pages = [...withTables, ...(await Promise.all(otherPaths.map(unchangedPage)))];
  const updates: PageUpdate[] = [];
  try {
    for (const page of pages) updates.push(await withNumbers(page));
  } finally {
    closeCommitted();
  }
  return updates;
}

async function manualPaths(): Promise<string[]> {
  const files = await readdir(packagePath('docs'), { recursive: true });
  const docs = files.filter((file) => file.endsWith('.md')).map((file) => packagePath('docs', file));
  return [packagePath('README.md'), packagePath('data/OPERATORS.md'), ...docs];
}

async function unchangedPage(path: string): Promise<PageUpdate> {
  const text = await readFile(path, 'utf8');
  return { path, before: text, after: text };
}

async function withNumbers(update: PageUpdate): Promise<PageUpdate> {
  const page = relativeWithSlashes(packagePath(), update.path);
  return { ...update, after: await fillNumbers(page, update.after, NUMBERS_BY_PAGE[page] ?? {}) };
}

async function pagesWithTables(): Promise<PageUpdate[]> {
  const comparison = await readComparison();
  const pages = [
    { ...(await unchangedPage(packagePath('data/README.md'))), after: dictionary() },
    await fillTables('docs/reference/scenarios.md', { kinds: faultKindsTable() }),
    await fillTables('docs/reference/figures.md', {
      choices: optionsTable(CHOICE_OPTIONS),
      styles: optionsTable({ ...TEXT_OPTIONS, ...STYLE_OPTIONS, ...RUN_OPTIONS }),
    }),
    await fillTables('docs/stacks.md', { sample: await sampleOfFailover() }),
    await fillTables('docs/reference/import.md', { tools: toolsTable() }),
    await fillTables('data/DATABASES.md', await comparisonTables(comparison)),
    ...(await comparisonPictures(comparison)),
    await fillTables('docs/reference/tables.md', { explanations: explanations() }),
  ];
  for (const name of COMMITTED_DATASETS) pages.push(await pageFromData(packagePath('data', name)));
  return pages;
}

async function fillTables(page: string, tables: Readonly<Record<string, string>>) {
  const path = packagePath(page);
  const before = await readFile(path, 'utf8');
  const unplaced = Object.keys(tables).filter((name) => !before.includes(`<!-- ${name} -->`));
  if (unplaced.length > 0) throw new Error(`${page} has no marker for ${unplaced.join(', ')}`);
  const after = await fillMarkers(before, async (name) => tables[name]);
  return { path, before, after };
}

async function sampleOfFailover(): Promise<string> {
  const table = await withDataset(packagePath('data/shipped/failover'), failoverTables, 'valkey');
  return ['```', table.trimEnd(), '```'].join('\n');
}

function faultKindsTable(): string {
  return markdownTable(
    FAULT_KINDS.map((kind) => ({
      kind: `\`${typedName(FAULTS[kind].label)}\``,
      'in the tables': typedName(FAULTS[kind].label) === kind ? '' : `\`${kind}\``,
      'severity in': FAULTS[kind].unit && displayName(FAULTS[kind].unit),
      'what happens': FAULTS[kind].about,
    })),
  );
}

function optionsTable(options: typeof FIGURE_OPTIONS): string {
  return markdownTable(
    Object.entries(options).map(([name, { example = '', values, help, parse }]) => ({
      'command line': `\`${`${flagOf(name)} ${example.includes(' ') ? `"${example}"` : example}`.trim()}\``,
      'notebook, paper’s file': `\`${name}: ${inspect(parse(example))}\``,
      effect: values ? `${help} (${values.join(', ')})` : help,
    })),
  );
}

function toolsTable(): string {
  const rows = TOOLS.map(({ name, runWith, mind }) => `| ${name} | ${runWith} | ${mind} |`);
  return ['| tool | run it with | mind |', '| --- | --- | --- |', ...rows].join('\n');
}

/** Explains the tables that the pages of the included datasets show. */
function explanations(): string {
  const { faults, claims } = FINDINGS_TABLES;
  return [faults, FINDINGS_TABLES['known-bugs'], claims]
    .map(({ title, about }) => `## ${title}\n\n${about}`)
    .join('\n\n');
}
