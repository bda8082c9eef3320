import { longestGapS, type RequestPoint, requestPoints } from '../results/runs/request-points.js';
import { exampleRuns, type RunDetails, runByName, splitRunNames } from '../results/runs/run.js';
import { DURATION_LABEL, powersOfTen } from './parts/axis.js';
import { figure, type Layer, type Plot, type Spec } from './parts/figure.js';
import { databaseLabels, wrapLabel } from './parts/labels.js';
import { layersWithRows, legendLayer } from './parts/layers.js';
import { faultWindowLayer, secondsAxis, WINDOW_MARK } from './parts/run.js';
import { commaList, durationWords, faultOnRole, roleAndFaultWords, round } from './parts/words.js';

interface RunRequests {
  run: RunDetails;
  points: RequestPoint[];
  /** The longest time in which no request succeeded; null if unknown. */
  outageS: number | null;
}

/** Points of later kinds are drawn on top. */
const POINT_STYLES = [
  { kind: 'read', name: 'reads', shape: 'circle', fill: '$strong' },
  { kind: 'write', name: 'writes', shape: 'circle', fill: '$second' },
  { kind: 'either', name: 'reads and writes', shape: 'circle', fill: '$measured' },
  { kind: 'failed', name: 'failed', shape: 'circle', fill: '$ink' },
];
const HEIGHT_PX = 42;
const MAX_HEADING_LENGTH = 54;
const HEADING_LINE_PX = 11;
const MIN_VISIBLE_OUTAGE_S = 0.5;
/** If a run would fill less of a common time axis, each run gets an axis of its own. */
const MIN_FILLED_SHARE = 0.6;

export default figure<RunRequests[]>({
  name: 'every-request',
  order: 5,
  title: 'Every request, by how long it took',
  question: 'How long do requests take while a node is slow or lost?',
  ofRun: true,
  query: async (data, { run: names }) => {
    const runs = names
      ? await Promise.all((await splitRunNames(data, names)).map((name) => runByName(data, name)))
      : await exampleRuns(data);
    return Promise.all(
      runs.map(async (run) => ({
        run,
        points: await requestPoints(data, run),
        outageS: await longestGapS(data, run),
      })),
    );
  },
  spec,
  caption: (all) => {
    const last = all.at(-1)!; // the runs are sorted so that the last one has the longest wait
    const follower = all.find(({ run }) => run.target_role === 'follower');
    const sentence = `${faultOnRole(last.run)}: ${costWords(last)}.`;
    return follower && follower !== last
      ? `${sentence} ${faultOnRole(follower.run)}: ${costWords(follower)}.`
      : sentence;
  },
});

/** Describes what a run cost its clients: `no answer for 5.4 s`, or `answers within 65 ms`. */
function costWords({ points, outageS }: RunRequests): string {
  const slowest = Math.max(0, ...points.map(({ wait_ms }) => wait_ms ?? 0));
  const failures = points.some(hasFailed) ? ', some fail' : '';
  return outageS !== null && outageS >= MIN_VISIBLE_OUTAGE_S
    ? `no answer for ${durationWords(1000 * outageS)}`
    : `answers within ${durationWords(slowest)}${failures}`;
}

const hasFailed = ({ wait_ms }: RequestPoint) => wait_ms === null;
const pointKind = (point: RequestPoint) => (hasFailed(point) ? 'failed' : (point.kind ?? 'either'));

function spec(all: readonly RunRequests[]): Spec {
  const points = all.flatMap((one) => one.points);
  const ticks = powersOfTen(points.map(({ wait_ms }) => wait_ms));
  const styles = POINT_STYLES.filter(({ kind }) => points.some((one) => pointKind(one) === kind));
  const legendStyles = styles.filter(({ kind }) => kind !== 'failed');
  const legend = legendLayer([...legendStyles, ...(all.some(({ run }) => run.window) ? [WINDOW_MARK] : [])]);
  // failed requests have no latency, so they are drawn at a made-up latency above all others
  const failedMs = points.some(hasFailed) ? 5 * ticks.at(-1)! : null;
  const labelledTicks = ticks.filter((_, i) => (ticks.length - 1 - i) % 2 === (failedMs ? 1 : 0));
  const y = {
    field: 'ms',
    type: 'quantitative',
    title: null,
    scale: { type: 'log', domain: [ticks[0]!, failedMs ?? ticks.at(-1)!], nice: false },
    axis: {
      values: failedMs ? [...labelledTicks, failedMs] : labelledTicks,
      labelExpr: `datum.value === ${failedMs} ? 'failed' : ${DURATION_LABEL}`,
    },
  } as const;
  const databaseOf = databaseLabels(all.map(({ run }) => run));
  const longestS = Math.max(...all.map(({ run }) => run.duration_s));
  const sharesTimeAxis = all.every(({ run }) => run.duration_s >= MIN_FILLED_SHARE * longestS);
  const plot = (one: RunRequests, i: number): Plot => {
    const { run } = one;
    const title = commaList(roleAndFaultWords(run), databaseOf(run));
    const isLast = i === all.length - 1;
    const duration_s = sharesTimeAxis ? longestS : run.duration_s;
    const x = { ...secondsAxis({ duration_s }, isLast || !sharesTimeAxis), field: 's' };
    const endNotes = run.duration_s < duration_s ? [{ s: run.duration_s, text: 'end of this run' }] : [];
    return {
      height: HEIGHT_PX,
      layer: layersWithRows([
        faultWindowLayer(run, x),
        ...styles.map(({ kind, fill }) => {
          const ofKind = one.points.filter((point) => pointKind(point) === kind);
          const dots = ofKind.map(({ due_s, wait_ms }) => ({ s: due_s, ms: wait_ms ?? failedMs! }));
          return dotLayer(dots, fill, { x, y });
        }),
        {
          data: { values: endNotes },
          mark: { type: 'text', align: 'left', dx: 6, color: '$muted' },
          encoding: { x, y: { value: HEIGHT_PX / 2 }, text: { field: 'text' } },
        },
        headingLayer(wrapLabel(title, MAX_HEADING_LENGTH - costWords(one).length).split('\n'), 'left'),
        headingLayer([costWords(one)], 'right'),
        ...(isLast ? [legend] : []),
      ]),
    };
  };
  return { spacing: 6, vconcat: all.map(plot), resolve: { scale: { x: 'independent' } } };
}

/**
 * Draws thousands of dots. To keep the files small, the data is CSV text, and all dots share one mark of the type `line`. An empty row
 * after each dot breaks the line into segments of length zero. The round cap makes each segment look like a dot.
 */
function dotLayer(dots: readonly { s: number; ms: number }[], color: string, encoding: object): Layer {
  const rows = dots.map(({ s, ms }) => `${round(s, 4)},${round(ms, 3)}\n,\n`);
  return {
    data: {
      values: rows.length > 0 ? `s,ms\n${rows.join('')}` : [],
      format: { type: 'csv', parse: { s: 'number', ms: 'number' } },
    },
    mark: {
      type: 'line',
      color,
      strokeWidth: 1.7,
      strokeCap: 'round',
      tooltip: null,
      order: false,
      invalid: 'break-paths-filter-domains',
    },
    encoding,
  } as unknown as Layer;
}

function headingLayer(text: string[], align: 'left' | 'right'): Layer {
  return {
    data: { values: [{ text }] },
    mark: { type: 'text', align, fontWeight: 600, lineHeight: HEADING_LINE_PX },
    encoding: {
      x: { value: align === 'left' ? 0 : 'width' },
      y: { value: -8 - HEADING_LINE_PX * (text.length - 1) },
      text: { field: 'text' },
    },
  };
}
