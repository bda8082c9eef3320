/** What people and their tools write where a cell has no number, in lower case. */
export const MISSING_WORDS = ['', 'na', 'n/a', '#n/a', 'nan', 'null', 'nil', 'none', '\\n', '?', '-'];

/** In a column of rates or latencies, these are no measurements either. */
const NO_MEASUREMENT = /^([-+]?(nan|inf(inity)?)|#na|[-–—]+|-1(\.0+)?)$/i;

export const isMissingNumber = (cell: string): boolean =>
  MISSING_WORDS.includes(cell.toLowerCase()) || NO_MEASUREMENT.test(cell);

/** In a column of any kind, `none` may be a name, and -1 a parameter. */
export const isMissingText = (cell: string): boolean =>
  !/^(|none|\?|-1.*|.*inf.*)$/i.test(cell) && isMissingNumber(cell.replace(/^:|:$/g, ''));
