import { UserError } from '../common/errors.js';
import { plainName } from './logs/column-names.js';
import { shellWord } from './logs/shell-word.js';

/** One way to read a table. */
export interface ColumnReading {
  when: string;
  /** Pairs for `--columns`, such as `p99=tail:us`. */
  pairs: readonly string[];
}

/** A table that can be read in several ways. The command line prints a complete command for each. */
export class AmbiguousColumns extends UserError {
  constructor(
    readonly problem: string,
    readonly readings: readonly ColumnReading[],
  ) {
    super(
      [
        problem,
        ...readings.map(({ when, pairs }) => `${when}, add --columns ${shellWord(pairs.join())}`),
      ].join('\n'),
    );
  }

  /** @param commandLine the words that the user typed, from the command's name on */
  withCommands([command, ...args]: readonly string[]): UserError {
    const words = args.flatMap((arg) => (arg.startsWith('--columns=') ? arg.split(/=(.*)/, 2) : arg));
    const others = words.filter((word, i) => word !== '--columns' && words[i - 1] !== '--columns');
    const given = words.findLast((_, i) => words[i - 1] === '--columns')?.split(',') ?? [];
    const lines = this.readings.map(({ when, pairs }) => {
      const byRole = new Map([...given, ...pairs].map((pair) => [pair.split('=')[0]?.trim(), pair]));
      const options = [...others, '--columns', [...byRole.values()].join()];
      return `${when}:\n  npm run ${command} -- ${options.map(shellWord).join(' ')}`;
    });
    return new UserError([this.problem, ...lines].join('\n'), { cause: this });
  }
}

/** Spells a heading without the characters that separate the parts of `--columns`. */
export const optionName = (heading: string): string =>
  /[,+:=]/.test(heading) ? plainName(heading) : heading;
