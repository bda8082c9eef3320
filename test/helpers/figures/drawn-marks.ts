// Reads the marks of the main figures from their specs, as a reader of the picture would.

import { LINE_PX } from '../../../src/figures/parts/layout/layout.js';

interface Datum
  extends Record<'value' | 'low' | 'high' | 'row' | 'dy' | 'from' | 'to' | 'x' | 'y' | 'load', number> {
  label?: string;
  text: string;
}

interface Encoding {
  scale: { type: string; domain: [number, number] };
  axis: { title: string[] | string | null; description?: string };
}

interface PanelSpec {
  description?: string;
  layer?: {
    data: { values: Datum[] };
    mark: { type: string };
    encoding: Record<'x' | 'y', Partial<Encoding>>;
  }[];
}

const panelsIn = (spec: object) =>
  (spec as { vconcat: { hconcat: PanelSpec[] }[] }).vconcat.flatMap(({ hconcat }) => hconcat);

const marksIn = ({ layer = [] }: PanelSpec, ...types: string[]) =>
  layer.flatMap(({ mark, data }) => (types.includes(mark.type) ? data.values : []));

function axisOf({ layer }: PanelSpec, channel: 'x' | 'y') {
  const { axis, scale } = layer?.[0]?.encoding[channel] ?? {};
  return {
    title: axis?.title ? [axis.title].flat().join(' ') : axis?.description,
    type: scale?.type,
    domain: scale?.domain,
  };
}

const plain = (text: string) => text.replace(/\s/g, ' ');

/** The columns of bars, each with its rows from top to bottom. A row with only a text has no value. */
export function barsIn(spec: object) {
  const columns = panelsIn(spec).filter(({ description }) => description !== undefined);
  return columns.map((panel) => {
    const rows: { label: string; text: string; dy: number; value?: number; low?: number; high?: number }[] =
      [];
    for (const { label, text, dy } of marksIn(panel, 'text')) {
      if (label === undefined) continue;
      const lineAbove = rows.at(-1)?.dy === dy - LINE_PX ? rows.pop() : undefined;
      const bar = marksIn(panel, 'rect', 'circle').find(
        (mark) => mark.label === label && Math.abs(mark.row - dy) <= LINE_PX,
      );
      rows.push({
        ...lineAbove,
        label: plain(label),
        text: lineAbove ? `${lineAbove.text} ${plain(text)}` : plain(text),
        dy,
        ...(bar && { value: bar.to, low: bar.low, high: bar.high }),
      });
    }
    const singles = marksIn(panel, 'point').map(({ to }) => to);
    return {
      title: panel.description,
      axis: axisOf(panel, 'x'),
      rows,
      singles,
      rules: marksIn(panel, 'rule'),
    };
  });
}

/** `label: text` for each cell of each column. */
export const cellTextsIn = (spec: object): string[][] =>
  barsIn(spec).map(({ rows }) => rows.map(({ label, text }) => `${label}: ${text}`));

export function curvesIn(spec: object) {
  const panels = panelsIn(spec).filter((panel) => marksIn(panel, 'point').length > 0);
  return panels.map((panel) => ({
    x: axisOf(panel, 'x'),
    y: axisOf(panel, 'y'),
    points: marksIn(panel, 'point').filter(({ label }) => label !== undefined),
    rules: marksIn(panel, 'rule'),
    texts: marksIn(panel, 'text').map(({ text }) => text),
  }));
}

/** Returns the notes below a figure, as one line. */
export const notesIn = (spec: object): string =>
  plain((spec as { title: { text: string[] } }).title.text.join(' '));
