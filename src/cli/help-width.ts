import { Help } from 'commander';
import { TERMINAL_COLUMNS } from '../common/table.js';

const EXAMPLE = /^ {2}(npm|npx|dqlite-reliability) /;
/** The indentation of a line, with the term that it explains, if any. */
const MARGIN = /^ +(\S.*? {2,})?/;
/** A line that is too long, and whose sentence continues on the next. */
const UNFINISHED_LINE = new RegExp(`^(\\S.{${TERMINAL_COLUMNS},})(?<![.:])\\n(?=\\S)`, 'gm');

/** Wraps what Commander does not: examples, and the text below the options. */
export function fitHelp(help: string): string {
  return help.replace(UNFINISHED_LINE, '$1 ').split('\n').map(fitLine).join('\n');
}

function fitLine(line: string): string {
  if (line.length <= TERMINAL_COLUMNS) return line;
  if (EXAMPLE.test(line)) return continuedCommand(line);
  const [margin = ''] = MARGIN.exec(line) ?? [];
  const wrapped = new Help().boxWrap(line.slice(margin.length), TERMINAL_COLUMNS - margin.length);
  return margin + wrapped.replaceAll('\n', `\n${' '.repeat(margin.length)}`);
}

/** Breaks before an option, with a backslash, so that the command can still be pasted into a shell. */
function continuedCommand(line: string): string {
  const indent = '      ';
  const end = line.lastIndexOf(' --', TERMINAL_COLUMNS - 2);
  if (line.length <= TERMINAL_COLUMNS || end < indent.length) return line;
  return `${line.slice(0, end)} \\\n${continuedCommand(indent + line.slice(end + 1))}`;
}
