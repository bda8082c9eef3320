import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { figuresOf } from '../../src/figures/index.js';
import { refuseUnused } from '../../src/figures/output/check-choices.js';
import { type DrawOptions, drawFigure } from '../../src/figures/output/draw.js';
import published from '../../src/figures/published.js';
import timeline from '../../src/figures/timeline.js';
import { withDataset } from '../../src/open/dataset.js';
import type { Queryable } from '../../src/results/core/query.js';
import { cellTextsIn, curvesIn } from '../helpers/figures/drawn-marks.js';
import { captionOf, FAULT_PLOTS, openTotals, specOf } from '../helpers/figures/five-plots.js';
import { textLayoutOf } from '../helpers/figures/text-boxes.js';

const WITH_SHORT_CAPTIONS = [
  'overview',
  'baseline',
  ...FAULT_PLOTS,
  'timeline',
  'latency-distribution',
  'leader-or-follower',
];

/** Everything that can reach a paper, by the name of the figure. */
async function printedTexts(data: Queryable, options: DrawOptions): Promise<Map<string, string>> {
  const texts = new Map<string, string>();
  for (const figure of await figuresOf(data)) {
    const drawing = await drawFigure(
      figure,
      figure.query(data, options),
      { ...options, skipPictures: true },
      undefined,
      data,
    );
    assert.ok(!drawing.threw, `${figure.name}: ${drawing.missing}`);
    const parts: unknown[] = [drawing.captions, drawing.paperTexts?.tabular, drawing.paperTexts?.setup];
    for (const [name, content] of Object.entries(drawing.files)) {
      if (name.endsWith('.tex')) parts.push(content);
      if (name.endsWith('.vl.json'))
        parts.push((await textLayoutOf(JSON.parse(String(content)))).texts.map(({ text }) => text));
    }
    if (!drawing.missing) texts.set(figure.name, JSON.stringify(parts));
  }
  return texts;
}

test.for([
  ['data/shipped/three-systems', 'etcd', /etcd/i],
  ['data/shipped/three-systems', 'PostgreSQL 17.12 (synchronous)', /postgres/i],
  ['data/shipped/2022', 'dqlite', /dqlite/i],
] as const)('in %s, a renamed %s keeps its name in no figure, caption or macro', ([folder, name, oldName]) =>
  withDataset(packagePath(folder), async (data) => {
    const texts = await printedTexts(data, { labels: { [name]: 'SysX' } });
    assert.ok(texts.size >= 14, [...texts.keys()].join());
    const leaks = [...texts].flatMap(([figure, text]) => {
      const at = text.search(oldName);
      return at < 0 ? [] : `${figure}: ${text.slice(Math.max(0, at - 40), at + 40)}`;
    });
    assert.deepEqual(leaks, []);
    for (const figure of WITH_SHORT_CAPTIONS.filter((short) => texts.has(short)))
      assert.match(texts.get(figure) ?? '', /SysX/, figure);
  }),
);

test.for(['study', 'three-systems', 'severity'])(
  'the short captions of %s have their trials in at most 40 words',
  (name) =>
    withDataset(packagePath(`data/shipped/${name}`), async (data) => {
      for (const figure of WITH_SHORT_CAPTIONS) {
        const caption = await captionOf(data, figure);
        assert.ok(caption.split(' ').length <= 40, caption);
        assert.match(caption, /\d trials|of \d|One run/);
      }
    }),
);

test('a system has the same colour and marker in every figure', () =>
  withDataset(packagePath('data/shipped/three-systems'), async (data) => {
    const specs = [
      await specOf(data, 'baseline'),
      await specOf(data, 'load-curve'),
      await specOf(data, 'baseline', { kind: 'write' }),
    ];
    const points = specs.flatMap(curvesIn).flatMap((panel) => panel.points) as unknown as Record<
      string,
      string
    >[];
    const styles = new Set(
      points.map(({ label, colour, shape }) => `${label?.split(/[ ,]/)[0]}: ${colour} ${shape}`),
    );
    assert.deepEqual([...styles].sort(), [
      'PostgreSQL: $third triangle-up',
      'dqlite: $strong circle',
      'etcd: $published square',
    ]);
  }));

test('a system keeps its style in a figure that lacks an earlier system', async (t) => {
  const data = await openTotals(
    t,
    `system,kind,workers,throughput,mean_ms
     Alpha,read,1,10,1
     Alpha,read,2,20,2
     Beta,read,1,30,1
     Beta,read,2,40,2
     Beta,write,1,5,3
     Beta,write,2,6,4`,
  );
  const [panel] = curvesIn(await specOf(data, 'baseline', { kind: 'write' }));
  assert.match(JSON.stringify(panel?.points), /^[^}]*"shape":"square"/);
});

test('published accepts labels for its faults, also in its table', () =>
  withDataset(packagePath('data/shipped/2022'), async (data) => {
    const options = { labels: { 'Memory limit': 'RAM', Crash: 'Kill & wait' }, skipPictures: true };
    const answer = published.query(data, options);
    refuseUnused({ labels: options.labels }, [published.offer?.(await answer) ?? assert.fail()]);
    const { files, captions } = await drawFigure(published, answer, options);
    assert.doesNotMatch(
      JSON.stringify([files['published.vl.json'], files['published.tex'], captions]),
      /Memory limit/,
    );
    assert.match(String(files['published.tex']), /Kill \\& wait/);
  }));

test('by default, published shows that the memory result of 2022 is reproduced', () =>
  withDataset(packagePath('data/shipped/2022'), async (data) => {
    const { vconcat } = (await specOf(data, 'published')) as unknown as {
      vconcat: {
        hconcat: {
          data?: { values: { text: string; dy: number }[] };
          layer?: { mark: { shape?: string }; data: { values: Record<'x' | 'y', number>[] } }[];
        }[];
      }[];
    };
    const [labels, plot] = vconcat[1]?.hconcat ?? [];
    const percentsOf = (shape: string) => {
      const marks = plot?.layer?.find(({ mark }) => mark.shape === shape)?.data.values ?? [];
      const rows = labels?.data?.values.filter(({ text }) => /^Memory/.test(text)).slice(0, 3) ?? [];
      return rows.map(({ dy }) => Math.round(marks.find(({ y }) => y === dy)?.x ?? 0));
    };
    assert.deepEqual(percentsOf('diamond'), [100, 88, 68]);
    assert.deepEqual(percentsOf('circle'), [101, 93, 66]);
    assert.match(await captionOf(data, 'published'), /with that year’s workload/);
  }));

test('published says so if the workload is not that of 2022', () =>
  withDataset(packagePath('data/shipped/study'), async (data) => {
    assert.match(JSON.stringify(await specOf(data, 'published')), /another workload.*limit not reached/);
    assert.match(await captionOf(data, 'published'), /another workload/);
  }));

test.for([
  ['2022', undefined],
  ['three-systems', true],
] as const)('published names both core counts, and in %s is a diagnostic: %s', ([name, isDiagnostic]) =>
  withDataset(packagePath('data/shipped', name), async (data) => {
    const drawing = await drawFigure(published, published.query(data, {}), { skipPictures: true });
    assert.match(String(drawing.files['published.vl.json']), /2022 \(4 cores\).*Here \(2 cores\)/s);
    assert.equal(drawing.isDiagnostic, isDiagnostic);
  }),
);

test('short captions say where reads never reach a follower, and that a token delay measures its injector', async () => {
  const captionIn = (name: string, figure: string, options = {}) =>
    withDataset(packagePath('data/shipped', name), (data) => captionOf(data, figure, 'short', options));
  assert.match(await captionIn('study', 'follower-latency'), /\. Reads never reach a follower\./);
  assert.doesNotMatch(await captionIn('study', 'follower-latency', { kind: 'write' }), /never reach/);
  assert.match(
    await captionIn('three-systems', 'follower-throughput', { kind: 'read' }),
    /With dqlite \S+ and PostgreSQL .*, reads never reach a follower\. .*0\.001 ms measures the injector/,
  );
});

test('a timeline of steady faults is a diagnostic, and its control has no target', () =>
  withDataset(packagePath('data/shipped/disks'), async (data) => {
    const run = 'two-slow-disks-10ms-10ms-registers-w09-t1,healthy-control-registers-w09-t1';
    const drawing = await drawFigure(timeline, timeline.query(data, { run }), { skipPictures: true });
    assert.equal(drawing.isDiagnostic, true);
    assert.match(String(drawing.files['timeline.vl.json']), /Control \(no fault\):/);
    assert.doesNotMatch(String(drawing.files['timeline.vl.json']), /on a node/);
  }));

test('the timeline of a leader crash is a main figure', () =>
  withDataset(packagePath('data/shipped/study'), async (data) => {
    assert.equal(timeline.isDiagnostic?.(await timeline.query(data, {})), false);
  }));

test('overview takes no gain for the most harmful level, and keeps a fault of only one system', () =>
  withDataset(packagePath('data/shipped/disks'), async (data) => {
    const [dqlite = [], etcd = []] = cellTextsIn(await specOf(data, 'overview'));
    const faults = dqlite.filter((cell) => cell.startsWith('Disk delay'));
    assert.deepEqual(
      faults.map((cell) => cell.split('%')[0]),
      [
        'Disk delay, 100 ms: 101',
        'Disk delay, 1 ms: 98',
        'Disk delay, 100 ms: 104',
        'Disk delay and crash: 87',
        'Disk delay, 10 ms: 15.5',
      ],
    );
    assert.deepEqual(
      etcd.filter((cell) => cell.includes('not measured')),
      ['Disk delay and crash: not measured', 'Disk delay, 10 ms: not measured'],
    );
  }));
