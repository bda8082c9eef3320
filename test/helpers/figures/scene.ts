// Reads a figure from Vega's scene graph: where each mark is drawn, and which value that place has on its axes.

import { parse } from 'csv-parse/sync';
import type { View } from 'vega';
import { figuresOf } from '../../../src/figures/index.js';
import { type Captions, COLUMN_PX, captionsOf, type Queryable } from '../../../src/figures/parts/figure.js';
import { pagesOfSpec } from '../../../src/figures/render/fixed-layout.js';
import { resolveColours, themeConfig } from '../../../src/figures/render/theme.js';
import { compileView } from '../../../src/figures/render/view.js';
import { widthInPx } from '../../../src/figures/render/width.js';
import { queryFigure } from '../data/open-client.js';

export type Direction = 'x' | 'y';

/** Positions are in px within its panel. A line has one for each vertex. */
export interface SceneItem extends Record<Direction, number> {
  type: string;
  /** Equal for the vertices of one line. */
  mark: object;
  x2?: number;
  y2?: number;
  text?: string;
  fill?: string;
  stroke?: string;
  shape?: string;
  datum: Record<string, unknown>;
}

export interface Scale {
  invert(px: number): number;
  domain(): number[];
  (value: number): number;
}

export interface ScenePanel {
  /** The title of a column of bars. */
  title?: string;
  items: SceneItem[];
  scales: Partial<Record<Direction, Scale>>;
}

export interface DrawnFigure {
  name: string;
  panels: ScenePanel[];
  /** All texts of the picture, without line breaks. */
  text: string;
  captions: Captions;
  csv: Record<string, string>[];
  pages: number;
}

interface SceneNode {
  marktype?: string;
  role?: string;
  name?: string;
  items?: SceneNode[];
}

export const plainSpaces = (text: string): string => text.replace(/\s+/g, ' ');

/** Makes everything that the command makes of a figure, except for its files. Undefined if the data lacks its runs. */
export async function drawScene(data: Queryable, name: string): Promise<DrawnFigure | undefined> {
  const figure = (await figuresOf(data)).find((candidate) => candidate.name === name);
  const result = figure && (await queryFigure(figure, data));
  if (!figure || result === undefined) return undefined;
  const spec = figure.spec(result, figure.isWide?.(result) ? widthInPx('full') : COLUMN_PX);
  const { view } = await compileView(resolveColours(spec, 'light'), themeConfig('light'));
  const { root } = view.scenegraph() as unknown as { root: SceneNode };
  const { short, long } = captionsOf(figure, result);
  figure.numbers?.(result);
  return {
    name,
    panels: panelsBelow(root, view),
    text: plainSpaces(textsBelow(root).join(' ')),
    captions: { short: plainSpaces(short), long: plainSpaces(long) },
    csv: parse(figure.tables?.(result)['csv'] ?? '', { columns: true, bom: true }),
    pages: pagesOfSpec(spec).length,
  };
}

function textsBelow(node: SceneNode): string[] {
  const own = 'text' in node ? [node.text].flat().map(String) : [];
  return [...own, ...(node.items ?? []).flatMap(textsBelow)];
}

/** A panel is a group with marks of its own. Vega-Lite names it `PREFIX_group`, and its scales `PREFIX_x` and `PREFIX_y`. */
function panelsBelow(group: SceneNode, view: View): ScenePanel[] {
  return (group.items ?? []).flatMap((instance) => {
    const children = instance.items ?? [];
    const isNested = ({ marktype, role, name }: SceneNode) =>
      marktype === 'group' && role === 'scope' && !name?.endsWith('_pathgroup');
    const items = children.filter((child) => !isNested(child)).flatMap(itemsOf);
    const prefix = group.name?.replace(/group$/, '');
    const scales = { x: scaleNamed(view, `${prefix}x`), y: scaleNamed(view, `${prefix}y`) };
    const titleLines = items.filter(({ datum }) => datum['bold'] && datum['label'] === undefined);
    const hasBars = items.some(({ datum }) => 'row' in datum);
    const title = hasBars ? titleLines.map(({ text }) => text).join(' ') : undefined;
    const own = items.length > 0 ? [{ title, items, scales }] : [];
    return [...own, ...children.filter(isNested).flatMap((child) => panelsBelow(child, view))];
  });
}

function itemsOf({ marktype = '', role, name, items = [] }: SceneNode): SceneItem[] {
  if (name?.endsWith('_pathgroup')) return items.flatMap((path) => (path.items ?? []).flatMap(itemsOf));
  return role === 'mark' ? items.map((item) => ({ ...item, type: marktype }) as unknown as SceneItem) : [];
}

function scaleNamed(view: View, name: string): Scale | undefined {
  const { scales } = (view as unknown as { _runtime: { scales: object } })._runtime;
  return name in scales ? (view.scale(name) as Scale) : undefined;
}

export const isNear = (a: number, b: number, tolerance = 2e-5): boolean =>
  Math.abs(a - b) <= tolerance * Math.max(Math.abs(a), Math.abs(b), 1e-6);

export const isSamePx = (a: number | undefined, b: number | undefined): boolean =>
  a !== undefined && b !== undefined && Math.abs(a - b) < 0.05;
