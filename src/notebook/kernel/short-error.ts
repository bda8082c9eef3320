import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { PIVOT_OPTIONS, unknownOption } from '../../frames/options.js';
import { CHANNEL_OPTIONS, PLOT_OPTIONS } from '../plot/checks.js';
import { pandasHint } from './pandas-hints.js';

const MAX_LINES = 3;

/** Describes an error in at most three lines. Unless it is a `UserError`, the last line quotes the code that failed. */
export function shortError(error: unknown, script = '', locals: Record<string, unknown> = {}): string {
  if (!(error instanceof Error)) return String(error);
  const { name, message } = error;
  if (error instanceof UserError) {
    const lines = linesOf(message);
    // keeps the last line of a long message, because it says what to do
    const keptLines = lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), lines.at(-1)] : lines;
    return keptLines.join('\n');
  }
  const lines = linesOf(message ? `${name}: ${message}` : name);
  const line = failingLine(script, error.stack);
  const promise = line?.match(/(?<!await )\b\w+/g)?.find((one) => locals[one] instanceof Promise);
  const hint = promise
    ? `${promise} is ${AWAIT_HINT}`
    : pandasHint(/\.(\w+) is not a function/.exec(message)?.[1]);
  if (hint) lines.splice(1, Infinity, hint);
  return (line ? [...lines.slice(0, MAX_LINES - 1), `at: ${line}`] : lines.slice(0, MAX_LINES)).join('\n');
}

/** Keeps the first line of each compiler error, for up to three errors. A single error also keeps its last line, the most specific. */
export function shortDiagnostics(texts: readonly string[], source = ''): string {
  const explained = explainMissingMethods(explainUnknownOptions(texts).map(explainMissingAwait), source);
  const lines = [...new Set(explained.flatMap(linesOf))];
  if (lines.length <= MAX_LINES) return lines.join('\n');
  const firstLines = lines.filter((line, i) => positionIn(line) !== positionIn(lines[i - 1] ?? ''));
  return (firstLines.length === 1 ? [lines[0], lines.at(-1)] : firstLines.slice(0, MAX_LINES)).join('\n');
}

/** Explains a missing `await`. The compiler's own error speaks only of types. */
function explainMissingAwait(text: string): string {
  return / [Tt]ype 'Promise</.test(text) ? `${positionIn(text)} - ${AWAIT_HINT}` : text;
}

const MISSING_METHOD =
  /does not exist on type '(Frame|TypedFrame|DataFrame|Series|Groupby)|Type 'Series' has no call/;

/** Replaces what the compiler says about a method of pandas. Its message does not always name the method. */
function explainMissingMethods(texts: readonly string[], source: string): string[] {
  return [...groupBy(texts, positionIn)].flatMap(([position, atPosition]) => {
    const [line = 0, column = 0] = position.split(':').map(Number);
    const [method] = /^\w+/.exec(source.split('\n')[line - 1]?.slice(column - 1) ?? '') ?? [];
    const hint = MISSING_METHOD.test(atPosition.join('\n')) && pandasHint(method);
    return hint ? `${position} - ${hint}` : atPosition;
  });
}

/** Replaces all that the compiler says about an unknown option, which is mostly the type of the options. */
function explainUnknownOptions(texts: readonly string[]): string[] {
  return [...groupBy(texts, positionIn)].flatMap(([position, atPosition]) => {
    const [, name = '', type = ''] = UNKNOWN_OPTION.exec(atPosition.join('\n')) ?? [];
    const [, subject, names] = OPTIONS_BY_TYPE.find(([start]) => type.startsWith(start)) ?? [];
    if (!subject || !names) return atPosition;
    return unknownOption(`option of ${subject}`, name, names).message.replace(/^/gm, `${position} - `);
  });
}

const UNKNOWN_OPTION = /known properties, (?:and|but) '(\w+)' does not exist in type '(.*)/;

/** By the start of the type, as the compiler prints it. */
const OPTIONS_BY_TYPE: readonly [string, string, readonly string[]][] = [
  ['PlotOptions<', 'plot', PLOT_OPTIONS],
  ['Pivot &', 'pivot', PIVOT_OPTIONS],
  ['{ readonly field?', 'x, y or color', CHANNEL_OPTIONS],
];

const AWAIT_HINT = 'a Promise, not yet its value: write (await …)';

/** Returns `3:14` for the compiler's error `3:14 - Cannot find name`, and an empty text for a line without a position. */
function positionIn(line: string): string {
  return /^(\S*\d+:\d+) - /.exec(line)?.[1] ?? '';
}

function linesOf(text: string): string[] {
  return text.split('\n').filter((line) => line.trim() !== '');
}

/** Returns the line at which a cell failed. In a stack trace, each cell is called `evalmachine.<anonymous>`. */
function failingLine(script: string, stack = ''): string | undefined {
  const lines = script.split('\n');
  // takes the outermost frame, which is always in this cell. Frames of functions from earlier cells have the same file name
  const frames = [...stack.matchAll(/evalmachine\.<anonymous>:(\d+):\d+/g)].map(([, line]) => Number(line));
  const compiled = lines[(frames.findLast((line) => line <= lines.length) ?? 0) - 1];
  return compiled?.replace(/\bexports\.(tsLastExpr\d* = )?/g, '').trim();
}
