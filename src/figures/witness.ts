import { type Witness, type WitnessOperation, witnessOf } from '../results/runs/witness.js';
import { plotHeading, styleEncoding } from './parts/axis.js';
import { figure, type Layer, type Spec } from './parts/figure.js';
import { layersWithRows } from './parts/layers.js';
import { eventBars, faultWindowLayer, leadersIn, secondsAxis } from './parts/run.js';
import { capitalize, roleAndFaultWords, round } from './parts/words.js';

const BAR_STYLES = {
  read: { name: 'reads', colour: '$ok' },
  write: { name: 'changes', colour: '$strong' },
  unanswered: { name: 'without an answer', colour: '$unknown' },
};
const ROW_PX = 20;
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

export default figure<Witness>({
  name: 'witness',
  order: 250,
  title: 'Operations that contradict each other',
  question: 'Which answers of the database contradict each other?',
  ofRun: true,
  query: (data, { run }) => witnessOf(data, run),
  spec,
  caption: ({ run, reason }) =>
    `${capitalize(reason.split(/[:;]/)[0]!)} in run ${run.run_id}. Each bar is one of the operations that contradict each other. The bar begins when the operation was sent, and ends with its answer.`,
});

function spec({ run, operations }: Witness): Spec {
  const ends = operations.map(({ sent_s, done_s }) => done_s ?? sent_s);
  const [startS, endS] = [Math.min(...operations.map(({ sent_s }) => sent_s)), Math.max(...ends)];
  const margin = Math.max(MARGIN_SHARE * (endS - startS), 1e-4);
  const domain = [startS - margin, endS + margin] as const;
  const toMs = (s: number) => round((s - startS) * 1000);
  const rows = operations.map((one, i) => {
    const end = one.done_s ?? domain[1];
    const text = `${operationWords(one)}${one.outcome === 'fail' ? ': failed' : ''}`;
    const room = { after: domain[1] - end, before: one.sent_s - domain[0] };
    const side = room.after > room.before ? 'after' : 'before';
    const fits = room[side] > text.length * CHAR_WIDTH_SHARE * (domain[1] - domain[0]);
    const isRead = one.op.startsWith('read') || (one.op === 'txn' && !one.argument!.includes('"append"'));
    const kind = one.done_s === null ? 'unanswered' : isRead ? 'read' : 'write';
    return {
      row: `${i + 1}. client ${one.client}${one.node === null ? '' : `, ${one.node}`}`,
      kind: BAR_STYLES[kind].name,
      from: toMs(one.sent_s),
      to: toMs(end),
      textAt: toMs(fits && side === 'after' ? end : one.sent_s),
      place: fits ? side : ('above' as const),
      text,
    };
  });
  const styles = Object.values(BAR_STYLES).filter(({ name }) => rows.some(({ kind }) => kind === name));
  const legend = { title: null, symbolType: 'square' };
  const color = { ...styleEncoding('kind', styles, 'colour', legend), sort: null };
  const x = {
    type: 'quantitative' as const,
    title: `Time in ms, from ${startS.toFixed(3)} s after the start of the workload`,
    axis: { grid: false, tickCount: 6 },
    scale: { domain: domain.map(toMs), nice: false, clamp: true },
  };
  const y = { field: 'row', type: 'nominal' as const, sort: null, title: null };
  const textLayer = (place: keyof typeof TEXT_PLACES): Layer => ({
    data: { values: rows.filter((one) => one.place === place) },
    mark: { type: 'text', fontSize: 9, ...TEXT_PLACES[place] },
    encoding: { x: { ...x, field: 'textAt' }, y, text: { field: 'text', type: 'nominal' } },
  });
  const { window } = run;
  const faultWindow =
    window && window.from_s < domain[1] && window.to_s > domain[0]
      ? [{ from: toMs(Math.max(window.from_s, domain[0])), to: toMs(Math.min(window.to_s, domain[1])) }]
      : [];
  const leaderChanges = leadersIn(run).filter(({ time_s: s }) => s > Math.max(0, domain[0]) && s < domain[1]);
  return {
    spacing: 22,
    vconcat: [
      {
        title: plotHeading(roleAndFaultWords(run)),
        spacing: 3,
        vconcat: [
          ...eventBars(run),
          {
            height: 12,
            data: { values: operations.map(({ sent_s }) => ({ at: round(sent_s), row: 'Operations' })) },
            mark: { type: 'tick', color: '$published', thickness: 1.5 },
            encoding: {
              x: { ...secondsAxis(run, true), field: 'at' },
              y: { field: 'row', type: 'nominal', title: null },
            },
          },
        ],
      },
      {
        height: ROW_PX * rows.length,
        layer: layersWithRows([
          { ...faultWindowLayer(run, x), data: { values: faultWindow } },
          {
            data: { values: leaderChanges.map(({ time_s }) => ({ from: toMs(time_s) })) },
            mark: { type: 'rule', color: '$muted', strokeDash: [4, 2], strokeWidth: 1 },
            encoding: { x: { ...x, field: 'from' } },
          },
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
        ]),
      },
    ],
    resolve: { scale: { x: 'independent' } },
  };
}

/** Returns in words what an operation did and saw, such as `write VALUE to KEY` or `read KEY: VALUE`. */
export function operationWords({ op, key, argument, result }: WitnessOperation): string {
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
      return transactionWords(JSON.parse(result ?? argument!));
  }
}

function resultSuffix(result: string | null): string {
  return result === null ? '' : `: ${result}`;
}

function listWords(values: readonly unknown[]): string {
  if (values.length === 0) return 'nothing';
  return `${values.length > MAX_LIST_VALUES ? '… ' : ''}${values.slice(-MAX_LIST_VALUES).join(' ')}`;
}

function transactionWords(steps: readonly (readonly [string, unknown, unknown])[]): string {
  const words = steps
    .slice(0, MAX_TRANSACTION_STEPS)
    .map(([op, key, value]) =>
      op === 'append'
        ? `append ${value} to ${key}`
        : `read ${key}${resultSuffix(Array.isArray(value) ? listWords(value) : null)}`,
    );
  const text = `${words.join('; ')}${steps.length > MAX_TRANSACTION_STEPS ? '; …' : ''}`;
  return text.length > MAX_TRANSACTION_LENGTH ? `${text.slice(0, MAX_TRANSACTION_LENGTH - 1)}…` : text;
}
