/** The parts of a Vega spec that are read or changed here, in the form in which Vega-Lite writes them. */

export interface ValueRef {
  scale?: string;
  field?: string | object;
  signal?: string;
  value?: unknown;
}

/** An axis names its scale in `scale`, and a legend in `fill` or `stroke`. */
export interface Guide {
  scale?: string;
  fill?: string;
  stroke?: string;
  description?: string;
  title?: unknown;
  format?: string;
  encode?: { labels?: { update?: { text?: ValueRef } } };
}

export interface Group {
  marks?: Mark[];
  scales?: { name: string; type: string; domainRaw?: { signal: string } }[];
  axes?: Guide[];
  legends?: Guide[];
}

export interface Mark extends Group {
  type: string;
  style?: string | string[];
  from?: object;
  clip?: boolean | { signal: string };
  interactive?: boolean;
  /** A list has conditions, and ends with the default. */
  encode?: { update?: Record<string, ValueRef | ValueRef[] | undefined> };
}

export interface VegaSpec extends Group {
  data?: { values?: unknown; format?: object }[];
}

/** Returns a group and all groups in it. */
export function groupsIn(group: Group): Group[] {
  const children = group.marks?.filter(({ type }) => type === 'group') ?? [];
  return [group, ...children.flatMap(groupsIn)];
}
