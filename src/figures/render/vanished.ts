import type { View } from 'vega';

interface SceneMark {
  marktype: string;
  role: string;
  name: string;
  items: Item[];
}

interface Item extends Partial<Record<'x' | 'x2' | 'y' | 'y2' | 'width' | 'height', number>> {
  items?: SceneMark[];
}

const NOUNS: Record<string, string> = { rect: 'bars', symbol: 'points', text: 'labels' };

/** Returns a warning if a view has no marks, or if all marks of one kind in a plot have no place on its axes. */
export function vanishedWarning(view: View): string | undefined {
  const { root } = view.scenegraph() as unknown as { root: SceneMark };
  const marks = root.items.flatMap((group) => marksIn(group, root.name));
  if (marks.length === 0)
    return 'no mark is drawn: check the filters, and that the rows have values for the axes';
  // labels may stand beside a plot
  const shapes = marks.filter(({ type }) => type !== 'text');
  const visible = new Set(marks.filter(({ isVisible }) => isVisible).map(({ kind }) => kind));
  const vanished = (shapes.length > 0 ? shapes : marks).filter(({ kind }) => !visible.has(kind));
  if (vanished.length === 0) return undefined;
  const nouns = new Set(vanished.map(({ type }) => NOUNS[type] ?? `${type}s`));
  return `all ${[...nouns].join(' and ')} of a plot vanish or lie outside its axes: check the domain of each scale. A log scale needs a domain above 0, and its bars need "stack": null`;
}

/** The panels of a facet have the same name, so they count as one plot. */
function marksIn(group: Item, plot: string): { type: string; kind: string; isVisible: boolean }[] {
  return (group.items ?? []).flatMap(({ marktype: type, role, name, items }) => {
    // the group around a bar with round corners has only one dimension of its own
    const inGroup = (item: Item) => ({
      ...item,
      width: item.width || group.width,
      height: item.height || group.height,
    });
    if (type === 'group') return items.flatMap((item) => marksIn(inGroup(item), name ?? plot));
    if (role !== 'mark' || items.length === 0) return [];
    // a curve may cross the plot between two of its points
    const shapes = ['line', 'area', 'trail'].includes(type) ? [items] : items.map((item) => [item]);
    const isVisible = shapes.some(
      (shape) => overlaps(shape, 'x', group.width) && overlaps(shape, 'y', group.height),
    );
    return [{ type, kind: `${plot} ${type}`, isVisible }];
  });
}

function overlaps(shape: readonly Item[], axis: 'x' | 'y', length = 0): boolean {
  let [low, high] = [Infinity, -Infinity];
  for (const item of shape) {
    const start = axis in item ? Number(item[axis]) : 0;
    const end =
      `${axis}2` in item ? Number(item[`${axis}2`]) : start + (item[axis === 'x' ? 'width' : 'height'] ?? 0);
    if (Number.isFinite(start + end)) [low, high] = [Math.min(low, start, end), Math.max(high, start, end)];
  }
  // a point on the edge can be seen, but not a bar that ends there
  return low === high ? low > -1 && low < length + 1 : high > 0 && low < length;
}
