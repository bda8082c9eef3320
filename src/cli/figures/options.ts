import type { FigureOptions } from '../../figures/parts/figure.js';
import type { Style } from '../../notebook/display/style.js';
import type { Selection } from '../../sharing/rewrite/selection.js';

/** The options of the command `figures`. commands/figures.ts has their help texts. */
export interface FiguresOptions extends FigureOptions, Style, Selection {
  paper?: string;
  data?: string;
  query?: string;
  out?: string;
  only?: string[];
  spec?: string;
  check?: true;
  watch?: true;
  list?: true;
}

/** Whether the command line leaves the choice of figures open. `files` define the user's own figures. */
export function wantsAllFigures(files: readonly string[], options: FiguresOptions): boolean {
  return files.length === 0 && !options.only && !options.run;
}
