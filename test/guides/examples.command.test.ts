import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Command } from 'commander';
import { afterAll, beforeAll, test } from 'vitest';
import { parseScenario } from '../../collect/reading/read-scenario.js';
import { parseStudyFile } from '../../collect/study/study-file.js';
import { COMMANDS } from '../../src/cli/commands/index.js';
import { GROUPS, newProgram, suggestChoice } from '../../src/cli/program.js';
import { Exit } from '../../src/cli/terminal.js';
import { packagePath } from '../../src/common/paths.js';
import { ingest } from '../../src/ingest/ingest.js';
import { TOOLS } from '../../src/tools/commands/index.js';
import { madeUpClient } from '../helpers/data/made-up-client.js';
import { writeCapture, writeOutputFiles } from '../helpers/data/made-up-runs.js';
import { recording } from '../helpers/run-cli.js';

// Runs the commands that help texts and README show, in a folder with small datasets of the same names.

const { scripts } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
/** Commands that need a cluster, a browser or Jupyter, take long, or write outside of the folder. Only their arguments are parsed. */
const ONLY_READ = [
  'bench',
  'collect',
  'compare',
  'explore',
  'failover',
  'figures',
  'hosts',
  'jupyter',
  'kernel',
  'known',
  'notebooks',
  'report',
  'reproduce',
  'setup',
  'test',
  'readme',
  'release',
  '--reduce',
];

let folder: string;
const home = process.cwd();
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'examples-'));
  process.chdir(folder);
  for (const [day, name] of ['reference', 'monday', 'tuesday', 'mine'].entries()) {
    const captures = name === 'mine' ? join('data', 'mine', 'captures') : join('made', name);
    const made = { campaign: name, started_at: `2026-01-0${day + 1}T00:00:00.000Z` };
    for (const scenario of ['baseline', 'crash-leader'])
      writeCapture(join(captures, `${scenario}-w09-t1`), { run: { ...made, scenario } });
    const pause = { scenario: 'pause-leader', fault: 'pause', target_role: 'leader', lift_at_s: 11 } as const;
    writeCapture(
      join(captures, 'pause-leader-registers-w08-t1'),
      madeUpClient({ outage: { fromS: 5, toS: 9 }, run: { ...pause, ...made } }),
    );
    if (name !== 'mine') await ingest({ paths: [captures], out: join('data', name) });
  }
  const requests = Array.from({ length: 60 }, (_, second) => `${second},5\n`);
  writeOutputFiles(folder, {
    'requests.csv': `due_s,latency_ms\n${requests.join('')}`,
    'store/latest/history.edn': ['invoke', 'ok']
      .map((type) => `{:process 0, :type :${type}, :f :write, :value 1}\n`)
      .join(''),
  });
});
afterAll(() => {
  process.chdir(home);
  rmSync(folder, { recursive: true, force: true });
});

test('the help lists every command', () => {
  assert.deepEqual(
    Object.values(GROUPS).flat().toSorted(),
    Object.keys({ ...COMMANDS, ...TOOLS }).toSorted(),
  );
});

test('every command has examples in its help, above its options', () => {
  const without = leaves(newProgram(TOOLS)).filter((command) => examplesOf(command).length === 0);
  assert.deepEqual(
    without.map((command) => command.name()),
    [],
  );
});

test('the examples in the help work', async () => {
  const examples = leaves(newProgram(TOOLS)).flatMap(examplesOf);
  // a command that writes a file comes before those that read it
  const order = ['ingest', ' pack ', 'unpack', ''];
  const place = (line: string) => order.findIndex((word) => line.includes(word));
  for (const line of [...new Set(examples)].toSorted((a, b) => place(a) - place(b))) await type(line);
});

test('the commands on pages can be parsed', async () => {
  const manual = readdirSync(packagePath('docs'), { recursive: true, encoding: 'utf8' });
  const pages = ['README.md', ...manual.filter((file) => file.endsWith('.md')).map((file) => `docs/${file}`)];
  const readme = pages.map((page) => readFileSync(packagePath(page), 'utf8')).join('\n');
  const blocks = [...readme.matchAll(/```(?:sh|console)\n(.*?)```/gs)].flatMap(([, block]) =>
    block!.split('\n'),
  );
  const inline = [...readme.matchAll(/`(npm run [^`]* -- [^`]*)`/g)].map(([, line]) => line!);
  const lines = [...blocks, ...inline].map((line) => line.replace(/^\$ |\s+#.*/g, '').trim());
  const typed = lines.filter((line) => /^npm (?!install )/.test(line));
  assert.ok(typed.length > 10);
  for (const line of typed) await type(line, true);
});

test('the examples on the page about scenarios are valid', () => {
  const page = ['docs', 'docs/reference']
    .map((docs) => readFileSync(packagePath(docs, 'scenarios.md'), 'utf8'))
    .join('\n');
  const blocks = [...page.matchAll(/```yaml\n(.*?)```/gs)].map(([, block]) => block!);
  const [study = '', text = '', list = ''] = ['title: Five', 'title: A slow', 'faults:'].map((start) =>
    blocks.find((one) => one.startsWith(start)),
  );
  assert.equal(parseStudyFile(study, 'mine.yml').nodes, 5);
  assert.match(JSON.stringify(parseScenario(text, 'my-scenario.yml')), /network-delay/);
  const { faults } = parseScenario(text.replace(/^fault:.*\n( {2}.*\n)*/m, list), 'my-scenario.yml');
  assert.equal(faults.length, 3);
});

test('an error suggests the choice that was probably meant', () => {
  const text =
    "error: option '--format <format>' argument 'jsn' is invalid. Allowed choices are table, csv, json.\n";
  assert.equal(suggestChoice(text), `${text}(Did you mean json?)\n`);
});

/** Runs a command line as npm would. Its action is left out for commands that are only parsed. */
async function type(line: string, onlyRead = false): Promise<void> {
  const [, script, rest = ''] = /^npm (?:run )?([\w:]+)(?: -- (.*))?$/.exec(line) ?? [];
  assert.ok(script && scripts[script], `${line}: no such script`);
  const words = [...scripts[script].split(' ').slice(2), ...split(rest)];
  const program = newProgram(TOOLS);
  for (const command of [program, ...leaves(program)]) {
    command.exitOverride();
    if (onlyRead || words.some((word, i) => ONLY_READ.includes(word) && (i < 2 || word.startsWith('--'))))
      command.action(() => {});
  }
  await recording(() => program.parseAsync(words, { from: 'user' })).catch((error) => {
    if (error instanceof Exit && line.includes('--max-')) return; // the made-up runs need not keep the limits
    assert.fail(`${line}: ${error instanceof Error ? error.message : error}`);
  });
}

function split(text: string): string[] {
  return [...text.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare!);
}

/** Returns the commands without subcommands. */
function leaves(command: Command): Command[] {
  return command.commands.length === 0 ? [command] : command.commands.flatMap(leaves);
}

function examplesOf(command: Command): string[] {
  let text = '';
  command.configureOutput({ writeOut: (part) => (text += part) });
  command.outputHelp();
  const [, part = ''] = /^Usage:(?:(?!\nOptions:).)*\nExamples:\n(.*?)\n\n/s.exec(text) ?? [];
  return part
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line.startsWith('npm '));
}
