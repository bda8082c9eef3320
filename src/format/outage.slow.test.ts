import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import type { MadeUpLoad } from '../../test/helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import { impacts } from '../results/derived/impacts.js';
import { outageCell, timeCell } from './cells.js';
import { failoverTables } from './failover/table.js';
import { formatMeanTrials } from './impact.js';
import { formatDepth, formatMeanOutage, formatOutageOrGap } from './outage.js';
import { outageTable } from './outage-table.js';
import { formatRunResults } from './run-results.js';

/** A run of 30 s with a fault at 5 s. */
const hit = (scenario: string, load: MadeUpLoad, run: MadeUpLoad['run'] = {}): MadeUpLoad => ({
  durationS: 30,
  perS: 60,
  outage: { fromS: 5, toS: 5.01 },
  verify: {},
  ...load,
  run: { scenario, fault: 'crash', target_role: 'leader', ...run },
});
const refused = (toS: number): MadeUpLoad => ({ failing: { fromS: 5, toS } });
const data = await openDatasetOfLoads(afterFile, {
  first: hit('killed', refused(8), { trial: 1 }),
  second: hit('killed', refused(10), { trial: 2 }),
  endless: hit('killed', refused(30), { trial: 3 }),
  writes: hit('cut-off', { failing: { fromS: 5, toS: 15, only: 'write' } }, { fault: 'network-cut' }),
  third: hit('frozen', { hanging: { fromS: 5, toS: 17 } }, { fault: 'pause', lift_at_s: 17 }),
  dead: hit('host-gone', { failing: { fromS: 0, toS: 30 } }, { node_address: 'goes' }),
  'never-1': hit('never', { hanging: { fromS: 5, toS: 30 } }, { fault: 'stop', trial: 1 }),
  'never-2': hit('never', { hanging: { fromS: 5, toS: 30 } }, { fault: 'stop', trial: 2 }),
  unread: hit('cut-off-from-peers', { verify: { unread: 111 } }, { fault: 'network-cut-peers' }),
});
const all = await impacts(data);
const of = (name: string) => all.find(({ scenario }) => scenario === name)!;

test('the phrase and the cell tell the length and the depth apart', () => {
  const told = (name: string) => [formatMeanOutage(of(name)), outageCell(of(name))];
  assert.deepEqual(told('cut-off'), ['writes down for 10 s', '10 s, only writes']);
  assert.deepEqual(told('cut-off-from-peers'), ['no outage', '0.0 s']);
  assert.match(
    told('frozen').join('; '),
    /^a third of the requests were slow for 12 s.*; 12 s, a third slow/,
  );
  assert.deepEqual(told('host-gone'), ['already down before the fault', 'down before']);
});

test('a trial that was not back is counted, and is in no mean of any time', () => {
  const one = of('killed');
  assert.equal(
    formatMeanOutage(one, { withRange: true }),
    'not recovered in 1 of 3 trials, otherwise down for 4.0 s (3.0 to 5.0)',
  );
  assert.equal(formatMeanTrials([one]), ' (mean of the trials that recovered)');
  assert.equal(outageCell(one), '4.0 s (3.0 to 5.0), not recovered in 1 of 3');
  for (const time of ['downtime_s', 'longest_gap_s'] as const)
    assert.equal(timeCell(one, time), '4.0 s (3.0 to 5.0), in 2 of 3 trials');
});

test('if no trial was back, no time is told, but the depth is', () => {
  const one = of('never');
  assert.equal(formatMeanOutage(one), 'not recovered in 2 of 2 trials: a third of the requests were slow');
  assert.deepEqual([timeCell(one, 'downtime_s'), formatMeanTrials([one])], ['not recovered', '']);
});

test('over trials, a long disruption counts for more of the depth than a short one', () => {
  const trial = (disruption_s: number, share: number) => ({ disruption_s, requests_hit: share });
  // 0.1 + 0.1 + 1 of 10.2 s
  assert.equal(
    formatDepth([trial(0.1, 1), trial(0.1, 1), trial(10, 0.1)]),
    'a tenth of the requests were late or failed',
  );
});

test('late requests are not called failed because a few others failed', () => {
  const run = { disruption_s: 10, longest_gap_s: 0.2, requests_hit: 0.5, failed: 1 };
  assert.equal(formatDepth([run]), 'half of the requests were late or failed');
  const frozen = of('frozen');
  const withFailure = { ...frozen, runs: frozen.runs.map((trial) => ({ ...trial, failed: 1 })) };
  assert.match(outageCell(withFailure), /^12 s, a third affected/);
});

test('an outage without responses is down, although requests due in its last second succeed in time', () => {
  const run = { disruption_s: 1.8, longest_gap_s: 1.6, requests_hit: 0.5, failed: 32 };
  assert.equal(formatDepth([run]), 'down');
  assert.equal(formatDepth([{ ...run, reads_hit: 0.3, writes_hit: 1 }]), 'down');
  assert.equal(
    formatDepth([{ ...run, disruption_s: 0.2, longest_gap_s: 0.2 }]),
    'half of the requests were late or failed',
  );
});

test('a run of the oldest datasets has its longest gap', () => {
  const old = { disruption_s: null, longest_gap_s: 5.5 };
  assert.equal(formatOutageOrGap({ ...old, recovered: true }), 'no response for 5.5 s');
  assert.equal(formatOutageOrGap({ ...old, recovered: false }), 'not recovered: no response for ≥ 5.5 s');
});

test('the answers of a run lead with the phrase, and name the most common error', async () => {
  const answers = (await formatRunResults(data)).split(/^(?=\S)/m);
  const answerOf = (run: string) => answers.find((one) => one.startsWith(`${run},`))!;
  // 30 writes a second are refused for 10 s
  assert.match(
    answerOf('writes'),
    /:\n {2}Writes down for 10 s\.\n.*Most common error, 300 times: "database is locked"/s,
  );
  assert.match(answerOf('dead'), /:\n {2}Already down before the fault\.\n.*"database is locked"/s);
  assert.doesNotMatch(answerOf('dead'), /downtime/i);
  assert.match(answerOf('unread'), /111 writes unreadable/);
  assert.doesNotMatch(answerOf('unread'), /no write lost|common error/i);
});

test('the table of failover tells a run that was down before, and unreadable writes with their error', async () => {
  const table = await failoverTables(data);
  assert.match(table, /^host failure +already down before the fault +not measured /m);
  assert.match(table, /^In dead, requests failed even before the fault/m);
  assert.match(table, /^cut off from its peers .* 111 unreadable +789 /m);
  assert.match(table, /unread: 111 .* unreadable.*read: timeout/);
});

test('the summary has both answers for each configuration', async () => {
  const lines = (await outageTable(data)).rows.map((row) => Object.values(row).join('  '));
  assert.equal(lines.length, 6);
  // 900 writes, of which 300 were refused
  assert.ok(lines.some((line) => / 1 +writes down for 10 s +no write lost, 600 of 600 verified$/.test(line)));
});

test('the summary names a trial whose outage is far above the mean', async (t) => {
  const uneven = await openDatasetOfLoads(t, {
    short: hit('killed', refused(7), { trial: 1 }),
    long: hit('killed', refused(13), { trial: 2 }),
  });
  assert.match((await outageTable(uneven)).notes.join(), /longest outage, 8.0\ss, is in the run long/);
  assert.deepEqual((await outageTable(data)).notes, []);
});
