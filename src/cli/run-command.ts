import { inspect } from 'node:util';
import { type Command, CommanderError } from 'commander';
import { UserError } from '../common/errors.js';
import { fileErrorMessage } from '../common/file-errors.js';
import { withOwnInputs } from '../common/inputs.js';
import { Interrupted } from '../common/interrupt.js';
import { type Output, withOutput } from '../common/output.js';
import { ImportRefusal } from '../ingest/import-refusal.js';
import { withSourceLines } from '../loader/source-lines.js';
import { expandCampaignFile } from './campaign-file.js';
import { Exit, printAside } from './terminal.js';

/** Runs a command line, and returns its exit status. An error becomes a message. */
export function runCommand(program: Command, args: readonly string[], output: Output): Promise<number> {
  return withOutput(output, async () => {
    try {
      const expanded = expandArguments(program, args);
      await withOwnInputs(() => program.parseAsync(expanded, { from: 'user' }));
      return 0;
    } catch (error) {
      if (error instanceof Exit) return error.status;
      if (error instanceof CommanderError) return error.exitCode; // commander has printed its message, or the help
      printError(error instanceof ImportRefusal ? error.withCommand(args) : error, args.includes('--debug'));
      return error instanceof Interrupted ? error.status : 1;
    }
  });
}

function expandArguments(program: Command, args: readonly string[]): readonly string[] {
  const [command, ...rest] = args;
  if (command === 'collect') return [command, ...expandCampaignFile(rest)];
  // Commander's help command reads only one name, so `help dataset pack` would explain `dataset`
  const [name, ...below] = rest;
  const group = program.commands.find((child) => child.name() === name && child.commands.length > 0);
  return command === 'help' && group ? [group.name(), 'help', ...below] : args;
}

function printError(error: unknown, withStack: boolean): void {
  const systemMessage = fileErrorMessage(error);
  const isExpected = error instanceof UserError || systemMessage !== undefined;
  printAside(`error: ${systemMessage ?? (error instanceof Error ? error.message : error)}\n`);
  if (withStack) printAside(`${withSourceLines(inspect(error))}\n`);
  else if (!isExpected) printAside('This is a bug in dqlite-reliability; --debug shows where it happened.\n');
}
