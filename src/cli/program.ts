import { readFileSync } from 'node:fs';
import { Command, type Option } from 'commander';
import { adaptCommands } from '../common/adapt-commands.js';
import { closestName, UserError } from '../common/errors.js';
import { output, type Stream } from '../common/output.js';
import { isCheckout, packagePath } from '../common/paths.js';
import { TERMINAL_COLUMNS } from '../common/table.js';
import { COMMANDS } from './commands/index.js';
import { fitHelp } from './help-width.js';
import { commandsHeading, type DefineCommand } from './options.js';
import { Exit, print, printAside } from './terminal.js';

/** The commands under their headings. The first are in the order of the README. */
export const GROUPS: Readonly<Record<string, readonly string[]>> = {
  '': ['jupyter', 'figures', 'dataset', 'reproduce', 'failover', 'collect', 'ingest'],
  'More to do with a dataset:': ['report', 'explore', 'summary', 'check', 'compare'],
  'Rarely needed:': ['setup', 'hosts', 'known', 'notebooks', 'kernel'],
  'Develop dqlite-reliability:': ['test', 'bench', 'readme'],
};

/** The tools of the repository are a program of their own, `src/tools/main.ts`. In a checkout, these commands start that program. */
const TOOL_STARTERS = Object.fromEntries(
  ['test', 'bench', 'readme'].map((name): [string, DefineCommand] => [
    name,
    (program) => {
      const command = program.command(name).description(`the same as npm run ${name}`);
      command.helpOption(false).allowUnknownOption().allowExcessArguments();
      command.action(async () => {
        const { execa } = await import('execa');
        const args = [packagePath('dist/src/tools/main.js'), ...process.argv.slice(2)];
        const { exitCode = 1 } = await execa(process.execPath, args, { stdio: 'inherit', reject: false });
        throw new Exit(exitCode);
      });
    },
  ]),
);

export function newProgram(tools = isCheckout ? TOOL_STARTERS : {}): Command {
  const commands = { ...COMMANDS, ...tools };
  const { version, description } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
  const program = new Command('dqlite-reliability').description(description).version(version);
  program.exitOverride();
  program.showHelpAfterError('(for options and examples, add --help)');
  program.configureOutput({
    writeOut: (text) => print(fitHelp(adaptCommands(text))),
    getOutHelpWidth: () => helpWidth(output().stdout),
    getErrHelpWidth: () => helpWidth(output().stderr),
    writeErr: printAside,
    outputError: (text, write) => write(suggestChoice(text)),
  });
  for (const [heading, names] of Object.entries(GROUPS)) {
    program.commandsGroup(commandsHeading(heading));
    for (const name of names) commands[name]?.(program);
  }
  program
    .commandsGroup(commandsHeading('Help:'))
    .helpCommand('help [command]', 'show options and examples of a command');
  // List commands without their arguments. Set this last, or commands such as `dataset` would inherit it for their subcommands.
  program.configureHelp({ subcommandTerm: (command) => command.name() });
  for (const command of [program, ...program.commands.flatMap((one) => [one, ...one.commands])]) {
    command.option('--debug', 'show where in the code an error happened');
    command.hook('preSubcommand', (_, subcommand) => rejectOptionsTakenByNpm(subcommand));
  }
  return program;
}

/** A pipe has no width, and gets Commander's default. */
function helpWidth({ columns }: Stream): number {
  return Math.min(columns || 80, TERMINAL_COLUMNS);
}

/** Suggests the nearest of an option's allowed values. Commander itself suggests only names of options and commands. */
export function suggestChoice(text: string): string {
  const [, received, choices] =
    /argument '([^']*)' is invalid\. Allowed choices are (.*)\.\n/.exec(text) ?? [];
  const suggestion = received && choices && closestName(received, choices.split(', '));
  return suggestion ? `${text}(Did you mean ${suggestion}?)\n` : text;
}

/** These options are never rejected: npm has settings of the same names, which can come from `.npmrc` instead of the command line. */
const NPM_OWN_OPTIONS = ['--all', '--browser', '--force', '--no-browser', '--only'];

/** Throws if the user forgot the `--`, as in `npm run collect --trials 3`. npm then keeps the option, and sets `npm_config_trials`. */
function rejectOptionsTakenByNpm(command: Command): void {
  const { env } = process;
  const args = process.argv.slice(2);
  const { npm_lifecycle_event: script = command.name(), npm_lifecycle_script: scriptCommand = '' } = env;
  // `args` begins with the words of the script in package.json, which the user did not type
  const scriptArgs = scriptCommand.split(' ').slice(2);
  const userArgs = scriptArgs.every((word, i) => word === args[i]) ? args.slice(scriptArgs.length) : args;
  const takenOptions = command.options.filter(({ long }) => {
    if (!long || NPM_OWN_OPTIONS.includes(long)) return false;
    const setting = env[`npm_config_${long.replace(/^--(no-)?/, '').replaceAll('-', '_')}`];
    // npm passes on `--no-open` as an empty `npm_config_open`
    const isTaken = long.startsWith('--no-') ? setting === '' : setting && setting !== 'false';
    return isTaken && !userArgs.some((arg) => arg === long || arg.startsWith(`${long}=`));
  });
  if (takenOptions.length === 0) return;
  const names = takenOptions.map(({ long }) => long).join(', ');
  const hasValue = ({ required, optional }: Option) => required || optional;
  const missingFlags = takenOptions.map((option) => (hasValue(option) ? option.flags : option.long));
  // The error suggests a corrected command line. If npm took an option that has a value, `userArgs` still contains the bare value.
  // A stray value would make the suggestion wrong, so the suggestion then shows an ellipsis instead of `userArgs`.
  const otherArgs = takenOptions.some(hasValue) ? ['…'] : userArgs;
  const line = ['npm run', script, '--', ...otherArgs, ...missingFlags].join(' ');
  throw new UserError(`npm took ${names} for itself, so nothing was done. Type this instead:\n  ${line}`);
}
