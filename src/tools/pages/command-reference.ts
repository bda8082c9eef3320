import type { Command, Option } from 'commander';
import { FILE_HEADING } from '../../cli/data-or-log.js';
import { newProgram } from '../../cli/program.js';
import { capitalize } from '../../common/capitalize.js';

/** Returns a Markdown section with the arguments and options of each command. */
export function commandReference(): string {
  return newProgram({})
    .commands.flatMap((command) => sectionsOf(command, command.name()))
    .join('\n\n');
}

function sectionsOf(command: Command, name: string): string[] {
  if (command.commands.length > 0)
    return command.commands.flatMap((subcommand) => sectionsOf(subcommand, `${name} ${subcommand.name()}`));
  const help = command.createHelp();
  const options = help.visibleOptions(command).filter(({ long }) => long !== '--help' && long !== '--debug');
  const isOfIngest = ({ helpGroupHeading }: Option) => helpGroupHeading === FILE_HEADING;
  const rows = [
    ...help
      .visibleArguments(command)
      .map((argument) => row(argument.name(), help.argumentDescription(argument))),
    ...options
      .filter((option) => !isOfIngest(option))
      .map((option) => row(option.flags, help.optionDescription(option))),
  ];
  return [
    `## ${name}`,
    `${capitalize(command.description())}.${options.some(isOfIngest) ? ' For a results file, it also takes the options of [ingest](#ingest).' : ''}`,
    ...(rows.length > 0 ? [['| argument or option | meaning |', '| --- | --- |', ...rows].join('\n')] : []),
  ];
}

const row = (term: string, meaning: string): string =>
  `| \`${term}\` | ${meaning.replace(/[|<]/g, '\\$&')} |`;
