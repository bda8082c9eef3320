import assert from 'node:assert/strict';
import { test } from 'vitest';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import errors from './errors.js';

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
      outage: { fromS: 1, toS: 1.1 },
      unknown: 4,
      run: run('packet-loss'),
    },
    usual: { durationS: 5, arrivals: 'closed', run: { scenario: 'baseline' } },
  });
  assert.doesNotMatch(JSON.stringify(errors.spec(await errors.query(data, {}))), /No fault/);
});
