import { spreadsheetCsv } from '../common/csv.js';
import { groupBy } from '../common/group.js';
import { formatRowWarnings } from '../format/failed-runs.js';
import { capitalize, faultLabel, faultOnRole, joinWithCommas, onRole, round } from '../format/phrases.js';
import { MissingData, type Queryable } from '../results/core/query.js';
import { levelKey } from '../results/derived/configurations.js';
import { matchesPublished, published } from '../results/derived/published.js';
import { systemKey } from '../results/derived/systems.js';
import { type Comparison, comparePublished, repetitionOf2022 } from '../results/performance/beside-2022.js';
import type { ConfigurationSummary } from '../results/performance/summaries.js';
import { allRuns } from '../results/runs/run.js';
import { faultDescription, NO_FAULT, severityRank } from '../vocabulary/faults.js';
import { FILLING_WORKLOAD } from '../vocabulary/workloads.js';
import { type Choices, choicesIn, type Names, relabel } from './parts/choices.js';
import { COLUMN_PX, type FigureOptions, figure, type Spec } from './parts/figure.js';
import {
  beside,
  contentWidth,
  FONT_PX,
  GAP_PX,
  LINE_PX,
  stackSpec,
  textPanel,
} from './parts/layout/layout.js';
import { legend } from './parts/layout/legend.js';
import { dots, marks, panel, pixelAxis } from './parts/layout/panel.js';
import { drawnEstimate, exactly, scaleEstimate } from './parts/layout/scale-estimate.js';
import { clamp, type Interval, scaleFor } from './parts/layout/ticks.js';
import { textPx } from './parts/layout/wrap.js';
import { runIdsOf } from './parts/numbers/mean-table.js';
import { publishedRows, publishedTex } from './parts/numbers/published-tables.js';
import { THROUGHPUT } from './parts/statistic.js';
import { type CaptionParts, captionsFrom, caveats, methodSentences } from './parts/text/captions.js';
import { faultNames, formatSharedSetup, setupSentence } from './parts/text/names.js';
import { describeRange } from './parts/text/range.js';
import { relabeller } from './parts/text/remaining-labels.js';
import { TooNarrow } from './render/render.js';

interface Beside2022 {
  comparisons: Comparison[];
  /** All that `comparisons` may quote. */
  measured: ReadonlySet<ConfigurationSummary>;
  /** One configuration for each level of a fault. */
  faults: ConfigurationSummary[];
  /** Such as `2 cores`. Empty if that was not recorded. */
  cores: string;
  choices: Choices;
}

/** A level of a fault that either side measured, in percent. A heading has neither value. */
interface Row {
  label: string;
  in2022?: number;
  now?: Interval;
  warning?: string;
}

const PUBLISHED = { shape: 'diamond', color: '$published', filled: false, strokeWidth: 1.2, size: 40 };
const OURS = { shape: 'circle', color: '$ink', size: 28 };
const SOURCE_2022 = 'https://github.com/kevin85421/dqlite-reliability-evaluation';
const CORES_2022 = '4 cores';
const MIN_PLOT_PX = 40;
const ROW_PX = LINE_PX + 2;
const AXIS_TITLE = 'Relative read throughput';

export default figure<Beside2022>({
  name: 'published',
  order: 6.5,
  title: 'Effects of faults, in 2022 and here',
  question: 'Which of the effects published in 2022 are reproduced?',
  namesDatabase: true,
  query,
  spec,
  isDiagnostic: (answer) => !rowsOf(answer).some(({ in2022, now }) => in2022 && now),
  offer: (answer) => ({
    options: ['labels'],
    faults: [],
    labels: [
      [AXIS_TITLE],
      ...answer.faults.map(faultNames),
      ...rowsOf({ ...answer, choices: {} }).map(({ label }): Names => [label]),
    ],
  }),
  tables: ({ comparisons, measured }) => {
    const rows = publishedRows(comparisons, [...measured]);
    return { csv: spreadsheetCsv(Object.keys(rows[0] ?? {}), rows), tex: publishedTex(comparisons) };
  },
  ...captionsFrom(caption),
});

async function query(data: Queryable, options: FigureOptions): Promise<Beside2022> {
  const { faults: all, all: measured } = await repetitionOf2022(data);
  const [first] = all;
  const levels = groupBy(
    all.filter((mean) => first && systemKey(mean) === systemKey(first) && mean.ratios.throughput_per_s),
    (mean) => [mean.fault, mean.target_role, levelKey(mean)].join(),
  );
  if (levels.size === 0)
    throw new MissingData('no fault of 2022 that can be compared with a run without a fault');
  const faults = [...levels.values()].flatMap((same) => same.slice(0, 1));
  const cores = await formatCores(data, faults);
  return {
    comparisons: await comparePublished(data),
    measured: new Set(measured),
    faults,
    cores,
    choices: choicesIn(options),
  };
}

async function formatCores(data: Queryable, faults: readonly ConfigurationSummary[]): Promise<string> {
  const runIds = new Set(runIdsOf(faults));
  const runs = (await allRuns(data)).filter(({ run_id }) => runIds.has(run_id));
  const counts = runs.flatMap((run) => (run.source === 'measured' && run.host_cpus) || []);
  if (counts.length === 0) return '';
  return `${describeRange(counts)} ${Math.max(...counts) > 1 ? 'cores' : 'core'}`;
}

function hasSameWorkload(faults: readonly ConfigurationSummary[]): boolean {
  return faults.every(({ workload }) => workload === FILLING_WORKLOAD);
}

function caption({ faults, cores, choices }: Beside2022): CaptionParts {
  const isImported = faults.some(({ source }) => source === 'imported');
  const workload = hasSameWorkload(faults) ? 'that year’s workload (fill, then read)' : 'another workload';
  const here = isImported ? 'in the imported runs' : `here${cores && ` (${cores})`} with ${workload}`;
  const method = methodSentences(faults, choices);
  const notes = caveats(faults, faultOnRole, true, [THROUGHPUT]);
  const ours = formatSharedSetup(faults, choices).systems;
  const brief = `Here: ${joinWithCommas(ours, method.shorter?.at(-1))}`;
  return {
    subject: `Read throughput relative to no fault: published in 2022 (one trial, ${CORES_2022}), and ${here}.`,
    method: { ...method, full: method.trials ?? '', brief },
    details: [
      setupSentence(faults, choices),
      cores && cores !== CORES_2022
        ? 'The effect of CPU hogs depends on the number of cores, so compare only its order.'
        : '',
    ],
    findings: [`The values of 2022 are from ${SOURCE_2022}.`],
    definitions: notes.filter((note) => note.includes('nothing to replicate')),
    notes,
    choices,
  };
}

function rowsOf({ faults, choices }: Beside2022): Row[] {
  const rates = published().filter(({ measure, fault }) => measure === 'reads_per_s' && fault !== NO_FAULT);
  const repeated = rates.map((rate) => ({
    ...rate,
    ours: faults.find((mean) => matchesPublished(mean, rate)),
  }));
  const others = faults.filter((mean) => !repeated.some(({ ours }) => ours === mean));
  const levels = [...repeated, ...others.map((mean) => ({ ...mean, ratio: undefined, ours: mean }))].sort(
    (a, b) =>
      a.fault.localeCompare(b.fault, 'en') ||
      severityRank(a.fault, a.severity) - severityRank(b.fault, b.severity),
  );
  return ['leader', 'follower'].flatMap((role) => {
    const rows = new Map<string, Row>();
    for (const { fault, severity, ratio, ours } of levels.filter((level) => level.target_role === role)) {
      const label = faultLabel(
        ours ?? { fault, severity, severity_unit: faultDescription(fault)?.unit ?? null },
      );
      const now = ours && drawnEstimate(ours, THROUGHPUT, true);
      // 2022 has some values in two figures
      rows.set(label, {
        // renamed here, so that the column has room for it
        label: relabeller(choices, [])(label),
        in2022: ratio && 100 * ratio,
        now: now ? scaleEstimate(now, 100) : undefined,
        warning: ours && formatRowWarnings(ours),
      });
    }
    // a warning has its own line
    const lines = [...rows.values()].flatMap(({ warning, ...row }) =>
      warning ? [row, { label: '', warning }] : row,
    );
    return [{ label: capitalize(onRole(role)) }, ...lines];
  });
}

function spec(answer: Beside2022, widthPx = COLUMN_PX): Spec {
  const { faults, cores, choices } = answer;
  const width = contentWidth(widthPx);
  const rows = rowsOf(answer).map((row, index) => ({ ...row, y: (index + 0.5) * ROW_PX }));
  const height = rows.length * ROW_PX;
  const measured = rows.filter(({ in2022, now }) => in2022 || now);
  const values = measured.flatMap(({ in2022, now }) => [exactly(in2022 ?? 100), now ?? exactly(100)]);
  const x = { ...scaleFor(values), suffix: '%', title: relabel(choices, AXIS_TITLE) };
  const ours = rows.flatMap(({ now, y }) => (now ? { ...now, y } : []));
  const layers = [
    marks(
      'rule',
      measured.map(({ y }) => ({ x: 0, x2: x.domain[1], y })),
      { color: '$grid' },
    ),
    marks('rule', [{ x: 100 }], { color: '$muted', strokeWidth: 0.7, strokeDash: [3, 2] }),
    marks(
      'rule',
      ours.flatMap(({ low, high, y }) =>
        low === null || high === null ? [] : { x: clamp(x, low), x2: clamp(x, high), y },
      ),
      { color: OURS.color, strokeWidth: 0.9 },
    ),
    dots(
      ours.flatMap(({ singles = [], y }) => singles.map((single) => ({ x: single, y }))),
      { color: '$muted', size: 7 },
    ),
    dots(
      ours.map(({ value, y }) => ({ x: value, y })),
      OURS,
    ),
    dots(
      rows.flatMap(({ in2022, y }) => (in2022 ? { x: round(in2022), y } : [])),
      PUBLISHED,
    ),
  ];
  const labels = rows.map((row) => ({ text: row.label, dy: row.y, bold: !measured.includes(row) }));
  const labelPx = Math.ceil(Math.max(...labels.map(({ text }) => textPx(text, FONT_PX))));
  const plotPx = width - labelPx - GAP_PX;
  if (plotPx < MIN_PLOT_PX)
    throw new TooNarrow('it needs more width: give a larger width, or a smaller font size');
  const texts = rows.flatMap(({ warning, y }) =>
    warning ? { text: `here: ${warning}`, dy: y - 3, colour: '$muted' } : [],
  );
  const table = beside(
    { panels: [textPanel(labels, labelPx, height)], height },
    panel({ x, y: pixelAxis(height, 0), width: plotPx, height, layers, texts }),
  );
  const entries = [
    { label: `Published in 2022 (${CORES_2022})`, style: PUBLISHED },
    {
      label: `Here${cores && ` (${cores})`}${hasSameWorkload(faults) ? '' : ', with another workload'}`,
      style: OURS,
    },
  ];
  return stackSpec([legend(entries, width), table], '', caption(answer), widthPx);
}
