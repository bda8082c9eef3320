/** What a paper can quote from a figure. All texts are plain, not LaTeX. */
export interface FigureNumbers {
  table: FigureTable;
  /** By their keys, such as `leader/cpu-limit-0.1/read-throughput/ratio`. */
  values: Record<string, string>;
  /** The runs behind the table. */
  runIds: string[];
}

export interface FigureTable {
  sections: TableSection[];
  notes: string[];
}

export interface TableSection {
  title: string;
  /** One for each cell of a row. */
  headings: string[];
  rows: TableRow[];
}

export interface TableRow {
  label: string;
  /** Without cells, the label spans the table. */
  cells: string[];
  footnote?: string;
}
