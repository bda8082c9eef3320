import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openDatasetOfLoads } from '../testing/open-client.js';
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
