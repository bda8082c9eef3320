import { captionsOf, type Figure, type FigureOptions, type Spec } from '../figures/parts/figure.js';
import { type RenderOptions, renderAtWidth } from '../figures/render/render.js';
import { MissingData, type Queryable } from '../results/core/query.js';

/** A rendered figure, or a note on the data that the dataset lacks for it. */
export type Drawing = RenderedDrawing | MissingDrawing;

export interface RenderedDrawing {
  readonly name: string;
  readonly title: string;
  readonly question?: string;
  /** @deprecated use `question` */
  readonly claim?: string;
  /** The answer to `question` in plain text, with numbers from the data. */
  readonly caption?: string;
  readonly svg: string;
  /** Renders a PNG with `pixelRatio` image pixels per px of the SVG. */
  png(pixelRatio?: number): Promise<Uint8Array>;
  /** The Vega-Lite spec with its data. */
  readonly spec: Spec;
}

export interface MissingDrawing {
  readonly name: string;
  readonly title: string;
  /** What the dataset lacks, such as `no usable run`. */
  readonly missing: string;
}

export interface DrawingOptions extends RenderOptions, FigureOptions {
  /** Draws only the runs of this database, such as `etcd`. Default: all; a figure that can show only one names it. */
  database?: string;
}

export async function drawFigure(data: Queryable, figure: Figure, options: DrawingOptions): Promise<Drawing> {
  const { name, title, question } = figure;
  try {
    const result = await figure.query(data, options);
    const { width = 'full' } = options;
    const rendered = await renderAtWidth((px) => figure.spec(result, px), { ...options, width });
    return { name, title, question, claim: question, caption: captionsOf(figure, result).long, ...rendered };
  } catch (error) {
    if (error instanceof MissingData) return { name, title, missing: error.message };
    throw error;
  }
}
