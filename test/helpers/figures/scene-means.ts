// Finds the bars and points that stand for means in a scene, with their error bars and lines.

import { type Direction, isSamePx, plainSpaces, type SceneItem, type ScenePanel } from './scene.js';

/** A point of a latency-throughput curve is two of these. */
export interface DrawnMean {
  form: 'bar' | 'load curve' | 'level curve';
  panel: ScenePanel;
  item: SceneItem;
  direction: Direction;
  value: number;
  label: string;
  /** Its label, its level, and the headings of its panel. */
  name: string;
  /** The ends of its error bar, in px. */
  errorBars: number[][];
}

export function meansIn(panels: readonly ScenePanel[]): DrawnMean[] {
  return panels.flatMap((panel) =>
    panel.items
      .filter(({ type, datum }) => ['rect', 'symbol'].includes(type) && datum['label'] !== undefined)
      .flatMap((item) => directionsOf(item).map((direction) => drawnMean(panel, item, direction))),
  );
}

function formOf({ datum }: SceneItem): DrawnMean['form'] {
  if ('row' in datum) return 'bar';
  return 'level' in datum ? 'level curve' : 'load curve';
}

function directionsOf(item: SceneItem): Direction[] {
  const directions: Record<DrawnMean['form'], Direction[]> = {
    bar: ['x'],
    'level curve': ['y'],
    'load curve': ['x', 'y'],
  };
  return directions[formOf(item)];
}

function drawnMean(panel: ScenePanel, item: SceneItem, direction: Direction): DrawnMean {
  const form = formOf(item);
  const place = item.type === 'rect' ? { x: item.x2 ?? 0, y: (item.y + (item.y2 ?? 0)) / 2 } : item;
  const across = direction === 'x' ? 'y' : 'x';
  const errorBars = panel.items
    .filter(({ type }) => type === 'rule')
    .filter((rule) => isSamePx(rule[across], place[across]) && isSamePx(rule[`${across}2`], place[across]))
    .map((rule) => [rule[direction], rule[`${direction}2`] ?? 0].sort((a, b) => a - b));
  const label = plainSpaces(String(item.datum['label']));
  const headings = form === 'bar' ? [panel.title] : panel.items.flatMap(({ text }) => text ?? []);
  return {
    form,
    panel,
    item,
    direction,
    value: panel.scales[direction]?.invert(place[direction]) ?? Number.NaN,
    label,
    name: plainSpaces([label, item.datum['level'], ...headings].filter(Boolean).join(', ')),
    errorBars,
  };
}

/** Whether a line of its colour leads from a point to the next one of its curve, by load or by level. */
export function isJoinedToNext({ panel, item, form }: DrawnMean): boolean {
  const order = form === 'load curve' ? 'load' : 'level';
  const [next] = panel.items
    .filter(({ type, datum }) => type === 'symbol' && datum['label'] === item.datum['label'])
    .filter(({ datum }) => Number(datum[order]) > Number(item.datum[order]))
    .sort((a, b) => Number(a.datum[order]) - Number(b.datum[order]));
  if (!next) return true;

  const strokes = panel.items.filter(({ stroke }) => stroke === item.fill);
  const isAt = (point: SceneItem, x?: number, y?: number) => isSamePx(point.x, x) && isSamePx(point.y, y);
  if (form === 'load curve')
    return strokes.some((vertex, i) => {
      const following = strokes[i + 1];
      const isOneLine = vertex.type === 'line' && following?.mark === vertex.mark;
      return isOneLine && isAt(item, vertex.x, vertex.y) && isAt(next, following.x, following.y);
    });
  // a level without a value interrupts its curve, and has a marker that says why
  const isInterrupted = strokes.some(
    ({ datum, x }) =>
      datum['warning'] && (x - item.x) * (x - next.x) < 0 && datum['level'] !== item.datum['level'],
  );
  return isInterrupted || strokes.some((rule) => isAt(item, rule.x, rule.y) && isAt(next, rule.x2, rule.y2));
}
