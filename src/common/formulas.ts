/**
 * A spreadsheet runs a cell as a formula if it begins with one of these signs, but not after an apostrophe. Text that already has
 * apostrophes before the sign gets one more, so that removing one always gives the true text.
 */
const FORMULA_START = String.raw`'*[=+\-@\t\r]`;

/** Matches the start of an escaped text. Its first group is the start of the true text. JavaScript and DuckDB both understand it. */
export const ESCAPED_START = `^'(${FORMULA_START})`;

const FORMULA = new RegExp(`^"?${FORMULA_START}`);
const NUMBER = /^[-+]((\d+\.?\d*|\.\d+)(e[-+]?\d+)?|inf(inity)?|nan)$/i;

/** Matches every quoted cell, because one may contain `,=`, and the other cells that may be formulas. */
const CELL = new RegExp(String.raw`"[^"]*(?:""[^"]*)*"|(?<![^,\n])${FORMULA_START}[^,\n]*`, 'g');

/** Puts an apostrophe before each text in a CSV file that a spreadsheet would run as a formula. Numbers stay as they are. */
export function escapeFormulas(csv: string): string {
  return csv.replace(CELL, (cell) =>
    FORMULA.test(cell) && !NUMBER.test(cell) ? cell.replace(/^"?/, (quote) => `${quote}'`) : cell,
  );
}

/** Returns the true text of a cell from a file that went through {@link escapeFormulas}. */
export function unescapeFormula(cell: string): string {
  return cell.replace(new RegExp(ESCAPED_START), '$1');
}
