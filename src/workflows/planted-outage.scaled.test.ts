// Plants a harm, or something that only looks like one, in a seeded request log, probe or time series.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { ingestLogs } from '../../test/helpers/data/logs.js';
import {
  DURATION,
  FAULT_AT,
  fileOf,
  randomShape,
  type Service,
  type Shape,
} from '../../test/helpers/data/made-up-service.js';
import { mainFigure } from '../../test/helpers/figures/main-figure.js';
import { seeds } from '../../test/helpers/scaled.js';
import { openingOf } from '../format/findings/opening.js';
import { judgeLimits } from '../format/limits.js';
import { withDataset } from '../open/dataset.js';
import { sumOf } from '../results/core/interval.js';

type Script = (time: number, shape: Shape) => Service;

const START = FAULT_AT + 0.3;
const from = (start: number, length: number, service: Service) => (time: number) =>
  time >= start && time < start + length ? service : {};
const stall = (start: number, length: number) => from(start, length, { stalledUntil: start + length });

interface Harm {
  script: Script;
  length: number;
  inOpening: RegExp;
  inFigure: RegExp;
  /** The fraction of the requests that mark its ends, if that is less than all. */
  marks?: number;
  isOutage?: boolean;
}

const LENGTHS = [
  /(?:outages? of|for ≥) ([\d.]+) s/,
  / from \S+(?: ms)? to \S+(?: ms)? for (?:the last )?([\d.]+) s/,
];
const OUTAGE = { inOpening: /an outage of/, inFigure: /outage of|at zero/i, isOutage: true };
const PARTIAL = {
  inOpening: /outages? of|falls from/,
  inFigure: /outage of|\d% for/i,
  isOutage: true,
};

const HARMS: Record<string, Harm> = {
  'a stall': { ...OUTAGE, script: stall(START, 6), length: 6 },
  'several stalls': {
    ...OUTAGE,
    script: (time) => ({ ...stall(START, 6)(time), ...stall(START + 16, 4)(time) }),
    length: 10,
    inOpening: /2 outages of/,
  },
  failures: { ...PARTIAL, script: from(START, 12, { failed: 0.6 }), length: 12, marks: 0.6 },
  'dropped requests': { ...PARTIAL, script: from(START, 12, { dropped: 0.8 }), length: 12, marks: 0.2 },
  'no recovery': {
    ...OUTAGE,
    script: from(START, Infinity, { failed: 1 }),
    length: DURATION - START,
    inOpening: /before recovery/,
    inFigure: /not recovered|at zero ≥/i,
  },
  'a lasting slowdown': {
    script: (time, { form }) =>
      from(START, Infinity, form === 'open log' ? { slower: 10 } : { pace: 0.4 })(time),
    length: DURATION - START,
    marks: 0.4,
    inOpening: /for the last|before recovery/,
    inFigure: /[%×] for the last|not recovered/i,
  },
  'a short dip': {
    ...PARTIAL,
    script: from(START, 4, { pace: 0.3 }),
    length: 4,
    marks: 0.3,
    isOutage: false,
  },
};

const LOOKALIKES: Record<string, Script> = {
  'empty steps by chance': () => ({}),
  'idle seconds': (time) => ({ pace: time % 4 < 1.5 ? 1 : 0 }),
  'a warm-up': (time) => ({ pace: time < 2 ? 0 : Math.min(1, time / 8) }),
  'a backlog that drains': (time) => ({ pace: time < 3 || (time > START && time < START + 2) ? 3 : 1 }),
  'the end of the load': (time, { unitS }) => ({
    pace: time < 60.4 ? (60.4 - time < 1 / unitS ? 0.5 : 1) : 0,
  }),
};

/** What the opening, the main figure and `check` say. The limit is 3.5 units. */
async function outputsOf(t: TestContext, shape: Shape, script: Script, finalZeros?: 'load-ended') {
  const files = fileOf(shape, (time) => script(time, shape));
  const firstS = shape.form === 'probe' ? 1.71e9 : 0;
  const options = { fault: 'flood', role: 'leader', injectAt: firstS + FAULT_AT * shape.unitS } as const;
  const asked = shape.form === 'series' && finalZeros ? { finalZeros } : {};
  return withDataset(await ingestLogs(t, files, { ...options, ...asked }), async (data) => {
    const figure = finalZeros ? undefined : await mainFigure(data);
    const verdict = await judgeLimits(data, { maxDisruptionS: 3.5 * shape.unitS });
    return { opening: await openingOf(data), figure: figure?.text ?? '', verdict };
  });
}

/** Two steps, or the time in which the requests that mark the ends of a harm can be expected. */
function toleranceS({ stepS, perS, isRandom }: Shape, { marks }: Harm, lengthS: number): number {
  const spacingS = (isRandom || marks ? 8 : 1) / (perS * (marks ?? 1));
  // from 10 s on, a time has no decimals, and a long one three digits
  return 2 * Math.max(stepS, spacingS) + Math.max(0.5, lengthS / 200);
}

function harmOf(seed: number) {
  const [name, harm] = Object.entries(HARMS)[seed % 7] ?? assert.fail();
  return { name, harm, shape: randomShape(seed, harm.marks !== undefined) };
}

const SEEDS = seeds({ small: 14, full: 300 });

test.for(SEEDS)('the harm planted in run %i is named with its length, and is shown', async (seed, t) => {
  const { name, harm, shape } = harmOf(seed);
  const { opening, figure, verdict } = await outputsOf(t, shape, harm.script);
  const context = `${name} in ${JSON.stringify(shape)}: ${opening.text}`;

  const lengthS = harm.length * shape.unitS;
  assert.match(opening.text, harm.inOpening, context);
  // at a low rate, a drop has times without any response, which are outages of their own
  const statedS = sumOf(LENGTHS.map((length) => Number(length.exec(opening.text)?.[1] ?? 0)));
  const parts = name === 'several stalls' ? 2 : 1;
  assert.ok(
    Math.abs(statedS - lengthS) <= parts * toleranceS(shape, harm, lengthS),
    `${lengthS} s of ${context}`,
  );
  assert.match(figure, harm.inFigure, `${context}\n${figure}`);
  if (harm.isOutage) assert.equal(verdict.passed, false, context);
});

test.for(SEEDS)('what only looks like a harm in run %i is not named, and passes', async (seed, t) => {
  const [name, script] = Object.entries(LOOKALIKES)[seed % 5] ?? assert.fail();
  const shape = randomShape(seed + 1000, false);
  const { opening, verdict } = await outputsOf(t, shape, script, 'load-ended');
  const context = `${name} in ${JSON.stringify(shape)}: ${opening.text} ${verdict.text}`;
  assert.deepEqual(opening.tiles, [], context);
  assert.ok(verdict.passed, context);
});

test.for(SEEDS.slice(0, SEEDS.length / 3))('a further stall in run %i improves nothing', async (seed, t) => {
  const { name, harm, shape } = harmOf(seed);
  const before = await outputsOf(t, shape, harm.script);
  const after = await outputsOf(t, shape, (time) => ({ ...stall(52, 5)(time), ...harm.script(time, shape) }));
  const context = `${name} in ${JSON.stringify(shape)}: ${before.opening.text}\n${after.opening.text}`;

  const labels = after.opening.tiles.map(({ label }) => label);
  for (const { label } of before.opening.tiles) assert.ok(labels.includes(label), context);
  assert.ok(labels.includes('Outage') || labels.includes('No recovery'), context);
  assert.doesNotMatch(`${after.opening.text} ${after.figure}`, /no outage/i, context);
  assert.equal(after.verdict.passed, false, context);
});
