import { csvLine } from '../../common/csv.js';
import type { Tabular } from '../tabular.js';
import { button, make, save } from './dom.js';

/** Tables with more rows than this can be searched. */
const SCREENFUL = 20;

/** Makes a table that can be sorted, searched and saved as CSV. `toCsv` makes the CSV file if it needs more rows than the table. */
export function table(name: string, { names, rows }: Tabular, toCsv = csv): HTMLElement {
  const lines = rows.map((row) => make('tr', {}, ...row.map(cell)));
  const body = make('tbody', {}, ...lines);
  const headings = names.map((title, column) =>
    make(
      'th',
      {},
      button(title, () => sort(column)),
    ),
  );
  const sort = (column: number) => {
    const order = headings[column]!.ariaSort === 'ascending' ? 'descending' : 'ascending';
    for (const [i, heading] of headings.entries()) heading.ariaSort = i === column ? order : null;
    const sign = order === 'ascending' ? 1 : -1;
    const text = (line: HTMLTableRowElement) => line.cells[column]!.textContent!;
    body.append(...lines.toSorted((a, b) => sign * compare(text(a), text(b))));
  };
  const count = make('output');
  const find = () => {
    const words = search.value.toLowerCase().split(/\s+/);
    for (const line of lines) {
      // with a space between the cells, a word cannot match the end of one cell and the start of the next
      const text = [...line.cells].map((cell) => cell.textContent!.toLowerCase()).join(' ');
      line.hidden = !words.every((word) => text.includes(word));
    }
    count.value = `${lines.filter((line) => !line.hidden).length} of ${lines.length} rows`;
  };
  const search = make('input', { type: 'search', placeholder: 'Find words in a row', oninput: find });
  search.ariaLabel = search.placeholder;
  const download = button('CSV', async () => save(`${name}.csv`, await toCsv({ names, rows })));
  const tools = make('p', { className: 'tools' }, download);
  if (rows.length > SCREENFUL) tools.prepend(search, count);
  const head = make('thead', {}, make('tr', {}, ...headings));
  const scroll = make('div', { className: 'scroll', tabIndex: 0 }, make('table', {}, head, body));
  return make('div', {}, tools, scroll);
}

async function csv({ names, rows }: Tabular): Promise<BlobPart> {
  return [names, ...rows].map((row) => `${csvLine(row)}\n`).join('');
}

/** The page rounds fractions to 6 digits, and shows whole numbers in full. The CSV file has all digits. */
const WHOLE = new Intl.NumberFormat('en-US');
const ROUNDED = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 6 });

function cell(value: unknown): HTMLTableCellElement {
  if (typeof value !== 'number') return make('td', { textContent: String(value ?? '') });
  const format = Number.isInteger(value) ? WHOLE : ROUNDED;
  return make('td', { className: 'n', textContent: format.format(value) });
}

/** Compares the texts of two cells. Numbers are compared by value, wherever they stand: w9 comes before w10, and 0.02 before 0.1. */
function compare(a: string, b: string): number {
  const [x, y] = [a, b].map((text) => Number.parseFloat(text.replace(/[≥,]/g, '')));
  return x! - y! || withLongNumbers(a).localeCompare(withLongNumbers(b), 'en');
}

/** Writes all numbers in a text with the same length, so that sorting the texts sorts the numbers by value. */
function withLongNumbers(text: string): string {
  return text.replace(/\d[\d,]*(\.\d+)?/g, (digits) =>
    Number(digits.replaceAll(',', '')).toFixed(9).padStart(30, '0'),
  );
}
