import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import errors from '../../src/figures/diagnostics/errors.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

/** The fault hits the leader at 2 s, and then all requests are refused for `failingS`. Ten reads and ten writes are due each second. */
function refusing(
  fault: string,
  failingS: number,
  durationS: number,
  run: MadeUpLoad['run'] = {},
): MadeUpLoad {
  return {
    durationS,
    perS: 20,
    outage: { fromS: 2, toS: 2.01 },
    failing: { fromS: 2, toS: 2 + failingS },
    run: { scenario: fault, fault, target_role: 'leader', ...run },
  };
}

async function draw(context: TestContext, loads: Record<string, MadeUpLoad>) {
  const answer = await errors.query(await openDatasetOfLoads(context, loads), {});
  const layout = await layoutAt(errors.spec(answer));
  assert.deepEqual(textProblems(layout), []);
  return { picture: layout.texts.map(({ text }) => text).join(' '), caption: errors.caption(answer), answer };
}

test('the longer outage comes first, even if it is under 1% of a long run', async (context) => {
  const { picture, caption } = await draw(context, {
    short: refusing('crash', 2, 15),
    long: refusing('pause', 3, 400),
  });
  assert.match(picture, /Freeze 3\.0 3\.0 Crash 2\.0 2\.0 .*seconds of load/);
  assert.match(caption, /^Requests that fail.* Freeze of the leader: 3\.0 s worth of/);
});

test('an effect that lasts is a percentage, with its window', async (context) => {
  const { picture } = await draw(context, {
    short: refusing('crash', 99, 12),
    long: refusing('pause', 99, 22),
  });
  assert.match(picture, /Crash 10 s window 100 100/);
  assert.match(picture, /Freeze 20 s window 100 100/);
});

test('the outage of a closed loop is a number of requests', async (context) => {
  const { picture } = await draw(context, { closed: { ...refusing('crash', 3, 20), arrivals: 'closed' } });
  assert.match(picture, /Crash 30 30 .*per trial/);
});

test('a trial that did not recover makes the mean a lower bound, and a failed run stands at its row', async (context) => {
  const { picture } = await draw(context, {
    recovered: refusing('crash', 3, 20),
    down: refusing('crash', 99, 20, { trial: 2 }),
    failed: refusing('crash', 3, 20, { trial: 3, status: 'failed', failure: 'no_leader' }),
  });
  assert.match(picture, /Crash 1 of 3 runs failed ≥ 10 ≥ 10/);
});

test('runs without a fault are only shown if they have the same kind of loop', async (context) => {
  const crash = {
    outage: { fromS: 5, toS: 10 },
    run: { scenario: 'crash', fault: 'crash', target_role: 'leader' },
  } as const;
  const labels = async (arrivals: 'open' | 'closed') => {
    const data = await openDatasetOfLoads(context, {
      crash,
      usual: { run: { scenario: 'baseline' }, arrivals },
    });
    return JSON.stringify(errors.spec(await errors.query(data, {})));
  };
  assert.match(await labels('open'), /No fault/);
  assert.doesNotMatch(await labels('closed'), /No fault/);
});

test('runs without a fault are left out if no fault that is drawn has their kind of loop', async (context) => {
  const faults = ['crash', 'pause', 'network-cut', 'cpu-limit', 'memory-limit', 'network-delay', 'disk-slow'];
  const run = (fault: string) => ({ scenario: fault, fault, target_role: 'leader' }) as const;
  const data = await openDatasetOfLoads(context, {
    ...Object.fromEntries(
      faults.map((fault) => [fault, { durationS: 5, outage: { fromS: 1, toS: 5 }, run: run(fault) }]),
    ),
    mildest: {
      durationS: 5,
      arrivals: 'closed',
      failing: { fromS: 1, toS: 1.2 },
      run: {
        ...run('network-loss'),
        severity: 1,
        severity_unit: 'percent',
        inject_at_s: 1,
        fault_confirmed: true,
      },
    },
    usual: { durationS: 5, arrivals: 'closed', run: { scenario: 'baseline' } },
  });
  assert.doesNotMatch(JSON.stringify(errors.spec(await errors.query(data, {}))), /No fault/);
});

test('the short caption defines the unit, and the long one names a system that is not drawn', async (context) => {
  const { answer } = await draw(context, {
    dqlite: refusing('crash', 2, 15),
    etcd: refusing('crash', 3, 15, { database: 'etcd' }),
  });
  assert.match(errors.short?.(answer) ?? '', /under a fault\. “Seconds of load” is .* System: dqlite/);
  assert.match(errors.caption(answer), /Not drawn: etcd/);
});

test('late requests have the colour of the role', async (context) => {
  const run = { scenario: 'crash', fault: 'crash', target_role: 'leader' } as const;
  const { answer } = await draw(context, { late: { outage: { fromS: 5, toS: 10 }, run } });
  assert.match(JSON.stringify(errors.spec(answer)), /"\$leader"/);
});
