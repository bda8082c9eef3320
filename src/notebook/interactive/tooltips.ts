/** Vega-Lite's own tooltips have twelve digits, and name the ends of an interval by their fields. These use the titles of axes and legends. */
import { type Group, groupsIn, type Mark, type ValueRef } from './vega-spec.js';

/** What the fields at which a mark is drawn stand for. */
export interface Meaning {
  /** The field of a value, or those of the two ends of a range. Empty for a field that only serves the layout. */
  fields: readonly string[];
  interval?: { low: string; high: string; name?: string };
  /** Follows the title of the axis. */
  remark?: string;
}

export interface Tooltips {
  /** Returns undefined for a field that stands for itself. */
  meaningOf(field: string, channel: string): Meaning | undefined;
  /** The titles and fields of values that no axis shows. */
  details: Readonly<Record<string, string>>;
  /** Marks without this field, such as caps of error bars, get no tooltip. */
  requiredField?: string;
}

interface Scale {
  name: string;
  type: string;
  title: string | undefined;
  isPercent: boolean;
}

/** How near the pointer must come to a thin line. */
const REACH_PX = 4;

export function addTooltips(spec: Group, tooltips: Tooltips): void {
  const scales = scalesOf(spec);
  for (const group of groupsIn(spec))
    group.marks = group.marks?.flatMap((mark) => {
      if (mark.type === 'group') return [mark];
      const signal = mark.type !== 'text' && tooltipOf(mark, scales, tooltips);
      // a label must not hide the tooltip of the bar below it
      if (!signal) return [{ ...mark, interactive: false }];
      const update = { ...mark.encode?.update, tooltip: { signal } };
      // nor a band those of the points of another curve
      const layering = mark.type === 'symbol' ? { zindex: 1 } : {};
      const withTooltip = { ...mark, ...layering, interactive: true, encode: { update } };
      return [...pointerTargets(withTooltip), withTooltip];
    });
}

function scalesOf(spec: Group): Map<string | undefined, Scale> {
  const groups = groupsIn(spec);
  const guides = groups.flatMap(({ axes = [], legends = [] }) => [...axes, ...legends]);
  const scales = new Map<string | undefined, Scale>();
  for (const { name, type } of groups.flatMap((group) => group.scales ?? [])) {
    const own = guides.filter(({ scale, fill, stroke }) => [scale, fill, stroke].includes(name));
    const title = own.map((guide) => [guide.title ?? guide.description].flat().join(' ')).find(Boolean);
    const isPercent = own.some(({ format, encode }) =>
      /%$|100 \*.*%/.test(encode?.labels?.update?.text?.signal ?? String(format)),
    );
    scales.set(name, { name, type, title, isPercent });
  }
  return scales;
}

function channelOf({ encode }: Mark, name: string): ValueRef | undefined {
  return [encode?.update?.[name]].flat().at(-1);
}

/** Returns an expression of Vega for an object with the lines of a tooltip. */
function tooltipOf(
  mark: Mark,
  scales: Map<string | undefined, Scale>,
  tooltips: Tooltips,
): string | undefined {
  // only the tooltip of a box knows its quartiles
  const stated = channelOf(mark, 'tooltip')?.signal;
  if (stated) return tidied(stated);
  const lines = new Map<string, string>();
  const heading = new Set<string>();
  for (const channel of ['x', 'xc', 'y', 'yc', 'fill', 'stroke']) {
    const { scale: scaleName, fields } = fieldsOf(mark, channel);
    const scale = scales.get(scaleName);
    const [field] = fields;
    if (!scale || field === undefined) continue;
    const meaning = tooltips.meaningOf(field, channel) ?? { fields };
    if (meaning.fields.length === 0) continue;
    const text = textOf(meaning.fields, scale) + intervalOf(meaning, scale);
    const title = scale.title ?? meaning.fields[0]?.replace(/_end$/, '');
    if (!scale.title && hasNames(scale)) heading.add(text);
    else lines.set([title, meaning.remark].filter(Boolean).join(', '), text);
  }
  if (heading.size > 0) lines.set('title', [...heading].join(" + ', ' + "));
  if (lines.size === 0) return undefined;
  const entries = [...lines].map(([name, text]) => `${JSON.stringify(name)}: ${text}`);
  const details = Object.entries(tooltips.details).map(([title, field]) => {
    const value = datum(field);
    return `isValid(${value}) ? {${JSON.stringify(title)}: isNumber(${value}) ? ${rounded(value)} : ${value}} : {}`;
  });
  // a shaded range has the row of some point, whose details are not its own
  const hasPlace = channelOf(mark, 'y')?.value === undefined;
  const tooltip = `merge(${[...(hasPlace ? details : []), `{${entries.join(', ')}}`].join(', ')})`;
  return tooltips.requiredField ? `isValid(${datum(tooltips.requiredField)}) ? ${tooltip} : null` : tooltip;
}

/** Rounds a tooltip of Vega-Lite, and drops the fields in parentheses, which only serve the layout. */
function tidied(tooltip: string): string {
  return tooltip
    .split(/(?=, "[^"]*": |}$)/)
    .filter((line) => !/^,.*datum\["\(\w+\)"\]/.test(line))
    .join('')
    .replace(/format\((datum\["[^"]*"\]), ""\)/g, (_, value) => rounded(value));
}

const datum = (field: string): string => `datum[${JSON.stringify(field)}]`;

function intervalOf({ interval }: Meaning, scale: Scale): string {
  if (!interval) return '';
  const low = datum(interval.low);
  // on a logarithmic axis, the lower end may have been raised to the start of the axis
  const cut = scale.type === 'log' ? `(${low} == domain('${scale.name}')[0] ? '≤ ' : '') + ` : '';
  const range = `${cut}${formatted(low, scale)} + ' to ' + ${formatted(datum(interval.high), scale)}`;
  return ` + (isValid(${low}) ? ' (${interval.name ?? '95% confidence interval'}: ' + ${range} + ')' : '')`;
}

/** Returns the field that a channel shows, or the two that it spans. */
function fieldsOf(mark: Mark, channel: string): { scale: string | undefined; fields: string[] } {
  const refs = [channelOf(mark, channel), channelOf(mark, `${channel}2`)];
  // the middle of a bin is an expression with both of its edges
  const [, scale = refs[0]?.scale, expression = ''] =
    /^scale\("(\w+)", (.*)/.exec(refs[0]?.signal ?? '') ?? [];
  const edges = [...expression.matchAll(/datum\["([^"]*)"\]/g)].map(([, field]) => field);
  const fields = [...edges, ...refs.map((ref) => ref?.field)].filter((field) => typeof field === 'string');
  return { scale, fields: [...new Set(fields)] };
}

function textOf(fields: readonly string[], scale: Scale): string {
  const [first = '', second] = fields.map(datum);
  if (!second) return formatted(first, scale);
  const isStacked = first.replace(/_end"]$/, '_start"]') === second;
  if (isStacked) return formatted(first.replace(/_end"]$/, '"]'), scale);
  return ['min', 'max'].map((end) => formatted(`${end}(${first}, ${second})`, scale)).join(" + ' to ' + ");
}

const hasNames = ({ type }: Scale): boolean => ['band', 'point', 'ordinal'].includes(type);

function formatted(value: string, scale: Scale): string {
  if (hasNames(scale)) return `'' + ${value}`;
  if (scale.type === 'utc') return `replace(utcFormat(toDate(${value}), '%Y-%m-%d %H:%M:%S.%L'), '.000', '')`;
  return scale.isPercent ? `${rounded(`100 * ${value}`)} + ' %'` : rounded(value);
}

/** Keeps four digits, and all before the decimal point. */
function rounded(value: string): string {
  return `format(${value}, abs(${value}) < 1000 ? ',.4~r' : ',.0f')`;
}

/** Returns invisible marks that are easier to point at than a thin line: a wider rule, or a circle at each point of a curve. */
function pointerTargets(mark: Mark): Mark[] {
  const { type, from, clip } = mark;
  const { x, x2, y, y2, tooltip } = mark.encode?.update ?? {};
  const invisible = { value: 'transparent' };
  if (type === 'rule') {
    const update = { x, x2, y, y2, tooltip, stroke: invisible, strokeWidth: { value: 2 * REACH_PX } };
    return [{ type, from, clip, encode: { update } }];
  }
  if (type !== 'line') return [];
  const size = { signal: `(${channelOf(mark, 'defined')?.signal ?? true}) ? ${(2 * REACH_PX) ** 2} : 0` };
  return [{ type: 'symbol', from, clip, encode: { update: { x, y, tooltip, size, fill: invisible } } }];
}
