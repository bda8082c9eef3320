import { inspect } from 'node:util';
import { UserError } from '../../common/errors.js';
import { dateToJson } from '../../common/instants.js';
import { escapeLatex, pdflatexWarning, withGreekAsMath } from '../../common/latex.js';
import { say } from '../../common/say.js';
import { isMissing } from '../../frames/values.js';
import { type TableLike, tableColumns, tableRows } from '../data/rows.js';

export interface LatexOptions {
  /** Chooses the cells to set in bold, such as the best of each row. */
  // biome-ignore lint/suspicious/noExplicitAny: the function must compile for the columns of any table
  readonly bold?: (row: Record<string, any>, column: string) => boolean;
}

/**
 * Returns a `tabular` for the package booktabs. The numbers of a column have the same decimals, and so line up.
 * @example writeFileSync('table.tex', toLatex(summary))
 */
export function toLatex(table: TableLike, { bold }: LatexOptions = {}): string {
  const rows = bold ? tableRows(table) : [];
  const valuesByName = tableColumns(table);
  const columns = [...valuesByName].map(([name, values]) => {
    // in another table than that of `summarize`, p may be anything, such as a rate of packet loss
    const isPValue = ['p', 'p_holm'].includes(name) && valuesByName.has('ratio_ci_low');
    const numbers = values.filter((value): value is number => Number.isFinite(value));
    const formatNumber = numberFormat(numbers, isPValue ? 3 : decimalsFor(numbers));
    const texts = values.map((value) => {
      if (isMissing(value)) return '–';
      if (isPValue && value === 0) return '< 0.001';
      return typeof value === 'number' ? formatNumber(value) : textOf(value);
    });
    // a text such as `93% (78 to 107)` is a number to its reader
    const isNumeric = texts.every((text) => /^[<>≤≥]? ?[-−+]?[\d–∞]/.test(text));
    const cells = texts.map((text, row) => {
      const isBold = bold?.(rows[row] ?? {}, name);
      return isBold ? `\\textbf{${latexOf(text)}}` : latexOf(text);
    });
    return { alignment: isNumeric ? 'r' : 'l', texts: [latexOf(name), ...cells] };
  });
  const [first] = columns;
  if (!first) throw new UserError('the table has no rows and no columns');

  const [header, ...body] = first.texts.map((_, row) => {
    const line = columns.map(({ texts }) => texts[row]).join(' & ');
    // LaTeX would read these as an argument of the line break or rule before
    return `${line.replace(/^[[*]/, '{}$&')} \\\\`;
  });
  const alignments = columns.map(({ alignment }) => alignment).join('');
  const lines = [
    `\\begin{tabular}{@{}${alignments}@{}}`,
    '\\toprule',
    header,
    '\\midrule',
    ...body,
    '\\bottomrule',
  ];
  const latex = `${lines.join('\n')}\n\\end{tabular}\n`;
  const warning = pdflatexWarning(latex, 'this table');
  if (warning) say(warning.trimEnd());
  return latex;
}

/** Lists, structs and intervals are written as a cell shows them. */
function textOf(value: unknown): string {
  const plain = dateToJson(value);
  if (typeof plain !== 'object') return String(plain);
  return inspect(plain, { depth: null, maxArrayLength: null, breakLength: Infinity, compact: true });
}

const latexOf = (text: string): string => withGreekAsMath(escapeLatex(text));

const isShort = (size: number): boolean => Number(size.toPrecision(3)) === size;
const isShortLevel = (size: number): boolean => isShort(size) && Number(size.toFixed(3)) === size;

/** Short numbers, such as the levels of a fault, stay exact. Others show three digits of the largest, and two of the smallest if three decimals allow that. */
function decimalsFor(numbers: readonly number[]): number {
  const sizes = numbers
    .map(Math.abs)
    .filter((size) => size > 0)
    .sort((a, b) => a - b);
  const [smallest = 1, largest = 1] = [sizes[0], sizes.at(-1)];
  const exponentOf = (size: number): number => Math.floor(Math.log10(size));
  // ratios just below 1 get the decimals of those above
  const ofLargest = exponentOf(largest) === -1 ? 2 : 2 - exponentOf(largest);
  const areShort =
    sizes.every(isShort) || sizes.every((size) => Number.isInteger(size) || isShortLevel(size));
  const ofSmallest = areShort ? 2 - exponentOf(smallest) : Math.min(3, 1 - exponentOf(smallest));
  let decimals = Math.min(20, Math.max(0, ofLargest, ofSmallest));
  while (decimals > 0 && numbers.every((value) => Number(value.toFixed(decimals - 1)) === value))
    decimals -= 1;
  return decimals;
}

function numberFormat(numbers: readonly number[], decimals: number): (value: number) => string {
  const digits = { minimumFractionDigits: decimals, maximumFractionDigits: decimals };
  const useGrouping = numbers.some((value) => Math.abs(value) >= 10_000);
  const { format } = new Intl.NumberFormat('en', { ...digits, useGrouping });
  const step = 10 ** -decimals;
  return (value) => {
    if (value === 0 || Math.abs(value) >= step / 2) return format(value).replace('-', '−');
    return value > 0 ? `< ${format(step)}` : `> −${format(step)}`;
  };
}
