import assert from 'node:assert/strict';
import { figuresOf } from '../../figures/index.js';
import { captionsOf, type FigureOptions, type Queryable } from '../../figures/parts/figure.js';
import { severityWords } from '../../vocabulary/faults.js';
import { panelsIn } from './drawn-marks.js';

export interface DrawnPanel {
  title: string | undefined;
  axisTitle: string | undefined;
  /** Its rows from top to bottom, each label on one line and without commas. A row with only a text has no value. */
  rows: { label: string; text: string; value?: number; low?: number; high?: number }[];
}

interface PanelSpec {
  title?: { text: string | string[] };
  layer: {
    data: { values: (DrawnPanel['rows'][number] & { per_s: number; ms: number; load: number })[] };
    encoding: { x?: { title?: string | string[] }; y: { scale?: { domain: string[] } } };
  }[];
}

const plain = (label: string) => label.replaceAll(',', '').replace(/\s/g, ' ');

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

/** Reads the bars from a spec, as a reader of the picture would. */
export function barsIn(spec: object): DrawnPanel[] {
  return panelsIn<PanelSpec>(spec).flatMap(({ title, layer }) => {
    const labels = layer[0]!.encoding.y.scale?.domain;
    if (!labels) return [];
    const values = layer.flatMap(({ data }) => data.values);
    const rows = labels.map((label) => {
      const row = values.find((one) => one.label === label)!;
      return { ...row, label: plain(label), text: row.text.replace(/\s/g, ' ') };
    });
    return {
      title: title && [title.text].flat().join(' '),
      axisTitle: [layer[0]!.encoding.x?.title].flat()[0],
      rows,
    };
  });
}

const MEANS_SQL = `
  SELECT fault, fault_label, target_role, severity, severity_unit, workers, kind,
    avg(throughput_per_s) AS per_s, avg(mean_ms) AS mean_ms, avg(p99_ms) AS p99_ms
  FROM performance GROUP BY ALL`;

type Means = Parameters<typeof severityWords>[0] &
  Record<'fault_label' | 'target_role' | 'kind', string> &
  Record<'workers' | 'per_s' | 'mean_ms' | 'p99_ms', number>;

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
  let marks = 0;
  for (const name of names) {
    const spec = await specOf(data, name);
    if (name === 'baseline') {
      for (const { load, per_s, ms } of panelsIn<PanelSpec>(spec).at(-1)!.layer.at(-2)!.data.values) {
        const truth = all.find((one) => one.fault === 'none' && one.kind === 'read' && one.workers === load)!;
        assertNear(per_s, truth.per_s, `${load} workers`);
        assertNear(ms, truth.mean_ms, `${load} workers`);
        marks++;
      }
      continue;
    }
    for (const { title, axisTitle = '', rows } of barsIn(spec).filter((one) => one.title !== '2022')) {
      const column = /\/s/.test(axisTitle) ? 'per_s' : /99/.test(axisTitle) ? 'p99_ms' : 'mean_ms';
      const roles = ['none', name.startsWith('follower') ? 'follower' : 'leader'];
      const kind = title?.endsWith('writes') ? 'write' : 'read';
      const candidates = all.filter(
        (one) => one.kind === kind && one.workers === workers && roles.includes(one.target_role),
      );
      const truthOf = (label: string) =>
        candidates.find((one) => {
          const isLevel = name.endsWith('-levels') && one.fault.startsWith(name.split('-')[0]!);
          return label === plain(`${isLevel ? '' : one.fault_label} ${severityWords(one)}`).trim();
        })![column];
      for (const { label, value, text } of rows.filter((row) => row.value !== undefined)) {
        assertNear(value!, truthOf(label), `${name}, ${label}`);
        const share = truthOf(label) / truthOf('No fault');
        const told = text.startsWith('×')
          ? Number.parseFloat(text.slice(2))
          : Number.parseInt(text, 10) / 100;
        assert.ok(
          Math.abs(told - share) <= (share < 10 ? 0.00501 : 0.05 * share),
          `${name}, ${label}: ${text}, not ${share}`,
        );
        marks++;
      }
    }
  }
  return marks;
}

export const FAULT_PLOTS = ['leader-throughput', 'leader-latency', 'follower-throughput', 'follower-latency'];
export const WHOLE_SET = ['baseline', ...FAULT_PLOTS, 'cpu-levels', 'memory-levels'];
