import { NO_DISRUPTION, runOutageWords, sicknessWords } from '../answers/disruption-words.js';
import { someLostWords, trialsWords } from '../answers/impact-words.js';
import { softwareLabels } from '../answers/labels.js';
import { MEASURES } from '../answers/measures.js';
import { commaList, durationWords, faultOnRole, roleAndFaultWords, round } from '../answers/words.js';
import type { Row } from '../dataset/schema.js';
import { orEmpty } from '../results/core/query.js';
import { isOwnLoad, isStated } from '../results/core/setting.js';
import { impactByRun, type RunImpact, worstRunFirst } from '../results/derived/impacts.js';
import { exampleRuns } from '../results/runs/examples.js';
import { lostWritePoints, type RequestPoint, requestPoints } from '../results/runs/request-points.js';
import { type RunDetails, runByName, splitRunNames } from '../results/runs/run.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import { DURATION_LABEL, noteBelow, powersOfTen } from './parts/axis.js';
import { figure, type Layer, type Plot, type Spec } from './parts/figure.js';
import { layersWithRows, legendLayer, pointLayer } from './parts/layers.js';
import { faultWindowLayer, secondsAxis, WINDOW_MARK } from './parts/run.js';
import { wrapLabel } from './parts/wrap.js';

interface Outcome {
  run: Row<'runs'>;
  /** Null for a run that failed. */
  impact: RunImpact | null;
}

interface RunRequests extends Outcome {
  run: RunDetails;
  points: RequestPoint[];
  lost: RequestPoint[];
  /** The worst run of the dataset, if this run is drawn in its place. */
  standsFor: Outcome | null;
}

/** Points of later kinds are drawn on top. */
const POINT_STYLES = [
  { kind: 'read', name: 'reads', shape: 'circle', fill: '$strong' },
  { kind: 'write', name: 'writes', shape: 'circle', fill: '$second' },
  { kind: 'request', name: 'requests', shape: 'circle', fill: '$measured' },
  { kind: 'either', name: 'reads and writes', shape: 'circle', fill: '$measured' },
  { kind: 'failed', name: 'failed', shape: 'circle', fill: '$ink' },
];
const LOST_MARK = { name: MEASURES.lost_writes.label, shape: 'cross', fill: '$ink', size: 30 };
const STATED_WINDOW_MARK = { ...WINDOW_MARK, name: 'the fault, as stated' };
const HEIGHT_PX = 42;
const MAX_HEADING_LENGTH = 54;
const HEADING_LINE_PX = 11;
/** A longer answer takes two lines of the heading. */
const MAX_ANSWER_LENGTH = 32;
/** A shorter time without an answer is not told, because it also occurs without a fault. */
const MIN_GAP_S = 0.5;
/** The axis of latency if no request has one. */
const DEFAULT_TICKS_MS = [1, 10, 100, 1000];
const NO_SUCCESS = 'no request succeeded';
/** If a run would fill less of a common time axis, each run gets an axis of its own. */
const MIN_FILLED_SHARE = 0.6;
/** The length of an imported run comes from its requests, and so differs a little from that of the next. */
const MIN_SAME_LENGTH_SHARE = 0.98;

export default figure<RunRequests[]>({
  name: 'every-request',
  order: 10,
  title: 'Every request, by how long it took',
  question: 'How long do requests take while a node is slow or lost?',
  ofRun: true,
  query: async (data, { run: names }) => {
    const ids = names
      ? await splitRunNames(data, names)
      : (await exampleRuns(data)).runs.map(({ run_id }) => run_id);
    const runs = await Promise.all(ids.map((id) => runByName(data, id)));
    const [examples] = await orEmpty(Promise.all([exampleRuns(data)]));
    const impacts = await impactByRun(data);
    const outcomeOf = <R extends Row<'runs'>>(run: R) => ({ run, impact: impacts.get(run.run_id) ?? null });
    const standsIn = ({ run_id }: RunDetails) =>
      run_id === examples?.main.run_id && run_id !== examples.worst.run_id;
    return Promise.all(
      runs.map(outcomeOf).map(async ({ run, impact }) => ({
        run,
        impact,
        points: await requestPoints(data, run),
        lost: impact?.lost_writes ? await lostWritePoints(data, run) : [],
        standsFor: standsIn(run) ? outcomeOf(examples!.worst) : null,
      })),
    );
  },
  spec,
  caption,
});

function caption(all: readonly RunRequests[]): string {
  const systemOf = systemLabels(all);
  const nameOf = ({ run }: Outcome) =>
    commaList(noFaultWords(run) ?? faultOnRole(run), isStated(run) && 'as stated', systemOf(run));
  const sentence = (one: RunRequests) => `${nameOf(one)}: ${costWords(one).join(', ')} in ${trialsWords(1)}.`;
  const worst = all
    .toReversed()
    .sort((a, b) => (a.impact && b.impact ? worstRunFirst(a.impact, b.impact) : 0))[0]!;
  const { standsFor } = all.find((one) => one.standsFor) ?? worst;
  const undrawn = standsFor && outcomeWords(standsFor).join(', ');
  if (undrawn && undrawn !== costWords(worst).join(', ')) {
    const first = `${nameOf(standsFor)}: ${undrawn} in the worst run`;
    return nameOf(standsFor) === nameOf(worst)
      ? `${first}; ${costWords(worst).join(', ')} in the one run that is drawn.`
      : `${first}, which is not drawn. ${sentence(worst)}`;
  }
  const follower = all.find((one) => one !== worst && one.run.target_role === 'follower');
  return [worst, ...(follower ? [follower] : [])].map(sentence).join(' ');
}

/** A file of requests counts as a run without a fault unless its owner states one, but that does not prove that there was none. */
const noFaultWords = (run: Row<'runs'>) =>
  run.source === 'imported' && isOwnLoad(run) && run.fault === NO_FAULT ? 'No fault stated' : undefined;

/** Returns a function that names the database and the release of a run, as far as the runs differ in them. */
function systemLabels(all: readonly RunRequests[]): (run: Row<'runs'>) => string {
  const runs = all.flatMap(({ run, standsFor }) => (standsFor ? [run, standsFor.run] : [run]));
  return softwareLabels(runs);
}

/** Returns `509 writes lost` and `down for 5.4 s`, as far as there is something to tell. */
function outcomeWords({ impact }: Outcome): string[] {
  if (!impact) return [];
  const isFelt =
    impact.recovered === false ||
    (impact.disruption_s === null ? impact.longest_gap_s! >= MIN_GAP_S : impact.disruption_s > 0);
  return [someLostWords([impact]), isFelt && runOutageWords(impact), sicknessWords(impact)].flatMap(
    (words) => words || [],
  );
}

/** Describes what a run cost its clients: its outcome, or else `answers within 65 ms`. */
function costWords(one: RunRequests): string[] {
  const outcome = outcomeWords(one);
  const isSpared = one.run.fault !== NO_FAULT && one.impact?.disruption_s === 0;
  if (outcome.length > 0) return isSpared && one.impact?.recovered ? [...outcome, NO_DISRUPTION] : outcome;
  if (one.points.every(hasFailed)) return [NO_SUCCESS];
  const slowest = Math.max(0, ...one.points.map(({ wait_ms }) => wait_ms ?? 0));
  return [
    ...(isSpared ? [NO_DISRUPTION] : []),
    `answers within ${durationWords(slowest)}${one.points.some(hasFailed) ? ', some fail' : ''}`,
  ];
}

/** Breaks a long answer after `not recovered:`, after a comma, or else before its length. */
function headingLines(answer: string): string[] {
  if (answer.length <= MAX_ANSWER_LENGTH) return [answer];
  const at = [/(?<=[:,]) /, / (?=for )/].map((place) => answer.search(place)).find((index) => index > 0);
  return at ? [answer.slice(0, at), answer.slice(at + 1)].flatMap(headingLines) : [answer];
}

const hasFailed = ({ wait_ms }: RequestPoint) => wait_ms === null;
const pointKind = (point: RequestPoint) => (hasFailed(point) ? 'failed' : (point.kind ?? 'either'));

function spec(all: readonly RunRequests[]): Spec {
  const points = all.flatMap((one) => one.points);
  const latencies = [...points, ...all.flatMap(({ lost }) => lost)].flatMap(({ wait_ms }) => wait_ms ?? []);
  const ticks = latencies.length > 0 ? powersOfTen(latencies) : DEFAULT_TICKS_MS;
  const styles = POINT_STYLES.filter(({ kind }) => points.some((one) => pointKind(one) === kind));
  const legendStyles = styles.filter(({ kind }) => kind !== 'failed');
  const shaded = all.flatMap(({ run }) => (run.window ? run : []));
  const legend = legendLayer([
    ...(legendStyles.length === 0 ? styles : []),
    ...legendStyles,
    ...(all.some(({ lost }) => lost.length > 0) ? [LOST_MARK] : []),
    ...(shaded.length > 0 ? [shaded.some(isStated) ? STATED_WINDOW_MARK : WINDOW_MARK] : []),
  ]);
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
  const systemOf = systemLabels(all);
  const longestS = Math.max(...all.map(({ run }) => run.duration_s));
  const sharesTimeAxis = all.every(({ run }) => run.duration_s >= MIN_FILLED_SHARE * longestS);
  const plot = (one: RunRequests, i: number): Plot => {
    const { run } = one;
    const title = commaList(noFaultWords(run) ?? roleAndFaultWords(run), systemOf(run));
    const cost = costWords(one).flatMap(headingLines);
    const isLast = i === all.length - 1;
    const duration_s = sharesTimeAxis ? longestS : run.duration_s;
    const x = { ...secondsAxis({ duration_s }, isLast || !sharesTimeAxis), field: 's' };
    const endsEarly = run.duration_s < MIN_SAME_LENGTH_SHARE * duration_s;
    const notes = [
      ...(one.points.every(hasFailed) ? [{ s: 0, text: NO_SUCCESS }] : []),
      ...(endsEarly ? [{ s: run.duration_s, text: 'end of this run' }] : []),
    ];
    return {
      height: HEIGHT_PX,
      layer: layersWithRows([
        faultWindowLayer(run, x),
        ...styles.map(({ kind, fill }) => {
          const ofKind = one.points.filter((point) => pointKind(point) === kind);
          const dots = ofKind.map(({ due_s, wait_ms }) => ({ s: due_s, ms: wait_ms ?? failedMs! }));
          return dotLayer(dots, fill, { x, y });
        }),
        pointLayer(
          one.lost.map(({ due_s, wait_ms }) => ({ s: round(due_s, 4), ms: round(wait_ms, 3) })),
          x,
          y,
          LOST_MARK,
        ),
        {
          data: { values: notes },
          mark: { type: 'text', align: 'left', dx: 6, color: '$muted' },
          encoding: { x, y: { value: HEIGHT_PX / 2 }, text: { field: 'text' } },
        },
        headingLayer(
          wrapLabel(title, MAX_HEADING_LENGTH - Math.max(...cost.map(({ length }) => length))).split('\n'),
          'left',
        ),
        headingLayer(cost, 'right'),
        ...(isLast ? [legend] : []),
      ]),
    };
  };
  const title = noteBelow([all.length > 1 ? 'Each panel is one run' : 'One run']);
  return { title, spacing: 6, vconcat: all.map(plot), resolve: { scale: { x: 'independent' } } };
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
