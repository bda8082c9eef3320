// Assembles the command-line program from the commands in commands/.

import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { adaptCommands } from '../common/adapt-commands.js';
import { closestName } from '../common/errors.js';
import { output, type Stream } from '../common/output.js';
import { isCheckout, packagePath } from '../common/paths.js';
import { TERMINAL_COLUMNS } from '../common/table.js';
import { COMMANDS } from './commands/index.js';
import { fitHelp } from './help-width.js';
import { commandsHeading, type DefineCommand } from './options.js';
import { rejectOptionsTakenByNpm } from './taken-by-npm.js';
import { Exit, print, printAside } from './terminal.js';

type CommandDefinitions = Readonly<Record<string, DefineCommand>>;

/** The commands under their headings in the help. The first group is in the order of the README. */
export const GROUPS: Readonly<Record<string, readonly string[]>> = {
  '': ['jupyter', 'figures', 'dataset', 'reproduce', 'failover', 'collect', 'ingest'],
  'More to do with a dataset:': ['report', 'explore', 'summary', 'check', 'compare'],
  'Rarely needed:': ['setup', 'hosts', 'known', 'notebooks', 'kernel'],
  'Develop dqlite-reliability:': ['test', 'bench', 'readme', 'release'],
};

/** Commander's default. It applies to a pipe, which has no width. */
const DEFAULT_HELP_WIDTH = 80;

export function newProgram(tools: CommandDefinitions = toolLaunchers()): Command {
  const { version, description } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
  const program = new Command('dqlite-reliability').description(description).version(version);
  program.exitOverride();
  configureOutput(program);
  addCommands(program, { ...COMMANDS, ...tools });
  configureHelp(program);
  for (const command of withSubcommands(program)) {
    command.option('--debug', 'show where in the code an error happened');
    command.hook('preSubcommand', (_parent, subcommand) => rejectOptionsTakenByNpm(subcommand));
  }
  return program;
}

function configureOutput(program: Command): void {
  program.showHelpAfterError('(for options and examples, add --help)');
  program.configureOutput({
    writeOut: (text) => print(fitHelp(adaptCommands(text))),
    getOutHelpWidth: () => helpWidth(output().stdout),
    getErrHelpWidth: () => helpWidth(output().stderr),
    writeErr: printAside,
    outputError: (text, write) => write(suggestChoice(text)),
  });
}

function addCommands(program: Command, definitions: CommandDefinitions): void {
  for (const [heading, names] of Object.entries(GROUPS)) {
    program.commandsGroup(commandsHeading(heading));
    for (const name of names) {
      const defineCommand = definitions[name];
      defineCommand?.(program); // an installed package has no development tools
    }
  }
}

/** Call this after adding the commands. Otherwise those with subcommands would inherit the short listing. */
function configureHelp(program: Command): void {
  program.commandsGroup(commandsHeading('Help:'));
  program.helpCommand('help [command]', 'show options and examples of a command');
  // List the commands without their arguments.
  program.configureHelp({ subcommandTerm: (command) => command.name() });
}

function withSubcommands(command: Command): Command[] {
  return [command, ...command.commands.flatMap(withSubcommands)];
}

function helpWidth({ columns }: Stream): number {
  return Math.min(columns || DEFAULT_HELP_WIDTH, TERMINAL_COLUMNS);
}

/** Adds the closest allowed value to an error message. Commander only suggests options and commands. */
export function suggestChoice(message: string): string {
  const match = /argument '([^']*)' is invalid\. Allowed choices are (.*)\.\n/.exec(message);
  const [, received, choices] = match ?? [];
  if (!received || !choices) return message;
  const suggestion = closestName(received, choices.split(', '));
  return suggestion ? `${message}(Did you mean ${suggestion}?)\n` : message;
}

/** The development tools are a separate program, src/tools/main.ts. In a checkout, these commands run it. */
function toolLaunchers(): CommandDefinitions {
  if (!isCheckout) return {};
  return {
    test: toolLauncher('test', 'check links, types and lint, and run the tests'),
    bench: toolLauncher('bench', 'run a benchmark of the toolkit itself'),
    readme: toolLauncher('readme', 'update the generated parts of the Markdown pages'),
    release: toolLauncher('release', 'set the version, date the changelog, and record the columns'),
  };
}

function toolLauncher(name: string, description: string): DefineCommand {
  return (program) => {
    const command = program.command(name).description(description);
    command.addHelpText('after', `\nFor its arguments: npm run ${name} -- --help`);
    command.helpOption(false).allowUnknownOption().allowExcessArguments();
    command.action(runToolsProgram);
  };
}

async function runToolsProgram(): Promise<never> {
  const { execa } = await import('execa');
  const args = [packagePath('dist/src/tools/main.js'), ...process.argv.slice(2)];
  const { exitCode = 1 } = await execa(process.execPath, args, { stdio: 'inherit', reject: false });
  throw new Exit(exitCode);
}
