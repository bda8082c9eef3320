import assert from 'node:assert/strict';
import { test } from 'vitest';
import { runCli } from '../../test/helpers/run-cli.js';
import { newProgram } from './program.js';

const program = newProgram();
const helpOf = (name: string) => program.commands.find((one) => one.name() === name)!.helpInformation();

/** Returns the commands or options between a heading and the next empty line. */
function firstGroup(help: string, heading: string): string[] {
  const group = help.split(`\n${heading}\n`)[1]!.split('\n\n')[0]!;
  return [...group.matchAll(/^ {2}([a-z-]+) /gm)].map(([, name]) => name!);
}

test('the help lists the most used commands and options first', () => {
  assert.deepEqual(firstGroup(program.helpInformation(), 'Commands:'), [
    ...['jupyter', 'figures', 'dataset', 'reproduce', 'failover', 'collect', 'ingest'],
  ]);
  assert.deepEqual(firstGroup(helpOf('collect'), 'Options:'), [
    ...['--list', '--databases', '--stack', '--trials', '--out', '--dry-run'],
  ]);
  assert.deepEqual(firstGroup(helpOf('figures'), 'Options:').slice(0, 7), [
    '--data',
    '--database',
    '--where',
    '--out',
    '--only',
    '--list',
    '--paper',
  ]);
  assert.deepEqual(firstGroup(helpOf('dataset'), 'Commands:'), ['info', 'describe', 'pack', 'unpack']);
});

test('the help lists every command in the indented lines below “Commands:”', () => {
  for (const command of [program, program.commands.find((one) => one.name() === 'dataset')!]) {
    const listed = command.helpInformation().split('\nCommands:\n')[1]!.split(/^\S/m)[0]!;
    for (const one of command.commands) assert.match(listed, new RegExp(`^ {2}${one.name()} `, 'm'));
  }
});

test('the help of ingest explains the import options, and that of figures only names them', () => {
  assert.match(helpOf('ingest'), /--time-zone <name> +the zone of times/);
  assert.match(helpOf('figures'), /explained by ingest --help.*\n {2}--time-zone <name> *\n/s);
});

test.for(['dataset pack', 'hosts check', 'kernel install'])('help explains %s', async (words) => {
  const { stdout } = await runCli(['help', ...words.split(' ')]);
  assert.equal(stdout, (await runCli([...words.split(' '), '--help'])).stdout);
  assert.match(stdout, /^Usage: /);
});

test('help fails for an unknown command', async () => {
  assert.equal((await runCli(['help', 'datasets', 'pack'])).exitCode, 1);
});

test.for(['test', 'bench', 'readme', 'release'])('the help of %s leads to its arguments', (name) => {
  let help = '';
  const command = newProgram().commands.find((candidate) => candidate.name() === name);
  command?.configureOutput({ writeOut: (text) => (help += text) }).outputHelp();
  assert.match(help, new RegExp(`npm run ${name} -- --help`));
});
