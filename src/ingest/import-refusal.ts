import { UserError } from '../common/errors.js';
import { shellWord } from './logs/shell-word.js';

export const NAMES_TO_GIVE = `# a row for each run:       throughput_per_s, mean_ms, p50_ms, p99_ms or outage_s
# a row for each interval:  time_s and throughput_per_s
# a row for each request:   sent_s, latency_ms, outcome
# which run a row is of:    database, workers, fault, target_role, severity, trial
# Any other column separates runs too. docs/measurements.md has all standard names`;

const ADVICE = `Say what they mean in a query. Keep only the columns that you need, and rename them with “as”:\n${NAMES_TO_GIVE}`;

/** A query replaces these options. */
const REPLACED_OPTION = /^--(columns|values|mapping|time-zone|split|one-run)(=|$)/;

/** The refusal of an unclear file. It ends with a query that selects the file's columns, as the library takes it. */
export class ImportRefusal extends UserError {
  /** @param path the file or folder that the user gave */
  constructor(
    readonly problem: string,
    readonly query: string,
    path: string,
  ) {
    super(
      `${problem}\n${ADVICE}\nawait openDataset(${JSON.stringify(path)}, { query: ${JSON.stringify(query)} })`,
    );
  }

  /** @param commandLine the words that the user typed, from the command's name on */
  withCommand([command, ...args]: readonly string[]): UserError {
    const isValue = (i: number) => /^--(columns|values|mapping|time-zone)$/.test(args[i - 1] ?? '');
    const kept = args.filter((arg, i) => !REPLACED_OPTION.test(arg) && !isValue(i));
    // in double quotes, the single quotes that the user adds stay as they are
    const quoted = this.query.includes('!')
      ? shellWord(this.query)
      : `"${this.query.replace(/["$`\\]/g, '\\$&')}"`;
    return this.endingWith(`npm run ${command} -- ${[...kept.map(shellWord), '--query', quoted].join(' ')}`);
  }

  /** For an entry of a paper's file. */
  withField(): UserError {
    return this.endingWith(`query: ${JSON.stringify(this.query)}`);
  }

  private endingWith(line: string): UserError {
    return new UserError(`${this.problem}\n${ADVICE}\n${line}`, { cause: this });
  }
}
