import { UserError } from '../common/errors.js';
import { shellWord } from './logs/shell-word.js';

const ADVICE = 'Say what they mean in a query (--query), with the standard names of docs/measurements.md';
const EDIT = `${ADVICE}. Check and edit this one:`;

/** Such a query replaces these options. */
const REPLACED_OPTION = /^--(columns|values|mapping|time-zone|split|one-run)(=|$)/;

/** The refusal of an unclear file, with a query that reads it from `source` if there is a likely one. */
export class ImportRefusal extends UserError {
  constructor(
    readonly problem: string,
    readonly query: string | undefined,
    readonly source: string,
  ) {
    super(`${problem}\n${query ? `${EDIT}\n${query}` : ADVICE}`);
  }

  /** @param commandLine the words that the user typed, from the command's name on */
  withCommand([command, ...args]: readonly string[]): UserError {
    if (!this.query) return this;
    const isValue = (i: number) => /^--(columns|values|mapping|time-zone)$/.test(args[i - 1] ?? '');
    const kept = args.filter((arg, i) => !REPLACED_OPTION.test(arg) && !isValue(i)).map(shellWord);
    const query = command === 'compare' ? this.query.replace(this.source, 'data') : this.query;
    // in double quotes, the query's own single quotes stay readable
    const quoted = query.includes('!') ? shellWord(query) : `"${query.replace(/["$`\\]/g, '\\$&')}"`;
    const line = `npm run ${command} -- ${[...kept, '--query', quoted].join(' ')}`;
    return new UserError(`${this.problem}\n${EDIT}\n${line}`, { cause: this });
  }
}
