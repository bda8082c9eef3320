// What the opening and `check` say of logs and series whose service changes in a known way.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { openingOf } from '../format/findings/opening.js';
import { judgeLimits } from '../format/limits.js';
import { type IngestOptions, ingest } from '../ingest/ingest.js';
import { withDataset } from '../open/dataset.js';

const CRASH = { fault: 'crash', role: 'leader', injectAt: 20 } as const;

async function judged(context: TestContext, query: string, options: Partial<IngestOptions>) {
  const out = join(temporaryFolder(context), 'data');
  await ingest({ paths: [], query, out, ...options });
  return withDataset(out, async (data) => ({
    opening: (await openingOf(data)).text,
    passes: (await judgeLimits(data, { maxDisruptionS: 5 })).passed,
  }));
}

/** 90 steps of 1 s. `s` is the second. */
const series = (rate: string, more = '') =>
  `select s as time_s, ${rate} as throughput_per_s ${more} from range(90) seconds(s)`;

test.for<[string, string, RegExp, Partial<IngestOptions>?]>([
  ['collapses without a stated fault', series('if(s < 30, 1000, 5)'), /to 5\/s for the last 60 s\.$/, {}],
  ['collapses before its usual service is known', series('if(s < 5, 1000, 5)'), /^No outage shows/, {}],
  ['serves nothing in its first 40 s', series('if(s < 40, 0, 1000)'), /^No outage shows/, {}],
  [
    'drops long after the lift',
    series('if(s between 40 and 79, 5, 1000)'),
    /5\/s for 40 s/,
    { ...CRASH, liftAt: 30 },
  ],
  [
    'drops after one earlier hiccup',
    series('if(s between 12 and 14 or s between 20 and 25, 5, 1000)'),
    /5\/s for 6 s/,
  ],
  [
    'drops three times',
    series('if(s between 20 and 70 and s % 20 < 4, 10, 1000)'),
    /for 4 s, and 2 more times for 8 s in all/,
  ],
  [
    'has a deeper part in its drop',
    series('if(s < 20, 1000, if(s between 50 and 53, 50, 600))'),
    /and to 50\/s for 4 s/,
  ],
  ['loses a fifth at once', series('if(s < 20, 1000, 800) + s % 3'), /to 801\/s for the last 70 s/],
  ['ends with four low seconds', series('if(s < 86, 1000, 3)'), /^No outage shows/],
  [
    'has a slow tail',
    series('1000', ', 5 as p50_ms, if(s between 20 and 59, 8000, 20) as p99_ms'),
    /^Tail latency rises from 20 ms to 8,000 ms for 40 s/,
  ],
  ['has a slow tail all the time', series('1000', ', 5 as p50_ms, 2000 as p99_ms'), /^No outage shows/],
  [
    'has rates just below 1, and zeros',
    series('if(s between 20 and 21 or s between 40 and 43, 0, 0.94)'),
    /2 outages of 6 s in all/,
  ],
])('a series that %s does not pass', async ([, query, opening, options = CRASH], context) => {
  const result = await judged(context, query, options);
  assert.match(result.opening, opening);
  assert.equal(result.passes, false);
});

test.for<[string, string, Partial<IngestOptions>?]>([
  ['warms up without a stated fault', series('if(s < 4, 0, 1000)'), {}],
  ['drifts down by a fifth', series('1000 - 4 * greatest(0, least(s, 70) - 20)')],
  ['ramps down at its end', series('least(1000, 66 * (90 - s))')],
])('a series that %s has no finding', async ([, query, options = CRASH], context) => {
  assert.match((await judged(context, query, options)).opening, /^No outage shows/);
});

/** 100 requests a second for 60 s, of which every tenth is a write. */
const log = (outcome: string, latencyMs = '5') => `
  select i / 100 as due_s, ${outcome} as outcome, ${latencyMs} as latency_ms,
    if(outcome = 'dropped', null, if(i % 10 = 0, 'write', 'read')) as kind
  from range(6000) requests(i)`;
const WRITES_FAIL = `if(i % 10 = 0 and due_s >= 20 and due_s < 30, 'error', 'ok')`;

test.for<[string, string, RegExp]>([
  [
    'dropped requests are an outage that ends',
    log(`if(due_s >= 20 and due_s < 26, 'dropped', 'ok')`),
    /^A fault .* causes an outage of 6\.0 s \(one run\)/,
  ],
  [
    'one dropped request does not hide that writes were down',
    log(`if(i = 501, 'dropped', ${WRITES_FAIL})`),
    /an outage of 10 s \(writes down/,
  ],
  [
    'an outage does not hide a lasting slowdown',
    log(`if(due_s >= 20 and due_s < 22, 'error', 'ok')`, 'if(due_s < 20, 5, 400)'),
    /outage of 2\.\d s.* Latency rises from 5 ms to 400 ms for the last/,
  ],
])('in a log, %s', async ([, query, opening], context) => {
  assert.match((await judged(context, query, CRASH)).opening, opening);
});
