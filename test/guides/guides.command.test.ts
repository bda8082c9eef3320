import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { openDataset } from '../../src/index.js';
import { temporaryFolder, writeOutputFiles } from '../helpers/data/made-up-runs.js';
import { runCli } from '../helpers/run-cli.js';
import { brokenLinks } from '../runner/links.js';

// Types the commands of a guide from top to bottom, in a folder with the files that it speaks of. The README is tried in
// package.command.test.ts, and the cells of the guide to notebooks in notebook-plots.committed.test.ts.

const guide = (name: string) => readFileSync(packagePath('docs', `${name}.md`), 'utf8');

function blocksOf(name: string, language: string): string[] {
  return [...guide(name).matchAll(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, 'gs'))].map(
    ([, text]) => text!,
  );
}

/** The commands in blocks and in sentences, without their comments. */
function commandsOf(name: string): string[] {
  const found = guide(name).matchAll(/^(?:\$ )?npm run (.*?) *(?:#.*)?$|`npm run (\w+ -- [^`]*)`/gm);
  return [...found].map(([, inBlock, inSentence]) => (inBlock ?? inSentence)!);
}

/** Returns what the command printed. */
async function type(command: string, cwd: string, status = 0): Promise<string> {
  const words = [...command.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare!);
  const { exitCode, all } = await runCli(
    words.filter((word) => word !== '--'),
    { cwd },
  );
  assert.equal(exitCode, status, `npm run ${command}\n${all}`);
  return all;
}

/** Each line of output in the guide must have been printed. An ellipsis stands for the rest. */
function assertShowsOutput(name: string, printed: readonly string[]): void {
  const [, plain = ''] = /```\n\n```\n(.*?)```/s.exec(guide(name)) ?? [];
  const lines = [plain, ...blocksOf(name, 'console')].flatMap((block) => block.split(/[\n…]/));
  const all = printed.join('\n');
  for (const line of lines.filter((line) => !line.startsWith('$ ')))
    assert.ok(all.includes(line), `${line}\n${all}`);
}

function folderWith(context: TestContext, files: Record<string, string>): string {
  const folder = temporaryFolder(context);
  writeOutputFiles(folder, files);
  return folder;
}

/** Runs a cell as a module that imports the built toolkit. */
async function runCell(cell: string, cwd: string): Promise<void> {
  const toolkit = JSON.stringify(pathToFileURL(packagePath('dist/src/index.js')));
  await execa(
    process.execPath,
    ['--input-type=module', '-e', `import { openDataset } from ${toolkit};\n${cell}`],
    { cwd },
  );
}

test('the guide to figures', async (context) => {
  const [paper = ''] = blocksOf('figures', 'yaml');
  const [own = ''] = blocksOf('reference/figures', 'ts');
  const cwd = folderWith(context, {
    'paper.yml': paper,
    'reads-by-fault.ts': own.replace('./parts/figure.js', 'dqlite-reliability'),
  });
  // five-plots.shipped.test.ts has the bare command, and watch.linux.test.ts one that never ends
  const commands = [...commandsOf('figures'), ...commandsOf('reference/figures')].filter(
    (command) => !/^figures$|--watch|--spec/.test(command),
  );
  for (const command of commands) await type(command, cwd);
  for (const cell of blocksOf('figures', 'js')) await runCell(cell, cwd);
  for (const file of [
    'my-figures/leader-latency',
    'my-figures/timeline',
    'figs/tail',
    'figures/example/baseline',
    'figures/reads-by-fault',
    'tail',
  ])
    assert.ok(existsSync(join(cwd, `${file}.pdf`)), file);
});

test('the guide’s paper with an own plot, a table and numbers', async (context) => {
  const [, paper = ''] = blocksOf('figures', 'yaml');
  const cwd = folderWith(context, { 'paper.yml': paper });
  await type('figures --paper paper.yml', cwd);
  const captions = readFileSync(join(cwd, 'figs/captions.tex'), 'utf8');
  assert.match(captions, /\{tail\}.*\{peaks\}.*etcd 3 & .*\{speedup\}\{\d/s);
  assert.doesNotMatch(captions, /postgres/);
});

test('the guide to datasets', async (context) => {
  const cwd = temporaryFolder(context);
  const printed = [];
  for (const command of ['datasets', 'reference/datasets'].flatMap(commandsOf))
    printed.push(await type(command, cwd));
  assertShowsOutput('datasets', printed);
  assert.ok(existsSync(join(cwd, 'data/both/README.md')));
  const received = temporaryFolder(context);
  await execa('tar', ['-xf', join(cwd, 'study.tar'), '--strip-components=1'], { cwd: received });
  const files = readdirSync(received, { recursive: true, encoding: 'utf8' });
  for (const file of ['README.md', 'performance.csv', 'fault_labels.csv', 'figure-overview.png'])
    assert.ok(files.includes(file), file);
  assert.deepEqual(brokenLinks(received, files), []);
  const data = await openDataset(join(cwd, 'data/theirs'));
  context.onTestFinished(() => data.close());
  for (const query of blocksOf('reference/datasets', 'sql'))
    assert.notDeepEqual(await data.sql(query.replace("'data/", `'${packagePath('data')}/`)), [], query);
});

test('the guide to the method', async (context) => {
  const [command = ''] = commandsOf('method');
  assertShowsOutput('method', [await type(command, temporaryFolder(context))]);
});

/** 20 requests a second for 30 s. From 10 to 20 s, the writes may fail. */
function requests(failing: boolean, latencyMs = 3): string {
  const rows = Array.from({ length: 600 }, (_, i) => {
    const isRefused = failing && i % 2 === 0 && i >= 200 && i < 400;
    return `${i / 20},${latencyMs},${i % 2 ? 'read' : 'write'},${isRefused ? 'fail,read-only replica' : 'ok,'}\n`;
  });
  return `due_s,latency_ms,kind,outcome,error\n${rows.join('')}`;
}

const ycsb = (perS: number) =>
  `[OVERALL], RunTime(ms), 10000\n[OVERALL], Throughput(ops/sec), ${perS}\n[READ], Operations, ${10 * perS}\n[READ], AverageLatency(us), 900\n[READ], Return=OK, ${10 * perS}\n`;

const HISTORY = ['invoke', 'ok']
  .map((type, i) => `{:process 0, :type :${type}, :f :write, :value 1, :time ${i * 1e6}}\n`)
  .join('');

test('the guide to measurements', async (context) => {
  const [totals = '', series = ''] = blocksOf('measurements', 'csv');
  const [lost = '', mapping = ''] = blocksOf('reference/import', 'csv');
  const runs = ['base-4', 'base-16', 'backup-1', 'backup-2'].map((name, i) => [
    `runs/${name}.csv`,
    requests(false, 3 + i),
  ]);
  const cwd = folderWith(context, {
    ...Object.fromEntries(runs),
    'requests.csv': requests(true),
    'lost.csv': lost,
    'mapping.csv': mapping,
    'totals.csv': totals,
    'throughput.csv': series,
    'logs/baseline-8-threads.txt': ycsb(4000),
    'logs/leader-crash-8-threads.txt': ycsb(2000),
    'store/latest/history.edn': HISTORY,
    'store/my-test/history.edn': HISTORY,
  });
  // the outage is over the limit, and the first command on summaries only drafts their mapping
  const fails = /--max-disruption|--data logs$/;
  const printed = [];
  for (const command of ['measurements', 'reference/import'].flatMap(commandsOf))
    printed.push(await type(command, cwd, Number(fails.test(command))));
  assertShowsOutput('measurements', printed);
  for (const name of ['backups', 'totals', 'logs'])
    assert.ok(existsSync(join(cwd, 'figures', name, 'leader-throughput.pdf')), name);
  assert.match(
    readFileSync(join(cwd, 'figures/totals/index.html'), 'utf8'),
    /no latencies of single requests/,
  );
  await type('ingest lost.csv --out data/lost', cwd);
  assert.match(await type('check --data data/lost --max-lost 0', cwd, 1), /1 lost write/);
});
