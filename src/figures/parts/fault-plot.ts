import { capitalize } from '../../common/capitalize.js';
import { meanOf, type Ratio } from '../../results/core/interval.js';
import { KINDS, type Kind } from '../../results/derived/find-service-levels.js';
import type { FaultRow } from '../../results/derived/hardest-effects.js';
import { logTicks, minRowHeight, noteBelow, plotHeading, rowAxis } from './axis.js';
import type { Plot, Spec } from './figure.js';
import { faultLabels, wrapLabel } from './labels.js';
import {
  INTERVAL_MARK,
  intervalLayer,
  layersWithRows,
  legendLayer,
  outlinedTexts,
  pointLayer,
  textsAtRight,
  withInterval,
} from './layers.js';
import {
  faultOnRole,
  faultWords,
  LATENCY_LABELS,
  latencyMeasureFor,
  number,
  onRole,
  outageWords,
  round,
  severityWords,
  UNPAIRED_MARK,
  uncapitalize,
  unpairedMark,
} from './words.js';

export interface FaultPlot {
  role: 'leader' | 'follower';
  measure: 'throughput' | 'latency';
  rows: FaultRow[];
}

const MAX_FAULTS = 9;
/** If the longest latency is more than this many times the shortest, the axis is logarithmic. */
const MAX_LINEAR_RATIO = 20;
/** To show intervals, an axis extends to at most this many times the largest value. Longer intervals are cut off. */
const MAX_AXIS_STRETCH = 1.6;
const BASELINE_LABEL = 'No fault';
/** This label replaces the ratio of latencies if more than 1 % of the requests failed. */
const FAILED_TEXT = 'failed';

const MARK_2022 = { name: '2022’s ratio', shape: 'diamond', fill: '$published', size: 40 };

function effectsIn(rows: readonly FaultRow[], measure: FaultPlot['measure']) {
  return rows.flatMap((row) =>
    row.effects.map((effect) => {
      const estimate = measure === 'throughput' ? 'served' : latencyMeasureFor(effect);
      return { row, effect, ratio: effect.estimates[estimate], baseline: effect.baselineValues[estimate] };
    }),
  );
}

/** Describes the worst effect. If no fault has a ratio to the baseline, describes a leader loss or else the failed requests. */
export function faultCaption({ measure, rows: allRows }: FaultPlot): string {
  const rows = rowsToDraw(allRows);
  const effects = effectsIn(rows, measure).flatMap((one) => (one.ratio ? { ...one, ratio: one.ratio } : []));
  const [leaderLoss] = rows.flatMap(({ loss }) => loss ?? []);
  if (effects.length === 0) {
    if (leaderLoss) return `${faultOnRole(leaderLoss)}: no answer for ${outageWords(leaderLoss)}.`;
    const failed = effectsIn(rows, measure).find(({ ratio }) => ratio === null)?.effect;
    return `${faultOnRole(failed ?? rows[0]!.configuration)}: ${failed ? 'over 1 % of the requests failed' : 'not measured'}.`;
  }
  const sign = measure === 'throughput' ? 1 : -1;
  const { effect, ratio } = effects.reduce((a, b) => (sign * b.ratio.value < sign * a.ratio.value ? b : a));
  if (measure === 'throughput')
    return `${faultOnRole(effect)}: the throughput of ${effect.kind}s is ${(100 * ratio.value).toFixed(0)} % of its value without the fault.`;
  const factor = ratio.value < 2 ? ratio.value.toFixed(2) : number(round(ratio.value, 2));
  return `${faultOnRole(effect)}: ${latencyMeasureFor(effect) === 'p99_ms' ? 'the slowest ' : ''}${effect.kind}s take ${factor} times as long as without the fault.`;
}

/** Draws a row for the baseline and one for each fault, with reads and writes side by side. */
export function faultSpec({ role, measure, rows: allRows }: FaultPlot): Spec {
  // a leader loss has a text instead of a bar. Such rows come last, so that the dashed line of the baseline can end above them
  const rows = rowsToDraw(allRows).toSorted((a, b) => Number(a.loss !== null) - Number(b.loss !== null));
  const effects = effectsIn(rows, measure);
  const faultLabel = faultLabels(rows.map(({ configuration }) => configuration));
  const hasBothKinds = new Set(effects.map(({ effect }) => effect.kind)).size > 1;
  const labelOf = (row: FaultRow) => wrapLabel(faultLabel(row.configuration), hasBothKinds ? 21 : 26);
  const bars = KINDS.flatMap((kind) => {
    const ofKind = effects.filter(({ effect }) => effect.kind === kind);
    const baselineValues = ofKind.flatMap((one) => one.baseline ?? []);
    if (baselineValues.length === 0) return [];
    const baseline = meanOf(baselineValues);
    const toValue = (ratio: number | null | undefined) => round(ratio == null ? null : ratio * baseline);
    const baselineBar = { low: null, high: null, published: null, text: number(baseline) };
    return [
      { ...baselineBar, kind, label: BASELINE_LABEL, baseline, value: toValue(1) },
      ...ofKind.map(({ row, ratio }) => ({
        kind,
        label: labelOf(row),
        baseline,
        value: toValue(ratio?.value),
        low: toValue(ratio?.low),
        high: toValue(ratio?.high),
        published: kind === 'read' ? toValue(row.published?.ratio) : null,
        text: ratio ? ratioText(ratio) : ratio === null ? FAILED_TEXT : 'not measured',
      })),
    ];
  });
  const labels = [...new Set([...(bars.length > 0 ? [BASELINE_LABEL] : []), ...rows.map(labelOf)])];
  const kindsWithBars = KINDS.filter((kind) => bars.some((one) => one.kind === kind));
  const kinds = kindsWithBars.length > 0 ? kindsWithBars : (['write'] as const);
  const first = rows[0]!.configuration;
  const throughputName = first.arrivals === 'open' ? 'served within 1 s' : 'served';
  const barName = measure === 'throughput' ? throughputName : LATENCY_LABELS[latencyMeasureFor(first)];
  const legend = legendLayer([
    { name: barName, shape: 'square', fill: '$measured' },
    ...(withInterval(bars).length > 0 ? [INTERVAL_MARK] : []),
    ...(bars.some(({ published }) => published !== null) ? [MARK_2022] : []),
  ]);
  const rowHeight = Math.max(15, minRowHeight(labels));
  const plot = (kind: Kind, i: number): Plot => {
    const ownBars = bars.filter((one) => one.kind === kind);
    const published = ownBars.filter((one) => one.published !== null);
    const noAnswer = hasBothKinds ? 'none' : 'no answer'; // two plots side by side have room only for the shorter word
    const outages = rows.flatMap((row) =>
      row.loss ? { label: labelOf(row), text: `${noAnswer} for ${outageWords(row.loss, kind)}` } : [],
    );
    const values = ownBars.flatMap((one) => [one.value, one.published].filter((each) => each !== null));
    const [min, max] = [Math.min(...values), Math.max(...values)];
    const isLog = measure === 'latency' && max > MAX_LINEAR_RATIO * min;
    const intervals = withInterval(ownBars, isLog);
    const domain = [
      isLog ? Math.max(min / MAX_AXIS_STRETCH, Math.min(min, ...intervals.map(({ low }) => low!))) / 1.2 : 0,
      Math.min(max * MAX_AXIS_STRETCH, Math.max(max, ...intervals.map(({ high }) => high!))) * 1.05,
    ] as const;
    const ticks = isLog ? { format: ',~g', values: logTicks(domain) } : { format: ',~r', tickCount: 3 };
    const x = {
      type: 'quantitative',
      title: null,
      scale: {
        type: isLog ? 'log' : 'linear',
        ...(ownBars.length > 0 && { domainMin: round(domain[0]), domainMax: round(domain[1]) }),
        nice: false,
      },
      axis: ownBars.length > 0 ? { ...ticks, labelOverlap: true, labelSeparation: 4 } : null,
    } as const;
    const y = rowAxis(labels, i === 0);
    const barsWithValue = ownBars.filter((one) => one.value !== null);
    return {
      height: { step: rowHeight },
      title: plotHeading(`${capitalize(kind)}s${measure === 'latency' ? ' (ms)' : ' a second'}`),
      layer: layersWithRows([
        ...(bars.length > 0 ? [legend] : []),
        {
          data: { values: barsWithValue.map((one) => ({ ...one, from: isLog ? round(one.baseline) : 0 })) },
          mark: { type: 'bar', height: { band: 0.6 } },
          encoding: {
            y,
            x: { ...x, field: 'from' },
            x2: { field: 'value' },
            color: {
              condition: { test: `datum.label === '${BASELINE_LABEL}'`, value: '$muted' },
              value: '$measured',
            },
          },
        },
        // on a logarithmic axis, bars begin at the baseline. The bar of the baseline then has no length, so a tick takes its place
        {
          data: { values: isLog ? barsWithValue.slice(0, 1) : [] },
          mark: { type: 'tick', color: '$muted', thickness: 4, size: 0.6 * rowHeight },
          encoding: { x: { ...x, field: 'value' }, y },
        },
        {
          data: { values: barsWithValue.slice(0, 1) },
          mark: { type: 'rule', color: '$muted', strokeDash: [2, 2] },
          encoding: {
            x: { ...x, field: 'value' },
            y: { value: 0 },
            y2: { value: rowHeight * (labels.length - outages.length) },
          },
        },
        intervalLayer(ownBars, x, y, isLog),
        pointLayer(published, { ...x, field: 'published' }, y, MARK_2022),
        ...outlinedTexts(outages, { x: { value: 0 }, y }, { dx: 4 }),
        textsAtRight(ownBars, y),
      ]),
    };
  };
  const severities2022 = rows.flatMap(({ configuration: { severity, severity_unit }, published }) => {
    const words =
      published && published.severity !== severity && severityWords({ ...published, severity_unit });
    return words ? `${uncapitalize(faultWords(published.fault))}, ${words}` : [];
  });
  const hasMark = (mark: string) => bars.some(({ text }) => text.endsWith(mark));
  const notes = [
    `Each fault is ${onRole(role)}.`,
    ...(severities2022.length > 0 ? [`Severities of 2022: ${severities2022.join('; ')}`] : []),
    ...(hasMark(FAILED_TEXT) ? [`${FAILED_TEXT}: over 1 % of the requests failed`] : []),
    // a ratio normally compares runs of the same block. The marked ratios had too few such pairs of runs
    ...(hasMark(UNPAIRED_MARK) ? [`${UNPAIRED_MARK}: ratio of the means over all runs`] : []),
  ];
  return {
    title: noteBelow(notes),
    spacing: 34,
    hconcat: kinds.map(plot),
    resolve: { legend: { shape: 'shared', fill: 'shared' } },
  } as Spec;
}

/** Picks rows that have the same load, because they share one baseline. Prefers the faults of 2022, then those with the most trials. */
function rowsToDraw(rows: readonly FaultRow[]): FaultRow[] {
  const ranked = rows.toSorted(
    (a, b) =>
      Number(b.published !== null) - Number(a.published !== null) ||
      b.configuration.trials.length - a.configuration.trials.length,
  );
  const loadOf = ({ configuration: { workload, arrivals } }: FaultRow) => `${workload} ${arrivals}`;
  const withSameLoad = ranked.filter((row) => loadOf(row) === loadOf(ranked[0]!));
  const kept = new Set(withSameLoad.slice(0, MAX_FAULTS));
  return rows.filter((row) => kept.has(row));
}

/** Returns a ratio as `× 0.45` or `× 3,130`. */
function ratioText({ value, method }: Ratio): string {
  const digits = value >= 9.95 ? 0 : value >= 1.995 ? 1 : 2;
  return `×\u2009${digits === 0 ? number(value) : value.toFixed(digits)}${value === 0 ? '' : unpairedMark({ method })}`;
}
