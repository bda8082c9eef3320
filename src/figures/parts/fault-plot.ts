import { meanDisruptionWords } from '../../answers/disruption-words.js';
import {
  meanOutcomeWords,
  meanTrialsWords,
  someLostWords,
  trialsWordsOf,
} from '../../answers/impact-words.js';
import { faultLabels } from '../../answers/labels.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import {
  faultOnRole,
  faultVariantWords,
  isUnclear,
  LATENCY_LABELS,
  latencyMeasureFor,
  number,
  onRole,
  round,
  UNPAIRED_MARK,
  unpairedMark,
} from '../../answers/words.js';
import { capitalize } from '../../common/capitalize.js';
import { meanOf, type Ratio } from '../../results/core/interval.js';
import { KINDS, type Kind } from '../../results/derived/find-service-levels.js';
import type { FaultRow } from '../../results/derived/hardest-effects.js';
import { worstFirst } from '../../results/derived/impacts.js';
import { matchesPublished } from '../../results/derived/published.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { logTicks, minRowHeight, noteBelow, plotHeading, plotTitle, rowAxis } from './axis.js';
import type { Plot, Spec } from './figure.js';
import { withoutRareWrites } from './kinds.js';
import {
  INTERVAL_MARK,
  intervalLayers,
  layersWithRows,
  legendLayer,
  outlinedTexts,
  pointLayer,
  textsAtRight,
  withInterval,
} from './layers.js';
import { wrapLabel } from './wrap.js';

export interface FaultPlot {
  role: 'leader' | 'follower';
  measure: 'throughput' | 'latency';
  rows: FaultRow[];
}

const MAX_FAULTS = 9;
/** If the longest latency is more than this many times the shortest, the axis is logarithmic. */
const MAX_LINEAR_RATIO = 20;
/** To show intervals, an axis extends to at most this many times the largest value. Longer intervals end in an arrow. */
const MAX_AXIS_STRETCH = 1.6;
const BASELINE_LABEL = 'No fault';
/** This label replaces the ratio of latencies if more than 1 % of the requests failed. */
const FAILED_TEXT = 'failed';

/** A text of two lines is moved up, so that both are centred on the row. */
const TEXT_IN_FRAME = {
  dx: 4,
  lineBreak: '\n',
  lineHeight: 9,
  dy: { expr: "indexof(datum.text, '\\n') < 0 ? 0 : -4.5" },
};

const MARK_2022 = { name: '2022’s ratio', shape: 'diamond', fill: '$published', size: 40 };

/** Picks one measure for all rows. A dataset may lack the mean latency of a part of a run, so the other measure is taken if more rows have it. */
function measureOf({ measure, rows }: Omit<FaultPlot, 'role'>): 'served' | keyof typeof LATENCY_LABELS {
  if (measure === 'throughput') return 'served';
  const drawn = rowsToDraw(rows);
  const effects = drawn.flatMap((row) => withoutRareWrites(row.effects));
  const count = (name: keyof typeof LATENCY_LABELS) => effects.filter((one) => name in one.estimates).length;
  const preferred = latencyMeasureFor(drawn[0]!.configuration);
  return count('p99_ms') > count(preferred) ? 'p99_ms' : preferred;
}

function effectsIn(rows: readonly FaultRow[], estimate: ReturnType<typeof measureOf>) {
  return rows.flatMap((row) =>
    withoutRareWrites(row.effects).map((effect) => ({
      row,
      effect,
      ratio: effect.estimates[estimate],
      baseline: effect.baselineValues[estimate],
    })),
  );
}

/** Whether the plot would have a mark. Rows of leader losses are only text. */
export function hasBars({ measure, rows }: Omit<FaultPlot, 'role'>): boolean {
  if (rows.length === 0) return false;
  return effectsIn(rowsToDraw(rows), measureOf({ measure, rows })).some(({ baseline }) => baseline != null);
}

/** A longer text on a lost leader would leave its frame. */
const MAX_OUTAGE_LENGTH = 24;

const lossesIn = (rows: readonly FaultRow[]) => rows.flatMap(({ loss }) => loss ?? []);

/** Describes the worst bar, and the worst leader loss. Lost writes come first. */
export function faultCaption(plot: FaultPlot): string {
  const [loss] = lossesIn(rowsToDraw(plot.rows)).sort(worstFirst);
  if (!loss) return barCaption(plot);
  const outage = `${faultOnRole(loss)}: ${meanOutcomeWords(loss)}${meanTrialsWords([loss])}.`;
  return someLostWords(loss.runs) ? `${outage} ${barCaption(plot)}` : `${barCaption(plot)} ${outage}`;
}

/** Describes the worst effect. If no fault has a ratio to the baseline, describes the failed requests. */
function barCaption({ role, measure, rows: allRows }: FaultPlot): string {
  const rows = rowsToDraw(allRows);
  const estimate = measureOf({ measure, rows });
  const effects = effectsIn(rows, estimate).flatMap((one) => (one.ratio ? { ...one, ratio: one.ratio } : []));
  if (effects.length === 0) {
    const failed = effectsIn(rows, estimate).find(({ ratio }) => ratio === null)?.effect;
    return `${faultOnRole(failed ?? rows[0]!.configuration)}: ${failed ? 'over 1 % of the requests failed' : NOT_MEASURED}.`;
  }
  if (
    effects.every(({ ratio }) => isUnclear(ratio)) &&
    lossesIn(rows).length === 0 &&
    effects.length === effectsIn(rows, estimate).length
  )
    return `No fault ${onRole(role)} has a clear effect on ${measure}: each 95 % interval includes the value without a fault.`;
  const sign = measure === 'throughput' ? 1 : -1;
  const { effect, ratio } = effects.reduce((a, b) => (sign * b.ratio.value < sign * a.ratio.value ? b : a));
  if (measure === 'throughput')
    return `${faultOnRole(effect)}: the throughput of ${effect.kind}s is ${(100 * ratio.value).toFixed(0)} % of its value without the fault.`;
  const factor = ratio.value < 2 ? ratio.value.toFixed(2) : number(round(ratio.value, 2));
  return `${faultOnRole(effect)}: ${estimate === 'p99_ms' ? 'the slowest ' : ''}${effect.kind}s take ${factor} times as long as without the fault.`;
}

/** Draws a row for the baseline and one for each fault, with reads and writes side by side. */
export function faultSpec({ role, measure, rows: allRows }: FaultPlot): Spec {
  // a leader loss has a text instead of a bar. Such rows come last, so that the dashed line of the baseline can end above them
  const rows = rowsToDraw(allRows).toSorted((a, b) => Number(a.loss !== null) - Number(b.loss !== null));
  const estimate = measureOf({ measure, rows });
  const effects = effectsIn(rows, estimate);
  const first = rows[0]!.configuration;
  const faultLabel = faultLabels(rows.map(({ configuration }) => configuration));
  // if the rows are severities of one fault, the heading names the fault, and the labels do not
  const [fault, ...otherFaults] = new Set(rows.map(({ configuration }) => faultVariantWords(configuration)));
  const commonFault = rows.length > 1 && otherFaults.length === 0 ? fault : undefined;
  const hasBothKinds = new Set(effects.map(({ effect }) => effect.kind)).size > 1;
  const labelOf = (row: FaultRow) =>
    wrapLabel(faultLabel(row.configuration).replace(commonFault ? `${commonFault}, ` : '', ''), 21);
  // 2022 published the throughput and the mean latency of reads
  const ratio2022 = ({ configuration, published }: FaultRow, kind: Kind) =>
    kind === 'read' && estimate !== 'p99_ms' && published && matchesPublished(configuration, published)
      ? published.ratio
      : null;
  const bars = KINDS.flatMap((kind) => {
    const ofKind = effects.filter(({ effect }) => effect.kind === kind);
    const baselineValues = ofKind.flatMap((one) => one.baseline ?? []);
    const baseline = baselineValues.length > 0 ? meanOf(baselineValues) : null;
    const toValue = (ratio: number | null | undefined) =>
      round(ratio == null || baseline === null ? null : ratio * baseline);
    const baselineBar = { low: null, high: null, published: null, text2022: '', value: toValue(1) };
    return [
      ...(baseline === null
        ? []
        : [{ ...baselineBar, kind, label: BASELINE_LABEL, baseline, text: number(baseline) }]),
      ...ofKind.map(({ row, ratio }) => {
        const of2022 = ratio ? ratio2022(row, kind) : null;
        return {
          kind,
          label: labelOf(row),
          baseline,
          value: toValue(ratio?.value),
          low: toValue(ratio?.low),
          high: toValue(ratio?.high),
          published: toValue(of2022),
          text: ratio ? ratioText(ratio) : ratio === null ? FAILED_TEXT : NOT_MEASURED,
          text2022: of2022 === null ? '' : ratioText({ value: of2022, method: null }),
        };
      }),
    ];
  });
  const hasValues = bars.some(({ value }) => value !== null);
  const has2022 = bars.some(({ published }) => published !== null);
  const labels = [...new Set([...(hasValues ? [BASELINE_LABEL] : []), ...rows.map(labelOf)])];
  const kinds = KINDS.filter((kind) => bars.some((one) => one.kind === kind));
  const throughputName = first.arrivals === 'open' ? 'served within 1 s' : 'throughput';
  const legend = legendLayer([
    {
      name: estimate === 'served' ? throughputName : LATENCY_LABELS[estimate],
      shape: 'square',
      fill: '$measured',
    },
    ...(withInterval(bars).length > 0 ? [INTERVAL_MARK] : []),
    ...(has2022 ? [MARK_2022] : []),
  ]);
  const outages = rows.flatMap((row) => {
    const lines = row.loss
      ? [
          someLostWords(row.loss.runs, false),
          wrapLabel(meanDisruptionWords(row.loss) ?? '', MAX_OUTAGE_LENGTH),
        ]
      : [];
    return row.loss ? { label: labelOf(row), text: lines.filter(Boolean).join('\n') } : [];
  });
  const hasTwoLines = has2022 || outages.some(({ text }) => text.includes('\n'));
  const rowHeight = Math.max(hasTwoLines ? 21 : 15, minRowHeight(labels) + 2);
  const plot = (kind: Kind, i: number): Plot => {
    const ownBars = bars.filter((one) => one.kind === kind);
    const published = ownBars.filter((one) => one.published !== null);
    const y = rowAxis(labels, i === 0);
    const barsWithValue = ownBars.filter((one) => one.value !== null);
    const textsInFrame = (texts: readonly { label: string; text: string }[]) =>
      outlinedTexts(texts, { x: { value: 0 }, y }, TEXT_IN_FRAME);
    const height = { step: rowHeight };
    if (barsWithValue.length === 0) {
      const title = plotTitle(`${capitalize(kind)}s`);
      return { height, title, layer: textsInFrame([...ownBars, ...outages]) };
    }
    const values = ownBars.flatMap((one) => [one.value, one.published].filter((each) => each !== null));
    const [min, max] = [Math.min(...values), Math.max(...values)];
    const isLog = measure === 'latency' && max > MAX_LINEAR_RATIO * min;
    const intervals = withInterval(ownBars);
    const domain = [
      isLog ? Math.max(min / MAX_AXIS_STRETCH, Math.min(min, ...intervals.map(({ low }) => low!))) / 1.2 : 0,
      Math.min(max * MAX_AXIS_STRETCH, Math.max(max, ...intervals.map(({ high }) => high!))) * 1.05,
    ] as const;
    const ticks = isLog
      ? { format: ',~g', values: logTicks(domain) }
      : { format: ',~r', tickCount: !hasBothKinds ? 4 : max < 100 ? 3 : 2 };
    const x = {
      type: 'quantitative',
      title: `${capitalize(kind)}s${measure === 'latency' ? ' (ms)' : '/s'}`,
      scale: {
        type: isLog ? 'log' : 'linear',
        domainMin: round(domain[0]),
        domainMax: round(domain[1]),
        nice: false,
      },
      axis: { ...ticks, labelOverlap: true, labelSeparation: 4, titlePadding: 4 },
    } as const;
    const ratioStyle = { fontSize: 8, color: '$ink', dx: 6 };
    return {
      height,
      layer: layersWithRows([
        legend,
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
        ...intervalLayers(ownBars, 'x', x, y),
        pointLayer(published, { ...x, field: 'published' }, y, MARK_2022),
        ...textsInFrame(outages),
        // the ratio of 2022 stands below ours, in the colour of its mark
        textsAtRight(ownBars, y, { ...ratioStyle, dy: { expr: 'datum.text2022 ? -4.5 : 0' } }),
        textsAtRight(
          published.map(({ label, text2022 }) => ({ label, text: `${text2022} in 2022` })),
          y,
          { ...ratioStyle, fontSize: 7.5, color: MARK_2022.fill, dy: 4.5 },
        ),
      ]),
    };
  };
  const hasMark = (mark: string) => bars.some(({ text }) => text.endsWith(mark));
  const together = kinds.includes(ANY_REQUEST) ? 'all requests' : 'reads and writes together';
  const notes = [
    ...(outages.length > 0 ? [`Loss of the leader: ${together}, ${trialsWordsOf(lossesIn(rows))}`] : []),
    ...(hasMark(FAILED_TEXT) ? [`${FAILED_TEXT}: over 1 % of the requests failed`] : []),
    // a ratio normally compares runs of the same block. The marked ratios had too few such pairs of runs
    ...(hasMark(UNPAIRED_MARK) ? [`${UNPAIRED_MARK}: ratio of the means over all runs`] : []),
  ];
  const heading = `${commonFault ?? 'Faults'} ${onRole(role)}: ${measure}`;
  return {
    ...(notes.length > 0 && { title: noteBelow(notes) }),
    vconcat: [{ title: plotHeading(heading), spacing: 20, hconcat: kinds.map(plot) }],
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
  const first = ranked.find(({ loss }) => !loss) ?? ranked[0]!;
  const withSameLoad = ranked.filter((row) => loadOf(row) === loadOf(first));
  const kept = new Set(withSameLoad.slice(0, MAX_FAULTS));
  return rows.filter((row) => kept.has(row));
}

/** Returns a ratio as `× 0.45` or `× 3,130`. */
function ratioText({ value, method }: Pick<Ratio, 'value' | 'method'>): string {
  const digits = value >= 9.95 ? 0 : value >= 1.995 ? 1 : 2;
  return `×\u2009${digits === 0 ? number(value) : value.toFixed(digits)}${value === 0 ? '' : unpairedMark({ method })}`;
}
