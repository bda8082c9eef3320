import { parseWidth, type Width } from '../../figures/render/width.js';
import type { DataRow } from '../data/rows.js';

export const MARKS = ['line', 'bar', 'point', 'area', 'tick', 'boxplot', 'rule', 'rect', 'ecdf'] as const;
export const SCALES = ['linear', 'log', 'time', 'nominal'] as const;
export const AGGREGATES = ['count', 'sum', 'mean', 'median', 'min', 'max', 'q1', 'q3', 'stdev'] as const;
export const CENTERS = ['mean', 'median'] as const;
export const SPREADS = ['ci', 'sd', 'range'] as const;
export const LEGENDS = [
  'bottom',
  'top',
  'left',
  'right',
  'top-left',
  'top-right',
  'bottom-left',
  'bottom-right',
  'none',
] as const;
export const SORTS = ['ascending', 'descending', 'x', '-x', 'y', '-y'] as const;
export const AXES = ['x', 'y'] as const;
export const INDEPENDENT = [...AXES, 'both', 'none'] as const;

export type Center = (typeof CENTERS)[number];
export type Spread = (typeof SPREADS)[number];
export type Axis = (typeof AXES)[number];

/** Editors complete the names of the columns. Any other name compiles too, because `plot` explains it better than the compiler does. */
type Column<R> = (keyof R & string) | (string & {});

/** A value that names a bar, a colour or a panel. */
export type Name = string | number | boolean;

/** What x, y or the colour shows: the name of a column, or a column with options. */
export type Channel<R> =
  | Column<R>
  | {
      /** The name of the column. It may be left out if `aggregate` is `count`. */
      readonly field?: Column<R>;
      readonly title?: string | null;
      /**
       * Default: `linear` for numbers, `time` (in UTC) for dates, otherwise `nominal`, which keeps the order of the rows.
       * `time` also takes Unix times in s, ms, µs or ns.
       */
      readonly scale?: (typeof SCALES)[number];
      /** Whether a linear axis begins at 0. Default: true. */
      readonly zero?: boolean;
      /** Groups numbers into about this many bins, or 10 for `true`. The bins are equally wide on the scale. */
      readonly bin?: boolean | number;
      /** Combines all rows that are equal in the other channels into one value. */
      readonly aggregate?: (typeof AGGREGATES)[number];
      /** The two columns that hold the ends of each row's error bar, such as `['ci_low', 'ci_high']`. */
      readonly interval?: readonly [Column<R>, Column<R>];
      /** The two ends of an axis of numbers. Marks beyond them are cut off. */
      readonly domain?: readonly [number, number];
      /** The numbers that are written along an axis, or along a legend of numbers. */
      readonly ticks?: readonly number[];
      /** How ticks and `labels` are written, in the notation of d3-format, such as `.1f`, `+.0%` or `~s`. */
      readonly format?: string;
      /** Draws a dashed line at this value of an axis of numbers, with a text if it has a `label`. */
      readonly reference?: number | { readonly at: number; readonly label?: string };
      /** The order of names: a list of those that come first, the alphabet, or the values on an axis; `-x` begins with the largest. */
      readonly sort?: readonly Name[] | (typeof SORTS)[number];
      /** Shows other names, such as `{ none: 'Healthy' }`. */
      readonly rename?: Readonly<Record<string, string>>;
    };

export interface PlotOptions<R> {
  /** `ecdf` is the cumulative distribution of `x`. */
  readonly mark: (typeof MARKS)[number];
  readonly x: Channel<R>;
  /** Only `ecdf` needs none. */
  readonly y?: Channel<R>;
  readonly color?: Channel<R>;
  /** For lines: a column whose values each get a line with a dash pattern of its own. */
  readonly dash?: Column<R>;
  /** The colours of the names in `color`, as CSS writes them: in their order, or by name, such as `{ Ours: 'crimson' }`. */
  readonly palette?: readonly string[] | Readonly<Record<string, string>>;
  /** The place of the legend. Corners are inside the plot. Default: `bottom`. */
  readonly legend?: (typeof LEGENDS)[number];
  /** Leaves out the notes below the plot. */
  readonly withoutNotes?: boolean;
  /** Draws means, or medians, with their 95 % intervals. `true` is a band for a line along an axis, and otherwise error bars. */
  readonly interval?: boolean | 'bars' | 'band';
  /** Draws the mean or the median of the rows that share a mark. */
  readonly center?: Center;
  /** What error bars show: the 95% confidence interval (the default of `interval`), ± one standard deviation, or the minimum and maximum. */
  readonly spread?: Spread;
  /** Draws each row as a dot over its mean, or over another aggregate. */
  readonly points?: boolean;
  /**
   * Divides each mean by that of this bar, colour or panel, such as `No fault`, where the others are equal. Trials of `performance`
   * are paired by `block_id`, and so are other rows with a column `block`.
   */
  readonly baseline?: Name;
  /** Writes its value at each bar or point, or that of a column. */
  readonly labels?: boolean | Column<R>;
  /** Shades a range of x, such as the time of a fault. Its ends are numbers or columns. Without `to`, it lasts to the end. */
  readonly shade?: {
    readonly from: number | Column<R>;
    readonly to?: number | Column<R>;
    readonly label?: string;
  };
  /** Joins a line across missing rows. Default: where its points are evenly spaced, it breaks at a missing one. */
  readonly connect?: boolean;
  /**
   * Whether bars or areas at the same place are put on top of each other. If not, bars stand side by side, and areas are translucent.
   * Default: only counts and sums are stacked, because latencies and percentiles do not add up.
   */
  readonly stack?: boolean;
  /** The order in which a line joins its points, for a curve that bends back: that of a column, or of the `rows`. Default: along the axis. */
  readonly order?: Column<R> | 'rows';
  /** Draws a small plot for each value of a column. `row` and `column` make a grid, with a small plot for each pair of values. */
  readonly facet?: Column<R> | { readonly row?: Column<R>; readonly column?: Column<R> };
  /** If `facet` is the name of a column: how many small plots are side by side. Default: 3. */
  readonly columns?: number;
  /** The axes on which each small plot has its own scale. Default: a linear axis of absolute values if `facet` is `kind` or `metric`. */
  readonly independent?: (typeof INDEPENDENT)[number];
  readonly title?: string;
  /** The width of the whole picture: `full` (a page, the default), `column` (a text column of a paper), `slide`, `84mm`, or px. */
  readonly width?: Width | number | (string & {});
  /** The height of each plot in px. Default: enough for the names on the y axis or, if it has no names, the usual height of a figure. */
  readonly height?: number;
}

export function channelOptions(channel: Channel<DataRow> = {}): Exclude<Channel<DataRow>, string> {
  return typeof channel === 'string' ? { field: channel } : channel;
}

export function plotWidth({ width }: PlotOptions<DataRow>): Width | number | undefined {
  return typeof width === 'string' ? parseWidth(width) : width;
}

export function referenceAt({ reference }: Pick<ReturnType<typeof channelOptions>, 'reference'>) {
  return typeof reference === 'object' ? reference.at : reference;
}

export function facetsOf({ facet }: PlotOptions<DataRow>): string[] {
  return typeof facet === 'object'
    ? Object.values(facet).filter((one) => one !== undefined)
    : facet
      ? [facet]
      : [];
}

/** The columns that tell marks apart, beside the axes and the colour. */
export function splitsOf(options: PlotOptions<DataRow>): string[] {
  return [...facetsOf(options), ...(options.dash === undefined ? [] : [options.dash])];
}

export function hasIntervalColumns(options: PlotOptions<DataRow>): boolean {
  return AXES.some((axis) => channelOptions(options[axis]).interval);
}
