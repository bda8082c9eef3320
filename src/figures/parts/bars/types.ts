// The input of `barTable`.

import type { Axis, Interval } from '../layout/ticks.js';

export interface BarColumn {
  title: string;
  axis: Axis;
}

export interface BarRow {
  label: string;
  /** One for each column. A row without this field is a heading. */
  cells?: readonly BarCell[];
  /** A text that spans all columns. */
  remark?: string;
  /** For one of several rows that share a label: its part of that label, and whether a gap follows it. */
  group?: { labelLines: string[]; gapPx: number };
}

export interface BarCell {
  text: string;
  /** A caveat about the bar. It follows the text if there is room, and goes below the bar otherwise. */
  warning?: string;
  /** The value and its error bar. Without it, the cell only shows its text. */
  bar?: Interval;
  /** The value of the baseline, which is shaded behind the bar. On a log axis, the stem of the dot starts there. */
  reference?: number;
  colour?: string;
  /** Whether a text or an error bar could not be seen on the bar. */
  isDark?: boolean;
}
