// Detects a forgotten `--`, as in `npm run collect --trials 3`. npm then does not pass the option on, but
// sets the environment variable `npm_config_trials`.

import type { Command, Option } from 'commander';
import { UserError } from '../common/errors.js';

/** These are never rejected: npm has settings of the same names, which may come from `.npmrc`. */
const NPM_OWN_OPTIONS = ['--all', '--browser', '--force', '--no-browser', '--only'];

/** @throws UserError with the corrected command line, if npm took an option of this command */
export function rejectOptionsTakenByNpm(command: Command): void {
  const userArgs = argumentsTypedByUser();
  const takenOptions = command.options.filter((option) => isTakenByNpm(option, userArgs));
  if (takenOptions.length === 0) return;
  const names = takenOptions.map(({ long }) => long).join(', ');
  const line = correctedCommandLine(command, userArgs, takenOptions);
  throw new UserError(`npm took ${names} for itself, so nothing was done. Type this instead:\n  ${line}`);
}

/** The arguments of the process, without those that come from the script in package.json. */
function argumentsTypedByUser(): string[] {
  const args = process.argv.slice(2);
  const script = process.env['npm_lifecycle_script'] ?? '';
  const scriptArgs = script.split(' ').slice(2);
  const startsWithScriptArgs = scriptArgs.every((arg, index) => arg === args[index]);
  return startsWithScriptArgs ? args.slice(scriptArgs.length) : args;
}

function isTakenByNpm({ long: flag }: Option, userArgs: readonly string[]): boolean {
  if (!flag || NPM_OWN_OPTIONS.includes(flag)) return false;
  const wasPassedOn = userArgs.some((arg) => arg === flag || arg.startsWith(`${flag}=`));
  if (wasPassedOn) return false;
  const settingName = flag.replace(/^--(no-)?/, '').replaceAll('-', '_');
  const value = process.env[`npm_config_${settingName}`];
  // npm turns `--no-open` into an empty `npm_config_open`.
  if (flag.startsWith('--no-')) return value === '';
  return Boolean(value) && value !== 'false';
}

function correctedCommandLine(
  command: Command,
  userArgs: readonly string[],
  takenOptions: readonly Option[],
): string {
  const scriptName = process.env['npm_lifecycle_event'] ?? command.name();
  const missingFlags = takenOptions.map((option) => (takesValue(option) ? option.flags : option.long));
  // If npm took an option with a value, that value is still among the arguments. It would make the suggestion
  // wrong, so an ellipsis replaces the arguments.
  const otherArgs = takenOptions.some(takesValue) ? ['…'] : userArgs;
  return ['npm run', scriptName, '--', ...otherArgs, ...missingFlags].join(' ');
}

function takesValue(option: Option): boolean {
  return option.required || option.optional;
}
