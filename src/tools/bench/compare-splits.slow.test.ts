import assert from 'node:assert/strict';
import { test } from 'vitest';
import { percentFailing, readCampaign } from './compare-splits.js';

test.for([
  { dataset: 'shipped/databases', trials: 3, change: 'all rows', factor: 1, least: 0, most: 7 },
  { dataset: 'shipped/databases', trials: 5, change: 'all rows', factor: 1, least: 0, most: 7 },
  { dataset: 'leader-lost', trials: 3, change: 'all rows', factor: 1, least: 0, most: 7 },
  { dataset: 'leader-lost', trials: 5, change: 'all rows', factor: 1, least: 0, most: 7 },
  { dataset: 'leader-lost', trials: 3, change: 'one outage row', factor: 10, least: 90, most: 100 },
  { dataset: 'shipped/study', trials: 3, change: 'all rows', factor: 1, least: 0, most: 5 },
  { dataset: 'shipped/study', trials: 3, change: 'one row', factor: 2, least: 60, most: 100 },
  { dataset: 'shipped/study', trials: 3, change: 'one row', factor: 3, least: 95, most: 100 },
  { dataset: 'shipped/study', trials: 3, change: 'all rows', factor: 1.25, least: 90, most: 100 },
] as const)(
  'halves of $dataset with $trials trials and $change × $factor fail the gate in $least to $most%',
  async ({ dataset, least, most, ...experiment }) => {
    const percent = percentFailing(await readCampaign(`data/${dataset}`), experiment, 100, 1);
    assert.ok(percent >= least && percent <= most, `${percent}%`);
  },
);

test('five trials find a row that is twice as slow in 95% of the manual’s 200 splits', async () => {
  const experiment = { trials: 5, change: 'one row', factor: 2 } as const;
  const percent = percentFailing(await readCampaign('data/shipped/study'), experiment, 200, 1);
  assert.ok(percent >= 95, `${percent}%`);
});
