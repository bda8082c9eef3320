import { captionsOf, type Figure, type Queryable, type Spec } from '../../figures/parts/figure.js';
import { withTextOptions } from '../../figures/parts/text/text-options.js';
import { type Rendered, renderSpec, TooNarrow } from '../../figures/render/render.js';
import { widthInPx } from '../../figures/render/width.js';
import { orEmpty } from '../../results/core/query.js';
import { findRunRows, type Tabular, toTabular } from './tabular.js';

export interface PageFigure extends Pick<Figure, 'name' | 'title'> {
  /** Whether it has the width of a page, and not that of a column. */
  readonly isWide: boolean;
  readonly short: string;
  readonly caption: string;
  /** The page begins with its picture, and only adds its data. */
  readonly isOnTop?: boolean;
  /** The spec that `npm run figures -- --without-title --without-notes` writes. */
  readonly spec: Spec;
  /** A row for each run, for the table “Data” below the figure. With fewer than two runs, the page makes the table from the spec. */
  readonly rows?: Tabular;
}

/** Returns a list with the prepared figure, or an empty list if the dataset has no data for it. `run` is for figures of a single run. */
export async function prepareFigure(data: Queryable, original: Figure, run?: string): Promise<PageFigure[]> {
  const options = { withoutTitle: true, withoutNotes: true, ...(run && { run }) };
  const figure = withTextOptions(original, options);
  const { name, title } = figure;
  const prepare = async (queryResult: unknown) => {
    const { spec, isWide } = await drawForPage(figure, queryResult);
    const { short, long } = captionsOf(figure, queryResult);
    const texts = { name, title, short, caption: long };
    const runs = findRunRows(queryResult);
    return [{ ...texts, spec, isWide, ...(runs.length > 1 && { rows: toTabular(runs) }) }];
  };
  return orEmpty(figure.query(data, options).then(prepare));
}

/** Draws a figure at the width of a column, or of a page if it needs that. */
export function drawForPage(figure: Figure, queryResult: unknown): Promise<Rendered & { isWide: boolean }> {
  const draw = async (isWide: boolean) => {
    const width = isWide ? 'full' : 'column';
    return { ...(await renderSpec(figure.spec(queryResult, widthInPx(width)), { width })), isWide };
  };
  return draw(figure.isWide?.(queryResult) ?? false).catch((error) => {
    if (error instanceof TooNarrow) return draw(true);
    throw error;
  });
}
