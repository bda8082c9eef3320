import assert from 'node:assert/strict';
import { join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { openDataset } from '../../src/index.js';
import { writeFiles } from '../helpers/data/logs.js';
import { runCli } from '../helpers/run-cli.js';

const MAIN = packagePath('dist/src/cli/main.js');

/** Runs a command that is refused. `paste` then runs the printed command in a shell, with `as NAME` added to some columns. */
async function refuse(context: TestContext, files: Record<string, string | Buffer>, ...args: string[]) {
  const options = { cwd: writeFiles(context, files), all: true, reject: false } as const;
  const { stderr } = await runCli(args, { cwd: options.cwd });
  const [, command = ''] = stderr.split('\nnpm run ');
  assert.match(command, /^\w+ -- .* --query ["']select .* from data(\('.*'\))?["']$/s, stderr);
  const paste = async (names: Record<string, string> = {}, dropped = '') => {
    const [start, columns = ''] = command.replace(' -- ', ' ').split(' --query ');
    const edited = Object.entries(names).reduce(
      (text, [column, name]) => text.replace(column, () => `${column} as ${name}`),
      columns.replace(dropped, ''),
    );
    return (await execa('sh', ['-c', `node '${MAIN}' ${start} --query ${edited}`], options)).all;
  };
  return { stderr, paste };
}

const CURVE = /^ *1 +900 +1\.1\n *16 +7400 +2\.2\n/m;
const named = (workers: string, rate: string, mean: string) => ({
  [workers]: 'workers',
  [rate]: 'throughput_per_s',
  [mean]: 'mean_ms',
});

test.for([
  ['client.log', '1\t900\t1.1\n16\t7400\t2.2\n', named('column0', 'column1', 'column2')],
  ['curve.dat', '# Alder, writes\n\n   1    900  1.1\n  16   7400  2.2\n', named('col1', 'col2', 'col3')],
  ['tabs.txt', 'k\tspeed\twait\n1\t900\t1.1\n16\t7400\t2.2\n', named('k', 'speed', 'wait')],
  ['titled.csv', 'My results,,\n,,\nk,speed,wait\n1,900,1.1\n16,7400,2.2\n', named('k', 'speed', 'wait')],
  [
    'utf-16.csv',
    Buffer.from('\ufeffk;speed;wait\r\n1;900;1,1\r\n16;7400;2,2\r\n', 'utf16le').swap16(),
    named('k', 'speed', 'wait'),
  ],
  [
    `it's $HOME [1] "a".txt`,
    'in,a `b` $c,"d ""e"" \\"\n1,900,1.1\n16,7400,2.2\n',
    named('\\"in\\"', '\\"a \\`b\\` \\$c\\"', '\\"d \\"\\"e\\"\\" \\\\\\"'),
  ],
  ['loud.csv', 'k,speed!,wait\n1,900,1.1\n16,7400,2.2\n', named('k', '"speed!"', 'wait')],
] as const)('the command for %s runs, and reads the listed columns', async ([file, text, names], context) => {
  const { paste } = await refuse(context, { [file]: text }, 'summary', '--data', file);
  assert.match(await paste(), /^error: no result of the query has a standard name.*\n.*throughput_per_s/);
  assert.match(await paste(names), CURVE);
});

test('indented JSON is listed by its fields, and lists by their items', async (context) => {
  const document = { driver: 'Alder', runs: [{ x: 1.5 }, { x: 2.5 }], quantiles: { '99.0': 5.5 } };
  const text = JSON.stringify(document, null, 2).replaceAll('":', '" :');
  const { stderr, paste } = await refuse(context, { 'a.json': text }, 'summary', '--data=a.json');
  assert.match(stderr, /driver +"Alder"\n +unnest\(runs\)\.x +1\.5, 2\.5\n +quantiles\."99\.0" +5\.5\n/);
  assert.match(await paste(), /no result of the query has a standard name/);
});

test('free text has the column line', async (context) => {
  const files = { 'kills.txt': 'first kill: down for 0.4 s\nall is well\nthen down for 0.6 s\n' };
  const { stderr, paste } = await refuse(context, files, 'summary', '--data', 'kills.txt');
  assert.match(stderr, /\n +line +"first kill: down for 0\.4 s", "all is well"/);
  assert.match(await paste(), /no result of the query has a standard name/);
});

test('the files of a folder are one table, with their names', async (context) => {
  const series = (rate: number) => `  0  ${rate}\n  1  ${rate}\n  2  0\n 3  ${rate}\n`;
  const files = { 'runs/a/t1.dat': series(5), 'runs/b/t2.dat': series(7), 'runs/b/node.yml': 'a: b\n' };
  const { paste } = await refuse(context, files, 'ingest', 'runs', '--out', 'data');
  const printed = await paste({ col1: 'time_s', col2: 'throughput_per_s' });
  assert.match(printed, /^Read a time series: 2 runs, 8 intervals/);
  assert.match(printed, /runs\/a\/t1\.dat/);
});

test('compare gets one query for both sides, in place of --columns', async (context) => {
  const files = { 'a.log': '8\t900\n8\t910\n8\t905\n', 'b.log': '8\t450\n8\t455\n8\t452\n' };
  const { paste } = await refuse(context, files, 'compare', 'a.log', 'b.log', '--columns', 'p50=x');
  assert.match(await paste({ column0: 'workers', column1: 'throughput_per_s' }), /worse/);
});

test('the command for folders with several endings reads all tables of both', async (context) => {
  const files = {
    'a/1.csv': 'k,speed\n8,900\n8,910\n',
    'a/2.csv': 'k,speed\n8,100\n8,110\n',
    'a/x.yml': 'a: b\n',
    'b/1.csv': 'k,speed\n8,500\n8,510\n',
    'b/meta.json': '{"a": 1}',
  };
  const { stderr, paste } = await refuse(context, files, 'compare', 'a', 'b');
  assert.match(stderr, /leaves out the files that end in '\.yml'.*compare -- a b --query/s);
  const printed = await paste({ k: 'workers', speed: 'throughput_per_s' }, 'filename, ');
  assert.match(printed, /left out a\/x\.yml.*left out b\/meta\.json.*No fault +requests +100% /s);
});

test('compare reads versions as text when its advice is followed', async (context) => {
  const text = 'version,tps\n1.1,100\n1.1,102\n1.10,200\n1.10,202\n';
  const cwd = writeFiles(context, { 'a.csv': text, 'b.csv': text.replaceAll('02', '01') });
  const select = 'select version, tps as throughput_per_s from';
  const compare = (table: string) =>
    runCli(['compare', 'a.csv', 'b.csv', '--query', `${select} ${table}`], { cwd });
  const [advice = ''] = /read_csv\(data, .*?\)/.exec((await compare('data')).stderr) ?? [];
  assert.match((await compare(advice)).stdout, /version=1\.1 .*the same\n.*version=1\.10 .*the same/);
});

test('the file of a paper gets a field', async (context) => {
  const paper = 'out: figs\nfigures:\n  curve: { figure: baseline, data: a.log }\n';
  const cwd = writeFiles(context, { 'a.log': '1\t900\n16\t7400\n', 'paper.yml': paper });
  const { stderr } = await runCli(['figures', '--paper', 'paper.yml'], { cwd });
  assert.match(stderr, /\nquery: "select column0, column1 from data"\s*$/);
});

test('the library gets a call', async (context) => {
  const path = join(writeFiles(context, { 'a.log': '1\t900\n16\t7400\n' }), 'a.log');
  const call = `await openDataset("${path}", { query: "select column0, column1 from data" })`;
  await assert.rejects(openDataset(path), ({ message }: Error) => message.endsWith(`\n${call}`));
});
