// Reads the rates, latencies and shares from every output, and finds each by a plain `group by` over `performance`.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import type { Dataset } from '../../src/dataset/open.js';
import { openDataset } from '../../src/open/dataset.js';
import type { PerformanceSummaryRow } from '../../src/results/performance/summary-table.js';
import type { PerformanceRow } from '../../src/results/performance/table.js';
import { severityWords } from '../../src/vocabulary/faults.js';
import { openCampaign } from '../helpers/data/campaign-shapes.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { cellTextsIn } from '../helpers/figures/drawn-marks.js';
import {
  assertMarksAreMeans,
  FAULT_PLOTS,
  isRounded,
  OTHER_DIVISORS,
  specOf,
  WHOLE_SET,
} from '../helpers/figures/five-plots.js';
import { runCli } from '../helpers/run-cli.js';

const GROUP_BY = `
  SELECT setting, baseline, kind, fault, fault_label, target_role, severity, severity_unit, workers, list(run_id) AS runs,
    avg(COLUMNS('_per_s$|_ms$')::DOUBLE)
  FROM performance GROUP BY ALL`;

/** What tables, captions and the figures' CSV files call the columns. */
const COLUMNS = {
  throughput_per_s: /^(per second|throughput|served|answered|reads_per_s)/,
  failed_per_s: /^failed per second/,
  mean_ms: /^(mean$|mean latency|(read_)?mean_ms)/,
  p50_ms: /^(median|p50)/,
  p99_ms: /^(99th|p99)/,
};
type Column = keyof typeof COLUMNS;
type Cells = Record<string, string>;
type Group = Record<Column | 'severity' | 'workers', number> &
  Record<
    'setting' | 'baseline' | 'kind' | 'fault' | 'fault_label' | 'target_role' | 'severity_unit',
    string
  > & { runs: string[]; divisors?: Partial<Record<Column, number>> };

const columnNamed = (name = '') => (Object.keys(COLUMNS) as Column[]).find((one) => COLUMNS[one].test(name));
const plain = (text: string) => text.replace(/[\u00a0~]/g, ' ').replaceAll('\\%', '%');
const labelOf = (one: Group) => [one.fault_label, severityWords(one)].filter(Boolean).join(', ');

function shareOf(one: Group, column: Column, all: Group[]): number {
  const baseline = all.find(({ setting, kind }) => setting === one.baseline && kind === one.kind)!;
  return one[column] / (one.divisors?.[column] ?? baseline[column]);
}

/** Asserts that a text begins with the value, as far as its digits go: `14,500`, `0.578`, `28%` or `12×`. */
function assertSays(text: string, value: number, where: string): void {
  const [, whole = '', decimals = '', percent] = /^([\d,]+)\.?(\d*)( ?%)?/.exec(plain(text)) ?? [];
  const digits = whole.replaceAll(',', '');
  const step = decimals ? 10 ** -decimals.length : 10 ** Math.max(0, digits.length - 3);
  const error = Math.abs(Number(`${digits}.${decimals}`) - value * (percent ? 100 : 1));
  assert.ok(error <= 0.5001 * step + 1e-5 * value, `${where}: ${text}, but the table gives ${value}`);
}

/** Tables put the role after the level. */
const shownName = ({ setting }: Group) =>
  setting
    .replace(/, (leader|follower), ([\d.,]+ (?!worker)[^,]+)/, ', $2, $1')
    .replace(/^CPU contention, (\d CPU hogs?)/, '$1 (whole host)');

/** Checks the rows that name a setting, or a fault on a role. Returns the number of values. */
function checkRows(rows: Cells[], all: Group[]): number {
  const ofSpeed = rows.filter((row) => row['operation'] && (row['configuration'] || row['target']));
  return ofSpeed.flatMap((row): string[][] => {
    const isFault = (one: Group) =>
      one.target_role === row['target'] &&
      plain(row['fault']!).startsWith(labelOf(one).replace('CPU contention, ', ''));
    const isNamed = (one: Group) => shownName(one) === row['configuration'] || isFault(one);
    if (row['operation'] === 'requests' && !all.some(({ kind }) => kind === 'request')) {
      const total = all.filter(isNamed).reduce((sum, one) => sum + one.throughput_per_s, 0);
      assertSays(row['per second'] ?? '', total, `${row['configuration']}, in total`);
      return [['per second', row['per second'] ?? '']];
    }
    const group = all.find((one) => `${one.kind}s` === row['operation'] && isNamed(one));
    assert.ok(group, JSON.stringify(row));
    const cells = Object.entries(row).filter(([name, text]) => columnNamed(name) && /^[\d×]/.test(text));
    for (const [name, text] of cells) {
      const column = columnNamed(name)!;
      assertSays(
        text,
        /[%×]/.test(text) ? shareOf(group, column, all) : group[column],
        `${group.setting}, ${name}`,
      );
    }
    return cells;
  }).length;
}

function checkCaptions(text: string, all: Group[]): number {
  const words = plain(text).replaceAll('\\ensuremath{\\times}', '×');
  const claims = [
    ...words.matchAll(/\. ([^:{}]+?)(?: on (?:the|a) \w+)?: (\w+ )?(read|write) (\w+) is ([\d.,]+%?)/g),
  ];
  for (const [sentence, fault = '', statistic = '', kind, name, value = ''] of claims) {
    const label = fault.replace(' (whole host)', '').split('. ').at(-1)!;
    const groups = all.filter((group) => group.kind === kind && labelOf(group).endsWith(label));
    assert.ok(
      groups.some((group) => isRounded(value, shareOf(group, columnNamed(statistic + name)!, all))),
      sentence,
    );
  }
  if (claims.length > 0 || !words.includes('No throughput differs significantly')) return claims.length;
  for (const group of all.filter(({ baseline, setting }) => baseline && !setting.startsWith('Crash, leader')))
    assertSays('100%', shareOf(group, 'throughput_per_s', all), group.setting);
  return claims.length + 1;
}

/** A figure's CSV file names a setting by its first run. */
function checkCsv(text: string, all: Group[]): number {
  const rows = parse<Cells>(text, { columns: true, bom: true }).filter(
    (row) => columnNamed(row['measure']) && row['value'],
  );
  for (const { configuration, baseline, kind, measure, value } of rows) {
    const groupOf = (run = '') => all.find((one) => one.kind === kind && one.runs.includes(run))!;
    const [group, column] = [groupOf(configuration), columnNamed(measure)!];
    const divisor = baseline ? (group.divisors?.[column] ?? groupOf(baseline)[column]) : 1;
    assertSays(value!, group[column] / divisor, `${configuration}, ${measure}`);
  }
  return rows.length;
}

/** Checks the table “Every run” of a page against the rows themselves. */
function checkRuns(shown: Cells[], rows: readonly PerformanceRow[]): number {
  for (const { run_id, kind, throughput_per_s, mean_ms } of rows) {
    const cells = shown.find(({ run }) => run === run_id) ?? {};
    assertSays(cells[`${kind}s/s`] ?? '', throughput_per_s ?? Number.NaN, run_id);
    if (mean_ms !== null) assertSays(cells[`${kind}s: mean latency, ms`] ?? '', mean_ms, run_id);
  }
  return rows.length;
}

const named = (names: string[], rows: unknown[][]): Cells[] =>
  rows.map((row) => Object.fromEntries(names.map((name, i) => [name, plain(String(row[i] ?? ''))])));

/** Reads the tables of a terminal or of Markdown. */
function rowsInText(text: string, separator: RegExp): Cells[] {
  return text.split('\n\n').flatMap((paragraph) => {
    const lines = paragraph.split('\n').filter((line) => separator.test(line) && !line.includes('---'));
    const [names = [], ...rows] = lines.map((line) => line.split(separator));
    return named(names, rows);
  });
}

async function assertOneTable(
  context: TestContext,
  folder: string,
  plots: readonly string[],
): Promise<{ all: Group[]; readme: Cells[] }> {
  const cwd = temporaryFolder(context);
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const run = async (...args: string[]) => {
    const { exitCode, stdout, all } = await runCli(args, { cwd });
    assert.equal(exitCode, 0, all);
    return stdout;
  };
  const data = await openDataset(folder);
  context.onTestFinished(() => data.close());
  const all = await data.query<Group>(GROUP_BY);
  for (const { setting, kind, metric, baseline_mean } of await data.query<PerformanceSummaryRow>(
    OTHER_DIVISORS,
  )) {
    const group = all.find((candidate) => candidate.setting === setting && candidate.kind === kind)!;
    group.divisors = { ...group.divisors, [metric]: baseline_mean };
  }
  const withCsv = [...WHOLE_SET, 'load-curve', 'leader-or-follower'];
  await run('figures', '--data', folder, '--out', 'plots', '--only', ['overview', ...withCsv].join());
  await run('dataset', 'pack', folder, 'sent.tar');
  await run('dataset', 'unpack', 'sent.tar');
  const packedSections = /id="block\/sections">([^<]*)/.exec(read('sent/index.html'))![1]!;
  const page = gunzipSync(Buffer.from(packedSections, 'base64')).toString();
  const sections: { table?: { names: string[]; rows: unknown[][] } }[] = JSON.parse(page);
  const onPage = sections.flatMap(({ table }) => (table ? named(table.names, table.rows) : []));
  const readme = rowsInText(read('sent/README.md'), / ?\| ?/);

  const checked = {
    marks: await assertMarksAreMeans(data, plots),
    ...Object.fromEntries(withCsv.map((name) => [name, checkCsv(read(`plots/${name}.csv`), all)])),
    captions: checkCaptions(read('plots/captions.tex'), all),
    summary: checkRows(
      rowsInText(await run('summary', '--data', folder, '--format', 'markdown'), / ?\| ?/).map((row) => ({
        ...row,
        operation: row['type']!,
        configuration: row['configuration']!.replace(/ \\\[.*/, ''),
      })),
      all,
    ),
    readme: checkRows(readme, all),
    page: checkRows(onPage, all),
    pageRuns: checkRuns(onPage, await data.query<PerformanceRow>('FROM performance')),
    pageCaptions: checkCaptions(page, all),
  };
  for (const [output, count] of Object.entries(checked))
    assert.ok(count > 0, `no number was found in ${output}`);
  assert.equal(checked.page, checked.readme);

  const cellsOf = async (name: string, options = {}) =>
    cellTextsIn(await specOf(data, name, options))
      .flat()
      .filter((text) => /[%×]$/.test(text));
  const isP99 = JSON.stringify(await specOf(data, 'overview')).match(/p99 (read |write )?latency/);
  const ofSinglePlots = (
    await Promise.all(FAULT_PLOTS.map((name) => cellsOf(name, isP99 ? { statistic: 'p99' } : {})))
  ).flat();
  for (const cell of await cellsOf('overview')) assert.ok(ofSinglePlots.includes(cell), cell);

  const sent = await data.query<Group>(
    GROUP_BY.replace('performance', `'${join(cwd, 'sent/performance.csv')}'`),
  );
  const means = (groups: Group[]) =>
    groups
      .map((one) => [one.setting, one.kind, one.throughput_per_s.toFixed(3), one.mean_ms?.toFixed(6)])
      .sort();
  assert.deepEqual(means(sent), means(all));
  return { all, readme };
}

test('the data of the five plots', async (context) => {
  const [folder, out] = [packagePath('data/shipped/2022'), temporaryFolder(context)];
  const { all, readme } = await assertOneTable(context, folder, WHOLE_SET);

  const meanOf = (setting: string, column: Column) =>
    all.find((one) => one.setting.startsWith(setting))?.[column] ?? Number.NaN;
  const usual = 'No fault, 9 workers';
  for (const [share, of, setting, baseline = usual] of [
    ['the usual number of workers, compared with 1', 'throughput', usual, 'No fault, 1 worker'],
    ['16 workers, compared with the usual number', 'throughput', 'No fault, 16'],
    ['16 workers, compared with 1', 'mean latency', 'No fault, 16', 'No fault, 1 worker'],
    ['3 CPU hogs', 'throughput', 'CPU contention, leader, 3'],
    ['3 CPU hogs', 'mean latency', 'CPU contention, leader, 3'],
    ['50 MB', 'throughput', 'Memory limit, leader, 50'],
    ['30 MB, compared with 50', 'throughput', 'Memory limit, leader, 30', 'Memory limit, leader, 50'],
    ['a quarter of a CPU', 'throughput', 'CPU limit, follower'],
    ['crash', 'throughput', 'Host failure, follower'],
  ] as const) {
    const column = of === 'throughput' ? 'throughput_per_s' : 'mean_ms';
    const claim = readme.find((row) => row['ratio'] === share && row['metric'] === of);
    const inWindow = all.find((one) => one.setting.startsWith(setting))?.divisors?.[column];
    assertSays(
      claim?.['here'] ?? '',
      meanOf(setting, column) / (inWindow ?? meanOf(baseline, column)),
      share,
    );
  }

  await runCli(['figures', '--data', folder, '--out', out, '--only', 'published']);
  const rows = parse<Cells>(readFileSync(join(out, 'published.csv')), { columns: true, bom: true });
  const of2022 = parse<Cells>(readFileSync(packagePath('data/published-2022.csv')), { columns: true });
  for (const [i, { fault, target_role, severity, workers }] of of2022.entries()) {
    const { label, measure, measured, measured_ratio } = rows[i]!;
    const group = all.find(
      (one) =>
        one.fault === fault &&
        one.target_role === target_role &&
        one.workers === Number(workers) &&
        [null, Number(severity)].includes(one.severity),
    )!;
    assertSays(measured!, group[columnNamed(measure)!], label!);
    if (group.baseline) assertSays(measured_ratio!, shareOf(group, columnNamed(measure)!, all), label!);
  }
});

test('a made-up campaign of reads and writes, whose faults begin in the middle', async (context) => {
  const data = await openCampaign(context, {
    load: 'closed',
    baselines: 2,
    roles: ['leader', 'follower'],
    faults: ['cpu-contention', 'memory-limit', 'crash'],
    severities: 2,
    trials: 2,
    isLate: true,
    isOld: false,
  });
  await assertOneTable(context, (data as Dataset).folder, WHOLE_SET.slice(1));
});

test('made-up totals, with unequal numbers of trials', async (context) => {
  const folder = temporaryFolder(context);
  const faults = ['cpu-contention,1', 'cpu-contention,3', 'memory-limit,50', 'memory-limit,30', 'crash,'];
  const settings = [
    '1,none,none,',
    '9,none,none,',
    ...['leader', 'follower'].flatMap((role) => faults.map((fault) => `9,${role},${fault}`)),
  ];
  const rows = settings.flatMap((setting, i) =>
    [1, 1.07, 0.81]
      .slice(i % 2)
      .map((noise) => `${setting},read,${(9000 * noise) / (i || 3)},${(1 + i / 3) / noise}\n`),
  );
  writeFileSync(
    join(folder, 'totals.csv'),
    `workers,target_role,fault,severity,kind,throughput_per_s,mean_ms\n${rows.join('')}`,
  );
  await runCli(['ingest', 'totals.csv', '--out', 'data'], { cwd: folder });
  await assertOneTable(context, join(folder, 'data'), WHOLE_SET);
});
