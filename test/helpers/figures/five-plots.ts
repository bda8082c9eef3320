import assert from 'node:assert/strict';
import type { Dataset } from '../../../src/dataset/open.js';
import { figuresOf } from '../../../src/figures/index.js';
import { captionsOf, type FigureOptions, type Queryable } from '../../../src/figures/parts/figure.js';
import { joinWithCommas } from '../../../src/format/phrases.js';
import { openDataset } from '../../../src/open/dataset.js';
import { KINDS } from '../../../src/results/derived/find-service-levels.js';
import type { PerformanceSummaryRow } from '../../../src/results/performance/summary-table.js';
import { severityWords } from '../../../src/vocabulary/faults.js';
import { NOTES } from '../../../src/vocabulary/notes.js';
import { ingestLogs } from '../data/logs.js';
import { barsIn, curvesIn } from './drawn-marks.js';
import { levelPanelsIn } from './level-marks.js';

export async function specOf(data: Queryable, name: string, options: FigureOptions = {}) {
  const figure = (await figuresOf(data)).find((one) => one.name === name)!;
  return figure.spec(await figure.query(data, options), name === 'overview' ? 672 : 320);
}

export async function captionOf(
  data: Queryable,
  name: string,
  length: 'short' | 'long' = 'short',
  options: FigureOptions = {},
): Promise<string> {
  const figure = (await figuresOf(data)).find((one) => one.name === name)!;
  return captionsOf(figure, await figure.query(data, options))[length].replace(/\s/g, ' ');
}

const MEANS_SQL = `
  SELECT fault, fault_label, target_role, severity, severity_unit, workers, kind,
    avg(throughput_per_s) AS per_s, avg(mean_ms) AS mean_ms, avg(p99_ms) AS p99_ms, any_value(setting) AS setting
  FROM performance GROUP BY ALL`;

/** Where a note says that the baseline's rows have another window, only the summary has the divisor. */
export const OTHER_DIVISORS = `
  SELECT setting, kind, metric, baseline_mean FROM performance_summary WHERE contains(note, '${NOTES.otherWindow}')`;

type Means = Parameters<typeof severityWords>[0] &
  Record<'fault_label' | 'target_role' | 'kind' | 'setting', string> & {
    divisors?: Record<string, number>;
  } & Record<'workers' | 'per_s' | 'mean_ms' | 'p99_ms', number>;

const assertNear = (drawn: number, expected: number, what: string) =>
  assert.ok(Math.abs(drawn / expected - 1) < 1e-5, `${what}: drawn at ${drawn}, measured ${expected}`);

/**
 * Asserts that each measured mark in the set is the plain mean of its runs, and has its share of “No fault” on it. The campaign must
 * have one load, whose faults have `workers` workers. Returns the number of marks.
 */
export async function assertMarksAreMeans(
  data: Queryable,
  names: readonly string[],
  workers = 9,
): Promise<number> {
  const all = await data.query<Means>(MEANS_SQL);
  for (const { setting, kind, metric, baseline_mean } of await data.query<PerformanceSummaryRow>(
    OTHER_DIVISORS,
  )) {
    const mean = all.find((candidate) => candidate.setting === setting && candidate.kind === kind);
    if (mean)
      mean.divisors = { ...mean.divisors, [metric.replace('throughput_', '')]: baseline_mean ?? Number.NaN };
  }
  let marks = 0;
  for (const name of names) {
    const spec = await specOf(data, name);
    if (name === 'baseline') {
      for (const { load, x: per_s, y: ms } of curvesIn(spec)[0]!.points) {
        const truth = all.find((one) => one.fault === 'none' && one.kind === 'read' && one.workers === load)!;
        assertNear(per_s, truth.per_s, `${load} workers`);
        assertNear(ms, truth.mean_ms, `${load} workers`);
        marks++;
      }
      continue;
    }
    marks += assertLevelsAreRatios(
      spec,
      name,
      all.filter((mean) => mean.workers === workers),
    );
    for (const [i, { axis, rows }] of barsIn(spec).entries()) {
      const { title = '' } = axis;
      const column = columnOf(title);
      const kind = KINDS[levelPanelsIn(spec).length + i];
      const roles = ['none', name.startsWith('follower') ? 'follower' : 'leader'];
      const candidates = all.filter(
        (mean) => mean.kind === kind && mean.workers === workers && roles.includes(mean.target_role),
      );
      const meanOf = (label: string) =>
        candidates.find((mean) =>
          joinWithCommas(mean.fault_label, severityWords(mean)).endsWith(label.replace(' (whole host)', '')),
        );
      for (const { label, value, text } of rows) {
        if (value === undefined) continue;
        const truth = meanOf(label)?.[column] ?? Number.NaN;
        const divisor = meanOf(label)?.divisors?.[column] ?? meanOf('No fault')?.[column] ?? Number.NaN;
        assertNear(
          title.startsWith('Relative') ? (value * divisor) / 100 : value,
          truth,
          `${name}, ${label}`,
        );
        assert.ok(
          isRounded(text, label === 'No fault' ? truth : truth / divisor),
          `${name}, ${label}: ${text}`,
        );
        marks++;
      }
    }
  }
  return marks;
}

function columnOf(axisTitle: string): 'per_s' | 'p99_ms' | 'mean_ms' {
  if (/throughput/i.test(axisTitle)) return 'per_s';
  return axisTitle.includes('99') ? 'p99_ms' : 'mean_ms';
}

/** For the curves of `cpu-levels` and `memory-levels`. Returns the number of marks, with the line of the baseline. */
function assertLevelsAreRatios(spec: object, name: string, all: readonly Means[]): number {
  const fault = name === 'cpu-levels' ? 'cpu-contention' : 'memory-limit';
  let marks = 0;
  for (const [i, { points, text }] of levelPanelsIn(spec).entries()) {
    const ofKind = all.filter(({ kind, target_role }) => kind === KINDS[i] && target_role !== 'follower');
    const inWindow = ofKind.find((mean) => mean.fault === fault)?.divisors?.['per_s'];
    const baseline = inWindow ?? ofKind.find((mean) => mean.fault === 'none')?.per_s ?? Number.NaN;
    assert.ok(isRounded(text.replace(/.*No fault: /, ''), baseline), text);
    for (const { level, y } of points) {
      const truth = ofKind.find((mean) => mean.fault === fault && mean.severity === level);
      assertNear((y / 100) * baseline, truth?.per_s ?? Number.NaN, `${name}, ${level}`);
    }
    marks += points.length + 1;
  }
  return marks;
}

export const FAULT_PLOTS = ['leader-throughput', 'leader-latency', 'follower-throughput', 'follower-latency'];
export const WHOLE_SET = ['baseline', ...FAULT_PLOTS, 'cpu-levels', 'memory-levels'];

/** Whether a text such as `29%`, `3.53×` or `15,500/s` is the value, as far as its digits go. */
export function isRounded(text: string, value: number): boolean {
  const [, whole = '', decimals = '', percent] = /^(\d+)\.?(\d*)(%)?/.exec(text.replaceAll(',', '')) ?? [];
  const step = 10 ** (decimals ? -decimals.length : Math.max(0, whole.length - 3));
  return Math.abs(Number(`${whole}.${decimals}`) - value * (percent ? 100 : 1)) <= 0.5001 * step;
}

/** Opens a table of totals, whose lines may be indented. */
export async function openTotals(context: Parameters<typeof ingestLogs>[0], table: string): Promise<Dataset> {
  const data = await openDataset(
    await ingestLogs(context, { 'totals.csv': `${table.trim().replace(/\n +/g, '\n')}\n` }),
  );
  context.onTestFinished(() => data.close());
  return data;
}
