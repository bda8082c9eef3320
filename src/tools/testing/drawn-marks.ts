type Channel = 'x' | 'x2' | 'y' | 'y2' | 'text' | 'order';

interface Encoding {
  field?: string;
  title?: string | string[];
  scale?: { type?: string; domainMin: number; domainMax: number };
}

export interface PanelSpec {
  title?: { text: string };
  layer: {
    data: { values: Record<string, unknown>[] };
    mark: { type: string };
    encoding: Partial<Record<Channel, Encoding>>;
  }[];
}

export function panelsIn<Panel = PanelSpec>(spec: object): Panel[] {
  const { vconcat, hconcat } = spec as Record<string, object[] | undefined>;
  return (vconcat ?? hconcat)?.flatMap((inner) => panelsIn<Panel>(inner)) ?? [spec as Panel];
}

/** Returns the values that Vega gives these channels, for each mark of a type that has them all. Numbers have four digits. */
export function marksIn(panel: PanelSpec | undefined, type: string, ...channels: Channel[]): unknown[][] {
  const rounded = (value: unknown) => (typeof value === 'number' ? Number(value.toPrecision(4)) : value);
  return (panel?.layer ?? []).flatMap(({ data, mark, encoding }) => {
    const fields = channels.flatMap((channel) => encoding[channel]?.field ?? []);
    if (mark.type !== type || fields.length < channels.length) return [];
    return data.values.map((row) => fields.map((field) => rounded(row[field])));
  });
}

export function axisOf(panel: PanelSpec | undefined, channel: 'x' | 'y') {
  const { title, scale } = panel?.layer[0]?.encoding[channel] ?? {};
  if (!scale) throw new Error(`the panel has no ${channel} axis`);
  const { type = 'linear', domainMin: from, domainMax: to } = scale;
  return { title: [title].flat().join(', '), type, from, to };
}

/** Returns the notes below one of the five plots, as one line. */
export function notesIn(spec: object): string {
  return (spec as { title: { text: string[] } }).title.text.join(' ').replace(/\s/g, ' ');
}
