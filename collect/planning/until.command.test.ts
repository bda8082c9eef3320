import assert from 'node:assert/strict';
import { test } from 'vitest';
import { runCli } from '../../test/helpers/run-cli.js';
import { canEndCampaign, confidenceLevelOf, createUntil, parseHalfWidth } from './until.js';

test('a campaign with --until ends when all intervals are narrow enough, or at the largest number of blocks', () => {
  const until = createUntil(0.1, 1, 12);
  assert.deepEqual(until, { reach: 0.1, first: 3, most: 12 });
  assert.equal(canEndCampaign(until, 2, [0.01]), false, 'too early to look');
  assert.equal(canEndCampaign(until, 3, [0.01, 0.11]), false);
  assert.equal(canEndCampaign(until, 3, [0.01, null]), false);
  assert.equal(canEndCampaign(until, 3, []), false, 'nothing to compare');
  assert.equal(canEndCampaign(until, 3, [0.01, 0.1]), true);
  assert.equal(canEndCampaign(until, 12, [null]), true);
});

test('over all checks together, the confidence is 95 %', () => {
  assert.ok(Math.abs(confidenceLevelOf(createUntil(0.1, 3, 12)) - 0.995) < 1e-9);
  assert.throws(() => createUntil(0.1, 5, 5), /--max-trials: expected more than 5/);
});

test('--until takes a percentage', () => {
  assert.equal(parseHalfWidth('10%'), 0.1);
  for (const text of ['10', '0%', '100%', '-5%', 'ten%']) assert.equal(parseHalfWidth(text), undefined);
});

test('--until without a comparison is refused', async () => {
  const dryRun = (...args: string[]) => runCli(['collect', '--dry-run', ...args]);
  const refused: [string[], RegExp][] = [
    [['crash-leader', '--until', '5%'], /--until: expected .* add one without a fault, such as baseline/],
    [['baseline', '--until', '5%'], /--until: expected .* add one with a fault/],
    [['baseline', 'crash-leader', '--max-trials', '9'], /--max-trials.*--until/],
  ];
  for (const [args, message] of refused) assert.match((await dryRun(...args)).stderr, message);
  const { stdout, stderr } = await dryRun('baseline', 'crash-leader', '--until', '5%');
  assert.match(stdout, /at most 60 runs/);
  assert.match(stderr, /Note: --until cannot end this campaign early/);
});
