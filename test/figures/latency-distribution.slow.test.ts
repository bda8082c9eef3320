import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom, shuffled } from '../../src/common/random.js';
import latencyDistribution from '../../src/figures/latency-distribution.js';
import { chooseDistributions } from '../../src/figures/parts/distribution/choice.js';
import type { FigureOptions } from '../../src/figures/parts/figure.js';
import { PAGE_HEIGHT_PX, pagesOfSpec } from '../../src/figures/render/fixed-layout.js';
import {
  type Distribution,
  latencyDistributions,
} from '../../src/results/performance/latency-distributions.js';
import { afterFile } from '../helpers/after-file.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

/** 200 writes that take `writeMs`, and 200 reads that take a fifth of that. */
const load = (writeMs: number, run: MadeUpLoad['run']): MadeUpLoad => ({ durationS: 4, writeMs, run });
const on = (target_role: 'leader' | 'follower', fault: string) => ({
  scenario: `${fault}-${target_role}`,
  fault,
  target_role,
  fault_confirmed: true,
});
const delay = (severity: number) => ({ ...on('leader', 'network-delay'), severity, severity_unit: 'ms' });

const data = await openDatasetOfLoads(afterFile, {
  healthy: load(10, { scenario: 'healthy' }),
  harmfulDelay: load(90, delay(10)),
  longerDelay: load(30, delay(100)),
  follower: load(11, on('follower', 'cpu-limit')),
  etcd: load(5, { scenario: 'healthy', database: 'etcd' }),
  etcdFollower: load(40, { ...on('follower', 'cpu-limit'), database: 'etcd' }),
  twoWorkers: load(4, { scenario: 'few', workers: 2 }),
  fewRequests: {
    ...load(20, { ...on('leader', 'memory-limit'), workers: 2 }),
    failing: { fromS: 0, toS: 3 },
  },
  withoutBaseline: load(50, { ...on('leader', 'disk-slow'), workers: 3 }),
});

interface DrawnLine {
  label: string;
  /** Latency in ms. */
  x: number[];
  y: number[];
}

async function draw(options: FigureOptions) {
  const answer = await latencyDistribution.query(data, { kind: 'write', ...options });
  const panels: Record<string, DrawnLine[][]> = { linear: [], log: [] };
  const text = JSON.stringify(latencyDistribution.spec(answer), (_, node) => {
    if (node?.mark?.type === 'line') panels[node.encoding.y.scale.type]?.push(node.data.values);
    return node;
  });
  const { linear: cdfs = [], log: tails = [] } = panels;
  const plain = (words: string) => words.replace(/\s/g, ' ');
  const medians = cdfs.map((lines) =>
    lines.map(({ label, x: ms, y: fraction }) =>
      plain(`${label}: ${Math.round(ms[fraction.indexOf(0.5)] ?? 0)}`),
    ),
  );
  return { medians, tails, text: plain(text), caption: plain(latencyDistribution.caption(answer)) };
}

test('each system, role and load has a panel with its own baseline, and each fault its most harmful level', async () => {
  assert.deepEqual((await draw({})).medians, [
    ['No fault: 4', 'Memory limit: 20'],
    ['No fault: 10', 'Network delay, 10 ms: 90'],
    ['No fault: 10', 'CPU limit: 11'],
    ['No fault: 5', 'CPU limit: 40'],
  ]);
});

test('the caption has the worst fault on each role, of any system, and names what is not drawn', async () => {
  const { caption } = await draw({});
  assert.match(
    caption,
    /^Latency CDF.*leader, dqlite.*10 ms to 90 ms.*follower, etcd.*p99 write latency rises from 5 ms to 40 ms/,
  );
  assert.match(caption, /Not drawn, for lack of a baseline.*: Process stall at disk writes on the leader/);
});

test('faults, kind and labels choose and name the lines', async () => {
  const { medians } = await draw({
    faults: ['network-delay'],
    kind: 'read',
    labels: { 'No fault': 'Healthy', 'network-delay': 'Lag' },
  });
  assert.deepEqual(medians, [['Healthy: 2', 'Lag, 10 ms: 18', 'Lag, 100 ms: 6']]);
});

test('a fault without a curve is refused, with those that have one', async () => {
  await assert.rejects(
    draw({ faults: ['disk-slow'] }),
    /no latency distribution for disk-slow.*There are:.*CPU limit/,
  );
});

test('with 50 successes, the tail ends above 1 in 50, the caption has no p99, and the legend has the errors', async () => {
  const { tails, caption, text } = await draw({ faults: ['memory-limit'] });
  assert.equal(tails[0]?.[1]?.y.at(-1)?.toFixed(3), '0.025');
  assert.match(caption, /p95 write latency rises from 4 ms to 20 ms/);
  assert.match(text, /Memory limit \(7[56]% failed\)/);
});

test('the caption calls faults on a follower harmless only if they were compared with a baseline', async () => {
  const harmless = (await latencyDistributions(data)).filter(
    ({ database, fault }) => database !== 'etcd' && fault === 'cpu-limit',
  );
  const captionOf = (faults: Distribution[]) => latencyDistribution.caption(chooseDistributions(faults, {}));
  assert.match(captionOf(harmless), /No fault shown on a follower doubles p99/);
  const uncompared = harmless.map((fault) => ({
    ...fault,
    baseline: fault.baseline && { ...fault.baseline, cdf: [], tail: [] },
  }));
  assert.doesNotMatch(captionOf(uncompared), /doubles/);
});

const WORDS = 'nightly backup with gzip WAL Mirroring checkpointing_of_every_tablespace'.split(' ');

/** Up to four systems and seven faults with long names, which are up to 10,000 times as slow. */
function randomFaults(seed: number, models: readonly Distribution[]): Distribution[] {
  const random = createRandom(seed);
  const names = (length: number) =>
    Array.from(
      { length },
      (_, i) =>
        `N${i} ${shuffled(WORDS, random)
          .slice(0, 1 + 3 * random())
          .join(' ')}`,
    );
  const faults = names(1 + 7 * random());
  return names(1 + (seed % 4)).flatMap((database) =>
    faults.flatMap((fault) =>
      models.map((model) => {
        const factor = 10 ** (4 * random());
        const slower = (points: Distribution['cdf']) =>
          points.map(({ share, ms }) => ({ share, ms: { ...ms, value: ms.value * factor ** share } }));
        const target_role = random() < 0.5 ? 'leader' : 'follower';
        const baseline = model.baseline && { ...model.baseline, database };
        return {
          ...model,
          database,
          fault,
          target_role,
          baseline,
          setting: fault,
          cdf: slower(model.cdf),
          tail: slower(model.tail),
        };
      }),
    ),
  );
}

test.for([
  [0, 260],
  [2, 320],
  [3, 672],
] as const)('random faults %i fit pages of %i px, and no text is cut or covered', async ([seed, width]) => {
  const models = (await latencyDistributions(data)).filter(({ database }) => database === 'etcd');
  const spec = latencyDistribution.spec(chooseDistributions(randomFaults(seed, models), {}), width);
  for (const page of pagesOfSpec(spec)) {
    const layout = await layoutAt(page, width);
    assert.deepEqual(textProblems(layout), []);
    assert.ok(layout.width <= width && layout.height <= PAGE_HEIGHT_PX, `${layout.width} × ${layout.height}`);
  }
});
