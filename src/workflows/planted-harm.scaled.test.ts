// Plants one harm in a seeded experiment of any shape. The opening must name it, and the main figure must show it.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { ingestLogs } from '../../test/helpers/data/logs.js';
import { randomExperiment, type TrueConfiguration } from '../../test/helpers/data/made-up-experiment.js';
import { pick } from '../../test/helpers/data/made-up-trials.js';
import { mainFigure } from '../../test/helpers/figures/main-figure.js';
import { type DrawnFigure, isNear } from '../../test/helpers/figures/scene.js';
import { seeds } from '../../test/helpers/scaled.js';
import { createRandom } from '../common/random.js';
import { openingOf } from '../format/findings/opening.js';
import { openDataset } from '../open/dataset.js';

const HEADER =
  'database,kind,fault,target_role,severity,workers,trial,throughput_per_s,failed_per_s,outage_s';
const RATE = 7000;

interface Harm {
  /** The last three columns of a run. */
  cells(rate: number, trial: number): unknown[];
  inOpening: RegExp;
  isShown(figure: DrawnFigure): boolean;
}

const HARMS: Record<string, Harm> = {
  'failed requests': {
    cells: (rate) => [0.15 * rate, 0.85 * rate, ''],
    inOpening: /85% of the \w+ failed/,
    isShown: ({ text }) => text.includes('85% failed'),
  },
  'crashed runs': {
    cells: () => ['crashed', '', ''],
    inOpening: /runs? failed/,
    isShown: ({ text }) => /runs? failed/i.test(text),
  },
  'no recovery': {
    cells: (rate) => [rate, 0, 'inf'],
    inOpening: /before recovery/,
    isShown: ({ text }) => /not recover/.test(text),
  },
  'an outage': {
    cells: (rate, trial) => [rate, 0, 41.001 + trial / 1000],
    inOpening: /outage(:| of) 41(\.0)? s/,
    isShown: (figure) => figure.name === 'stated-outages' && /\b41(\.0)?\b/.test(figure.text),
  },
  'a tenfold slowdown': {
    cells: (rate) => [rate / 10, 0, ''],
    inOpening: /leaves (9\.\d+|10(\.\d+)?)%/,
    // any-experiment tests that every row of a figure's CSV file has its mark
    isShown: ({ csv }) =>
      csv.some((row) => Object.values(row).some((cell) => isNear(Number(cell), RATE / 10, 0.01))),
  },
};

/** Keeps the experiment's shape. Only the victim differs from the baseline by more than 1%. */
async function open(
  t: TestContext,
  experiment: TrueConfiguration[],
  victim?: TrueConfiguration,
  harm?: Harm,
) {
  const random = createRandom(1);
  const rows = experiment.flatMap((configuration) => {
    const { system, kind, fault, role, severity, workers, trials, failedRuns } = configuration;
    return Array.from({ length: trials.length + failedRuns }, (_, trial) => {
      const rate = RATE * (0.995 + 0.01 * random());
      const cells = configuration === victim && harm ? harm.cells(rate, trial) : [rate, 0, ''];
      return [system, kind, fault, role, severity, workers, trial + 1, ...cells].join();
    });
  });
  const data = await openDataset(await ingestLogs(t, { 'runs.csv': `${[HEADER, ...rows].join('\n')}\n` }));
  t.onTestFinished(() => data.close());
  return data;
}

function shapeOf(seed: number): TrueConfiguration[] {
  return randomExperiment(seed).filter(({ source }) => source !== 'zurich');
}

const SEEDS = seeds({ small: 15, full: 300 });

test.for(SEEDS)('the harm planted in experiment %i comes first', async (seed, t) => {
  const experiment = shapeOf(seed);
  const hasBaseline = ({ system, kind, workers }: TrueConfiguration) =>
    experiment.some(
      (other) => !other.role && other.system === system && other.kind === kind && other.workers === workers,
    );
  const candidates = experiment.filter((configuration) => configuration.role && hasBaseline(configuration));
  t.skip(candidates.length === 0);
  const victim = pick(createRandom(seed), candidates);
  const [name, harm] = Object.entries(HARMS)[seed % 5] ?? assert.fail();
  const data = await open(t, experiment, victim, harm);

  const [first = ''] = (await openingOf(data)).text.split(/(?<=\.) (?=[A-Z\d])/);
  assert.match(first, harm.inOpening);
  const hasSystems = new Set(experiment.map(({ system }) => system)).size > 1;
  for (const word of [victim.fault, victim.role, hasSystems ? victim.system.slice(0, 3) : ''])
    assert.ok(first.includes(word), `"${word}" is not in: ${first}`);
  if (victim.severity) assert.match(first, new RegExp(`, ${victim.severity}\\b`));

  const figure = await mainFigure(data);
  assert.ok(harm.isShown(figure), `${figure.name} does not show ${name}: ${figure.text.slice(0, 500)}`);
});

test.for(SEEDS.slice(0, SEEDS.length / 3))(
  'with nothing planted, experiment %i has no finding',
  async (seed, t) => {
    const experiment = shapeOf(seed);
    t.skip(experiment.length === 0);
    const { text, tiles } = await openingOf(await open(t, experiment));
    assert.deepEqual(tiles, []);
    for (const { inOpening } of Object.values(HARMS)) assert.doesNotMatch(text, inOpening);
  },
);
