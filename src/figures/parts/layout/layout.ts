// The main figures are stacks of strips, whose panels have fixed sizes. So panels line up, and the room for each text is known.

import { round } from '../../../format/phrases.js';
import type { FixedLayout } from '../../render/fixed-layout.js';
import type { Spec } from '../../render/spec.js';
import type { Layer } from '../figure.js';
import type { CaptionParts } from '../text/captions.js';
import { noteBelow } from './axis.js';
import { labelLinesWithin, textPx, wrapPx } from './wrap.js';

/** 7.5 pt. */
export const FONT_PX = 10;
export const LINE_PX = 12;
export const GAP_PX = 12;
/** The theme's padding, and room for a label at the end of an axis. */
const MARGIN_PX = 16;

/** Panels side by side. `height` includes their titles and axes. */
export interface Strip {
  panels: object[];
  height: number;
}

/** One line. It stands `dx` and `dy` px from the top left corner of its panel. */
export interface TextLine {
  text: string;
  dx?: number;
  dy?: number;
  align?: 'left' | 'center' | 'right';
  bold?: boolean;
  colour?: string;
}

export const linesOf = (text: string, maxPx: number): string[] =>
  text ? labelLinesWithin(text, FONT_PX, maxPx) : [];
/** Semibold letters are wider. */
export const boldLinesOf = (text: string, maxPx: number): string[] => linesOf(text, maxPx / 1.06);

export function textLines(lines: readonly string[], top: number, style: Partial<TextLine> = {}): TextLine[] {
  return lines.map((text, i) => ({ text, dy: top + (i + 0.5) * LINE_PX, ...style }));
}

export const OWN_COLOUR = { field: 'colour', type: 'nominal', scale: null } as const;

export function textLayer(texts: readonly TextLine[]): Layer {
  const values = texts.map(({ dx = 0, dy = 0, ...text }) => ({
    colour: '$ink',
    ...text,
    dx: round(dx, 4),
    dy: round(dy, 4),
  }));
  return {
    data: { values },
    mark: {
      type: 'text',
      dx: { expr: 'datum.dx' },
      dy: { expr: 'datum.dy' },
      align: { expr: "datum.align || 'left'" },
      fontWeight: { expr: "datum.bold ? 600 : 'normal'" },
    },
    encoding: { x: { value: 0 }, y: { value: 0 }, text: { field: 'text' }, color: OWN_COLOUR },
  };
}

export function textPanel(texts: readonly TextLine[], width: number, height = 1): object {
  return { width, height, ...textLayer(texts) };
}

/** Each text begins a line. Empty without any. */
export function paragraphs(texts: readonly string[], width: number): Strip[] {
  const lines = texts.flatMap((text) => linesOf(text, width));
  return lines.length > 0
    ? [{ panels: [textPanel(textLines(lines, 0), width)], height: lines.length * LINE_PX }]
    : [];
}

export const contentWidth = (widthPx: number): number => Math.floor(widthPx - MARGIN_PX);

export function beside(...strips: readonly Strip[]): Strip {
  return {
    panels: strips.flatMap(({ panels }) => panels),
    height: Math.max(...strips.map(({ height }) => height)),
  };
}

/** Unlike `beside`, it aligns the tops of the texts above the panels, and not the panels. */
export function sideBySide(...strips: readonly Strip[]): Strip {
  const columns = strips.map(({ panels }) => ({
    // Vega only makes room for the texts above a panel from the second row on
    spacing: 0,
    vconcat: [textPanel([], 1), { bounds: 'flush', spacing: GAP_PX, hconcat: panels }],
  }));
  return { ...beside(...strips), panels: [{ spacing: GAP_PX, hconcat: columns }] };
}

export function chunks<T>(all: readonly T[], maxLength: number): T[][] {
  const length = Math.ceil(all.length / Math.max(1, Math.floor(maxLength)));
  const size = Math.ceil(all.length / length);
  return Array.from({ length }, (_, i) => all.slice(i * size, (i + 1) * size));
}

/** One line below the picture gives the method. Caveats are left to the caption. */
export function stackSpec(
  strips: readonly Strip[],
  heading: string,
  { method, choices }: CaptionParts,
  widthPx: number,
): Spec {
  const width = contentWidth(widthPx);
  const headingLines = choices.withoutTitle ? [] : boldLinesOf(heading, width);
  const title = {
    panels: [textPanel(textLines(headingLines, 0, { bold: true }), width)],
    height: headingLines.length * LINE_PX,
  };
  const all = headingLines.length > 0 ? [title, ...strips] : strips;
  const note = choices.withoutNotes ? '' : noteLine(method, width);
  const spacing = 8;
  const fixedLayout: FixedLayout = { width: widthPx, heights: all.map(({ height }) => height + spacing) };
  return {
    usermeta: { fixedLayout },
    ...(note !== '' && { title: { ...noteBelow([note]), fontSize: FONT_PX, offset: spacing } }),
    config: {
      axis: {
        labelFontSize: FONT_PX,
        titleFontSize: FONT_PX,
        titleColor: '$ink',
        titlePadding: 3,
        labelPadding: 2,
      },
      axisX: { labelPadding: 3 },
      text: { fontSize: FONT_PX },
    },
    spacing,
    vconcat: all.map(({ panels }) => ({ bounds: 'flush', spacing: GAP_PX, hconcat: panels })),
  } as Spec;
}

function noteLine({ brief, shorter = [] }: CaptionParts['method'], width: number): string {
  const fitting = [brief, ...shorter].find((text) => textPx(text, FONT_PX) <= width);
  return fitting ?? `${wrapPx(brief, FONT_PX, width - FONT_PX)[0]}…`;
}
