import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { SLOW_DISK } from '../../../test/helpers/data/slow-disk.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { faultHint } from './fault-hint.js';

const hit = (scenario: string, fault: string, toS: number, node_address: 'stays' | 'goes' = 'stays') => ({
  outage: { fromS: 5, toS },
  run: { scenario, fault, node_address, target_role: 'leader' as const },
});
const data = await openDatasetOfLoads(afterFile, {
  a: hit('killed', 'crash', 8),
  b: hit('host-gone', 'crash', 11, 'goes'),
  c: hit('frozen', 'pause', 14),
});
const stalled = await openDatasetOfLoads(afterFile, SLOW_DISK);

test('grouped by the label, a crash and a host failure keep their own lengths', async () => {
  const rows = await data.query(`select fault_label, round(avg(disruption_s)) as s
    from impact join fault_labels using (run_id) group by all order by s`);
  assert.deepEqual(rows, [
    { fault_label: 'Crash', s: 3 },
    { fault_label: 'Host failure', s: 6 },
    { fault_label: 'Freeze', s: 9 },
  ]);
});

test.for([
  ["from runs where fault = 'freeze'", ["'freeze'", "Did you mean 'pause'?"]],
  ["from runs r where r.fault in ('pause', 'host failure')", ["'host failure'", "'crash'", "'Host failure'"]],
  ["from runs where fault='frozen'", ["Did you mean 'pause'?"]],
  ["from performance where fault = 'crahs'", ["Did you mean 'crash'?"]],
  ["from fault_labels where fault_label = 'pause'", ["'Freeze'"]],
  ["from performance where label = 'Host failur'", ["Did you mean 'Host failure'?"]],
  ['select fault as label, count(*) from runs group by fault', ['Crash and Host failure']],
  ["from runs where fault = 'flood'", ["'flood'", "'crash', 'pause'"]],
  ["from runs where fault = 'crash'", ['Crash and Host failure', 'fault_label']],
  ['select fault, count(*) from runs group by fault', ['Crash and Host failure']],
] as const)('%s', async ([sql, facts]) => {
  assertTells((await faultHint(data, sql))!, ...facts);
});

test.for([
  'runs',
  'performance',
  'performance_summary',
  'performance join runs using (run_id, fault)',
  'impact join runs using (run_id)',
])('on %s, following the hint finds the rows', async (table) => {
  const hint = (await faultHint(data, `from ${table} where fault = 'host failure'`)) ?? '';
  const [condition] = /fault_label = '.*?'/.exec(hint) ?? [];
  const [join = ''] = /join fault_labels using \(run_id\)/.exec(hint) ?? [];
  const rows = await data.query(`select distinct fault_label from ${table} ${join} where ${condition}`);
  assert.deepEqual(rows, [{ fault_label: 'Host failure' }]);
});

test('a former label leads to the present one', async () => {
  const hint = await faultHint(stalled, "from fault_labels where fault_label = 'Slow disk'");
  assertTells(hint!, "Did you mean 'Process stall at disk writes'?");
});

test('a query that names one fault rightly gets no hint', async () => {
  for (const where of ["fault = 'pause'", "fault = 'crash' and node_address = 'goes'", "fault <> 'none'"])
    assert.equal(await faultHint(data, `from runs where ${where}`), undefined, where);
});

test('the arguments after a comparison are not taken for faults', async () => {
  assert.equal(
    await faultHint(stalled, "select if(fault = 'disk-slow', 'during', 'all') from runs"),
    undefined,
  );
});
