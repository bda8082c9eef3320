import { FONT_PX, LINE_PX, linesOf, type Strip, type TextLine, textLines } from './layout.js';
import { dots, type Marks, marks, panel, pixelAxis } from './panel.js';
import { textPx } from './wrap.js';

export interface LegendEntry {
  label: string;
  /** Properties of a Vega-Lite mark: a point if it has a shape, otherwise a line. */
  style: { shape?: string; [property: string]: unknown };
}

const POINT_PX = 8;
const RULE_PX = 16;
const LABEL_GAP_PX = 4;
const ENTRY_GAP_PX = 11;

/** Entries stand side by side, on as many lines as they need. */
export function legend(entries: readonly LegendEntry[], width: number): Strip {
  const layers: Marks[] = [];
  const texts: TextLine[] = [];
  let left = 0;
  let top = 0;
  let height = LINE_PX;
  for (const { label, style } of entries) {
    const indent = (style.shape ? POINT_PX : RULE_PX) + LABEL_GAP_PX;
    const entryPx = indent + textPx(label, FONT_PX);
    if (left > 0 && left + entryPx > width) {
      left = 0;
      top = height;
    }
    const lines = linesOf(label, width - indent);
    layers.push(symbol(style, left, top + LINE_PX / 2));
    texts.push(...textLines(lines, top, { dx: left + indent }));
    height = Math.max(height, top + lines.length * LINE_PX);
    left += Math.ceil(entryPx) + ENTRY_GAP_PX;
  }
  return panel({ x: pixelAxis(0, width), y: pixelAxis(height, 0), width, height, layers, texts });
}

function symbol(style: LegendEntry['style'], x: number, y: number): Marks {
  if (style.shape) return dots([{ x: x + POINT_PX / 2, y }], style);
  return marks('rule', [{ x, x2: x + RULE_PX, y }], { strokeWidth: 1.4, ...style });
}
