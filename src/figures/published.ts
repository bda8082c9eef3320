import { spreadsheetCsv } from '../common/csv.js';
import { groupBy } from '../common/group.js';
import { systemLabels } from '../format/labels.js';
import { faultOnRole, joinWithCommas } from '../format/phrases.js';
import { MissingData } from '../results/core/query.js';
import { levelKey } from '../results/derived/configurations.js';
import { published, publishedCurve, recomputedCurve } from '../results/derived/published.js';
import { systemKey } from '../results/derived/systems.js';
import type { Comparison } from '../results/performance/beside-2022.js';
import { comparePublished, repetitionOf2022 } from '../results/performance/beside-2022.js';
import { loadOf } from '../results/performance/load-curve.js';
import type { ConfigurationSummary } from '../results/performance/summaries.js';
import { faultDescription, severityWords } from '../vocabulary/faults.js';
import { type Choices, textChoicesIn } from './parts/choices.js';
import { type Curve, type CurvePanel, curvePanel, seriesStyle } from './parts/curve-panel.js';
import { COLUMN_PX, figure } from './parts/figure.js';
import {
  beside,
  contentWidth,
  GAP_PX,
  LINE_PX,
  linesOf,
  stackSpec,
  textLines,
  textPanel,
} from './parts/layout/layout.js';
import { legend } from './parts/layout/legend.js';
import { exactly, scaleEstimate } from './parts/layout/scale-estimate.js';
import { scaleFor, verticalTicks } from './parts/layout/ticks.js';
import { loadPanels, loadText } from './parts/load/panels.js';
import { publishedRows, publishedTex } from './parts/numbers/published-tables.js';
import { axisNames, THROUGHPUT } from './parts/statistic.js';
import { type CaptionParts, captionsFrom, caveats, methodSentences } from './parts/text/captions.js';
import type { Spec } from './render/spec.js';

interface Beside2022 {
  comparisons: Comparison[];
  curve: ConfigurationSummary[];
  /** One configuration for each level of a fault. */
  faults: ConfigurationSummary[];
  choices: Choices;
}

/** None has the colour of a role. */
const STYLES = { ours: 4, published: 1, recomputed: 2 };
const FOLLOWER_FAULTS = { 'cpu-limit': 'CPU', 'memory-limit': 'Mem.', crash: 'Crash' };

export default figure<Beside2022>({
  name: 'published',
  order: 6.5,
  title: 'Effects of faults, in 2022 and here',
  question: 'Which of the effects published in 2022 are reproduced?',
  namesDatabase: true,
  query: async (data, options) => {
    const { curve, faults: all } = await repetitionOf2022(data);
    const [first] = all;
    const isOfSystem = (mean: ConfigurationSummary) => first && systemKey(mean) === systemKey(first);
    const levels = groupBy(
      all.filter((mean) => isOfSystem(mean) && mean.ratios.throughput_per_s),
      (mean) => [mean.fault, mean.target_role, levelKey(mean)].join(),
    );
    if (levels.size === 0)
      throw new MissingData('no fault of 2022 that can be compared with a run without a fault');
    const faults = [...levels.values()].flatMap((same) => same.slice(0, 1));
    return {
      comparisons: await comparePublished(data),
      curve: curve.filter(isOfSystem),
      faults,
      choices: textChoicesIn(options),
    };
  },
  spec,
  tables: ({ comparisons }) => {
    const rows = publishedRows(comparisons);
    return { csv: spreadsheetCsv(Object.keys(rows[0] ?? {}), rows), tex: publishedTex(comparisons) };
  },
  ...captionsFrom(caption),
});

const isImported = ({ faults }: Beside2022) => faults.some(({ source }) => source === 'imported');
const publishedRates = () => published().filter(({ measure }) => measure === 'reads_per_s');

function caption(answer: Beside2022): CaptionParts {
  const { faults } = answer;
  const limitsOf = (all: readonly Pick<ConfigurationSummary, 'fault' | 'severity'>[]) =>
    joinWithCommas(
      ...all.map(({ fault, severity }) =>
        severityWords({ fault, severity, severity_unit: faultDescription(fault)?.unit ?? null }),
      ),
    );
  const onFollower = ({ target_role }: { target_role: string }) => target_role === 'follower';
  const [ours, theirs] = [limitsOf(faults.filter(onFollower)), limitsOf(publishedRates().filter(onFollower))];
  return {
    subject:
      'Read latency against throughput (top), and relative throughput under faults (bottom), here and in 2022. “Recomputed” excludes the time spent filling the store, which the published curve counts.',
    method: methodSentences([...faults, ...answer.curve], {}),
    findings: [
      `2022 had one trial${isImported(answer) ? '' : ', on another machine'}.`,
      ours && `Follower limits: ${ours}; in 2022: ${theirs}.`,
    ],
    notes: caveats(faults, faultOnRole, false, [THROUGHPUT]),
    details: ['The recomputed curve comes from the raw files of 2022.'],
    choices: answer.choices,
  };
}

function loadPanel(answer: Beside2022): CurvePanel {
  const [first] = answer.faults;
  const label = joinWithCommas(
    first && systemLabels([first])(first),
    first?.origin,
    isImported(answer) && 'imported',
  );
  const [panel] = loadPanels([{ label, points: answer.curve }], THROUGHPUT, 'mean_ms', {});
  const pointsOf = (curve: ReturnType<typeof publishedCurve>) =>
    curve.map(({ reads_per_s, read_mean_ms }) => ({ x: exactly(reads_per_s), y: exactly(read_mean_ms) }));
  // beside the higher curves of 2022, the middle loads lie too close together for a label each
  const ownPoints = (panel?.curves[0]?.points ?? []).map((point, i, { length }) =>
    i === 0 || i === length - 1 ? point : { ...point, text: '' },
  );
  const curves: Curve[] = [
    { label, style: STYLES.ours, points: ownPoints },
    { label: '2022, published', style: STYLES.published, points: pointsOf(publishedCurve()) },
    {
      label: '2022, recomputed',
      style: STYLES.recomputed,
      points: pointsOf(recomputedCurve()),
      isHollow: true,
    },
  ];
  const points = curves.flatMap((curve) => curve.points);
  return {
    curves,
    x: { ...scaleFor(points.map(({ x }) => x)), title: axisNames(THROUGHPUT, 'read')[0] },
    y: { ...scaleFor(points.map(({ y }) => y)), title: axisNames('mean_ms', 'read')[0] },
  };
}

function faultPanels({ faults }: Beside2022): CurvePanel[] {
  const sides = [
    publishedRates().map((value) => ({ ...value, y: exactly(100 * value.ratio) })),
    faults.map((mean) => ({ ...mean, y: scaleEstimate(mean.ratios.throughput_per_s ?? exactly(0), 100) })),
  ];
  const curvesBy = (
    placeOf: (value: (typeof sides)[number][number], side: number) => number | null,
  ): Curve[] =>
    sides.map((values, side) => {
      const points = values.flatMap((value) => {
        const place = placeOf(value, side);
        return place === null ? [] : { x: exactly(place), y: value.y };
      });
      return {
        label: side ? 'here' : '2022',
        style: side ? STYLES.ours : STYLES.published,
        points: points.sort((a, b) => a.x.value - b.x.value),
      };
    });
  const onLeader = (name: string, title: string, values: readonly number[]) => {
    const curves = curvesBy(({ fault, target_role, severity }) =>
      fault === name && target_role === 'leader' ? severity : null,
    );
    return {
      curves,
      x: {
        ...scaleFor(curves.flatMap(({ points }) => points.map(({ x }) => x))),
        title,
        ticks: values.map((value) => [value, String(value)] as const),
      },
    };
  };
  const names = Object.keys(FOLLOWER_FAULTS);
  const ticks = Object.values(FOLLOWER_FAULTS).map((label, i) => [i, label] as const);
  const onFollower = {
    curves: curvesBy(({ fault, target_role }, side) =>
      target_role === 'follower' ? names.indexOf(fault) + (side - 0.5) / 4 : null,
    ),
    x: { domain: [-0.4, 2.4] as const, isLog: false, ticks, title: 'Follower' },
    isScatter: true,
  };
  const panels = [
    onLeader('cpu-contention', 'Leader: CPU hogs', [1, 2, 3]),
    onLeader('memory-limit', 'Leader: memory, MB', [0, 50, 100]),
    onFollower,
  ];
  const y = {
    ...scaleFor(
      panels.flatMap(({ curves }) => curves.flatMap(({ points }) => points.map((point) => point.y))),
    ),
    suffix: '%',
  };
  const unlabelled = verticalTicks(y).map(([value]) => [value, ''] as const);
  return panels.map((panel, i) => ({
    ...panel,
    y: i === 0 ? y : { ...y, ticks: unlabelled },
    height: 75,
    isUnlabelled: true,
  }));
}

const MARGIN_PX = 34;
/** The labels of the follower's faults need more room than numbers. */
const WIDTH_FRACTIONS = [0.31, 0.3, 0.39];
const MIN_ROW_PX = 290;

function spec(answer: Beside2022, widthPx = COLUMN_PX): Spec {
  const width = contentWidth(widthPx);
  const panels = faultPanels(answer);
  const alone = (panel: CurvePanel) => curvePanel({ ...panel, marginPx: MARGIN_PX }, width);
  const inRow = () =>
    panels.map((panel, i) => curvePanel(panel, (width - 2 * GAP_PX) * (WIDTH_FRACTIONS[i] ?? 0)));
  const lower =
    width >= MIN_ROW_PX
      ? [beside(...inRow())]
      : panels.map((panel) => alone({ ...panel, y: panels[0]?.y ?? panel.y }));
  const loads = joinWithCommas(...new Set(answer.faults.filter(loadOf).map(loadText)));
  const headingLines = linesOf(`Relative read throughput${loads && ` (here: ${loads})`}`, width - MARGIN_PX);
  const heading = {
    panels: [textPanel(textLines(headingLines, 0, { dx: MARGIN_PX }), width)],
    height: headingLines.length * LINE_PX,
  };
  const upper = loadPanel(answer);
  const entries = upper.curves.map(({ label, style, isHollow }) => {
    const { colour, shape } = seriesStyle(style);
    return { label, style: { color: colour, shape, size: 40, filled: !isHollow, strokeWidth: 0.8 } };
  });
  return stackSpec(
    [alone({ ...upper, isUnlabelled: true }), heading, ...lower, legend(entries, width)],
    '',
    caption(answer),
    widthPx,
  );
}
