import type { WitnessOperation } from '../../../results/runs/witness.js';
import { MIN_FONT_PX } from '../../render/theme.js';
import type { Layer, Spec } from '../figure.js';
import { plotHeading, styleEncoding } from '../layout/axis.js';
import { layersWithRows } from '../layout/layers.js';

const BAR_STYLES = {
  read: { name: 'reads', colour: '$ok' },
  write: { name: 'changes', colour: '$strong' },
  unanswered: { name: 'without a response', colour: '$unknown' },
};
export const ROW_PX = 20;
/** The room for text on each side of the bars, as a share of the time that all bars cover. */
const MARGIN_SHARE = 0.08;
/** The width of a character, as a share of the plot's width. */
const CHAR_WIDTH_SHARE = 0.018;
/** The text of an operation stands beside its bar. Without room there, the text stands above the bar. */
const TEXT_PLACES = {
  after: { align: 'left', dx: 5 },
  before: { align: 'right', dx: -5 },
  above: { align: 'left', dy: -9 },
} as const;
/** If a read returned a list, at most this many values from its end are shown. Writes append to lists, so reads differ at the end. */
const MAX_LIST_VALUES = 4;
const MAX_TRANSACTION_STEPS = 3;
/** The text of a transaction is cut to this length, so that it takes at most half of the figure's width. */
const MAX_TRANSACTION_LENGTH = 30;
const FULL_WIDTH_IN_COLUMNS = 2;

/** What an operation did. A Jepsen history may have keys that are not numbers. */
type Request = Pick<WitnessOperation, 'op' | 'argument' | 'result' | 'outcome'> & {
  key: string | number | null;
};

/** An operation with its label, and its place on the x axis. `to` is null if no answer came. */
type Bar = Request & { label: string; from: number; to: number | null };

/** Draws the witness of a history that belongs to no run, for the full width of a page. */
export function historyWitnessSpec(
  bars: readonly Bar[],
  title: string,
  axisTitle: string,
  isOrder: boolean,
): Spec {
  const x = timeAxis(domainOf(bars, 0.1), axisTitle);
  const axis = { ...x.axis, ...(isOrder && { tickMinStep: 1 }) };
  const layer = layersWithRows(barLayers(bars, { ...x, axis }, FULL_WIDTH_IN_COLUMNS));
  return { vconcat: [{ title: plotHeading(title), height: 1.4 * ROW_PX * bars.length, layer }] };
}

export function domainOf(bars: readonly Pick<Bar, 'from' | 'to'>[], minMargin: number): [number, number] {
  const start = Math.min(...bars.map(({ from }) => from));
  const end = Math.max(...bars.map(({ from, to }) => to ?? from));
  const margin = Math.max(MARGIN_SHARE * (end - start), minMargin);
  return [start - margin, end + margin];
}

export function timeAxis(domain: readonly number[], title: string) {
  const scale = { domain: [...domain], nice: false, clamp: true };
  return { type: 'quantitative' as const, title, axis: { grid: false, tickCount: 6 }, scale };
}

/** @param columns how many times wider the plot is than one in a column of a page */
export function barLayers(bars: readonly Bar[], x: ReturnType<typeof timeAxis>, columns = 1): Layer[] {
  const [left, right] = x.scale.domain as [number, number];
  const rows = bars.map((one) => {
    const end = one.to ?? right;
    const text = `${formatOperation(one, columns)}${one.outcome === 'fail' ? ': failed' : ''}`;
    const room = { after: right - end, before: one.from - left };
    const side = room.after > room.before ? 'after' : 'before';
    const textWidth = (text.length * CHAR_WIDTH_SHARE * (right - left)) / columns;
    const fits = room[side] > textWidth;
    const isRead = one.op.startsWith('read') || (one.op === 'txn' && !one.argument!.includes('"append"'));
    const kind = one.to === null ? 'unanswered' : isRead ? 'read' : 'write';
    // a text above its bar moves to the left if it would leave a wide plot
    const aboveAt = columns > 1 ? Math.max(left, Math.min(one.from, right - textWidth)) : one.from;
    return {
      row: one.label,
      kind: BAR_STYLES[kind].name,
      from: one.from,
      to: end,
      textAt: fits ? (side === 'after' ? end : one.from) : aboveAt,
      place: fits ? side : ('above' as const),
      text,
    };
  });
  const styles = Object.values(BAR_STYLES).filter(({ name }) => rows.some(({ kind }) => kind === name));
  const legend = { title: null, symbolType: 'square' };
  const color = { ...styleEncoding('kind', styles, 'colour', legend), sort: null };
  const y = { field: 'row', type: 'nominal' as const, sort: null, title: null };
  const textLayer = (place: keyof typeof TEXT_PLACES): Layer => ({
    data: { values: rows.filter((one) => one.place === place) },
    mark: { type: 'text', fontSize: MIN_FONT_PX, ...TEXT_PLACES[place] },
    encoding: { x: { ...x, field: 'textAt' }, y, text: { field: 'text', type: 'nominal' } },
  });
  return [
    {
      data: { values: rows },
      mark: { type: 'bar', height: 8 },
      encoding: { x: { ...x, field: 'from' }, x2: { field: 'to' }, y, color },
    },
    {
      data: { values: rows },
      // a tick shows operations that are too short for a bar
      mark: { type: 'tick', size: 8, thickness: 2, opacity: 1 },
      encoding: { x: { ...x, field: 'from' }, y, color },
    },
    ...(['after', 'before', 'above'] as const).map(textLayer),
  ];
}

/** Returns in words what an operation did and saw, such as `write VALUE to KEY` or `read KEY: VALUE`. */
export function formatOperation({ op, key, argument, result }: Request, columns = 1): string {
  switch (op) {
    case 'write':
    case 'append':
      return `${op} ${argument} to ${key}`;
    case 'cas': {
      const [expected, next] = JSON.parse(argument!) as unknown[];
      return `set ${key} from ${expected ?? 'nothing'} to ${next}${resultSuffix(result && (result === 'true' ? 'done' : 'refused'))}`;
    }
    case 'read':
      return `read ${key}${resultSuffix(result === 'null' ? 'nothing' : result)}`;
    case 'read-list':
      return `read ${key}${resultSuffix(result && listWords(JSON.parse(result)))}`;
    case 'txn':
      return transactionWords(JSON.parse(result ?? argument!), columns);
  }
}

function resultSuffix(result: string | null): string {
  return result === null ? '' : `: ${result}`;
}

function listWords(values: readonly unknown[]): string {
  if (values.length === 0) return 'nothing';
  return `${values.length > MAX_LIST_VALUES ? '… ' : ''}${values.slice(-MAX_LIST_VALUES).join(' ')}`;
}

function transactionWords(steps: readonly (readonly [string, unknown, unknown])[], columns: number): string {
  // a wide plot has its texts above the bars, where they can take the whole width
  const maxSteps = MAX_TRANSACTION_STEPS * columns;
  const maxLength = MAX_TRANSACTION_LENGTH * (columns > 1 ? 1.8 * columns : 1);
  const words = steps
    .slice(0, maxSteps)
    .map(([op, key, value]) =>
      op === 'append'
        ? `append ${value} to ${key}`
        : `read ${key}${resultSuffix(Array.isArray(value) ? listWords(value) : null)}`,
    );
  const text = `${words.join('; ')}${steps.length > maxSteps ? '; …' : ''}`;
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}
