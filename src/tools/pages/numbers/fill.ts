import { UserError, unknownName } from '../../../common/errors.js';
import { MARKED_NUMBER } from '../../../pages/readme/markdown.js';

/** The numbers that a page can quote, by the names of their markers. */
export type PageNumbers = Readonly<Record<string, () => Promise<string | number>>>;

const CODE = /(`+)[\s\S]*?\1/;
const STRAY_MARKER = /<!-- *(?:=|\/ *-->)/;
/** Code comes first, so that a page can show a marker as an example. */
const CODE_OR_MARKER = new RegExp(
  [CODE, MARKED_NUMBER, STRAY_MARKER].map(({ source }) => source).join('|'),
  'g',
);
/** What can stand before the first word of a line: indentation, and the signs of lists and quotations. */
const ONLY_INDENTATION = /^(?:[\s>]|[-*+]\s|\d+[.)]\s)*$/;

/** Returns `text` with the current value between each `<!--=name-->` and `<!--/-->`. `page` names the file in errors. */
export async function fillNumbers(page: string, text: string, numbers: PageNumbers): Promise<string> {
  let filled = '';
  let end = 0;
  for (const match of text.matchAll(CODE_OR_MARKER)) {
    const [whole, backticks, name] = match;
    if (backticks) continue;
    const linesBefore = text.slice(0, match.index).split('\n');
    const error = (message: string): UserError => new UserError(`${page}:${linesBefore.length}: ${message}`);
    if (!name) throw error('incomplete marker. Write a number as <!--=name-->26 ms<!--/-->');
    if (ONLY_INDENTATION.test(linesBefore.at(-1) ?? ''))
      throw error(
        `the marker ${name} begins a line, which Markdown then reads as HTML. Put a word before it`,
      );
    const compute = Object.hasOwn(numbers, name) ? numbers[name] : undefined;
    if (!compute) {
      const { message } = unknownName('marker', name, Object.keys(numbers));
      throw error(`${message}\nCorrect its name, or define it in src/tools/pages/numbers/`);
    }
    const value = (await compute()).toLocaleString('en-US');
    filled += `${text.slice(end, match.index)}<!--=${name}-->${value}<!--/-->`;
    end = match.index + whole.length;
  }
  return filled + text.slice(end);
}
