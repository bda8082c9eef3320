import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { openDataset } from '../compat/open.js';
import { notesIn } from '../tools/testing/drawn-marks.js';
import { barsIn, captionOf, specOf } from '../tools/testing/five-plots.js';
import { ingestLogs } from '../tools/testing/logs.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import { tickLabelsIn } from '../tools/testing/tick-labels.js';
import { renderSpec } from './render/render.js';

async function openTotals(context: TestContext, ...lines: string[]) {
  const data = await openDataset(await ingestLogs(context, { 'totals.csv': lines.join('\n') }));
  context.onTestFinished(() => data.close());
  return data;
}

const textsIn = (spec: object) =>
  barsIn(spec).map(({ rows }) => rows.map(({ label, text }) => `${label}: ${text}`));

test('a tick has all digits of its place, also on a narrow axis', async (context) => {
  const data = await openTotals(
    context,
    'workers,read_throughput,read_mean_ms,write_throughput,write_mean_ms',
    '1,5000,1,500,2',
    '8,25000,4,2500,5',
  );
  const { svg } = await renderSpec(await specOf(data, 'baseline'));
  assert.deepEqual(tickLabelsIn(svg)[0], ['0', '12,000', '24,000']);
});

test('a fault that has no baseline in one system shares the row of the others', async (context) => {
  const data = await openTotals(
    context,
    'database,workers,fault,role,throughput',
    ...['A,8,none,,100', 'A,8,crash,leader,50', 'B,8,none,,200', 'B,8,freeze,leader,20'],
    ...['B,4,crash,leader,80', 'C,8,none,,10', 'C,8,crash,leader,9'],
  );
  const [a, b] = textsIn(await specOf(data, 'leader-throughput'));
  assert.deepEqual(a, ['No fault: 100 %', 'Freeze: not measured', 'Crash: 50 %']);
  assert.deepEqual(b, ['No fault: 100 %', 'Freeze: 10 %', 'Crash: no baseline']);
  assert.match(await captionOf(data, 'leader-throughput'), /System: [ABC], [ABC] and [ABC];/);
});

test('a variant names the rows that differ in it', async (context) => {
  const data = await openTotals(
    context,
    'variant,workers,fault,role,throughput',
    ...[
      '3 nodes,8,none,,100',
      '3 nodes,8,crash,leader,50',
      '5 nodes,8,none,,80',
      '5 nodes,8,crash,leader,60',
    ],
  );
  assert.deepEqual(textsIn(await specOf(data, 'leader-throughput')), [
    ['No fault 3 nodes: 100 %', 'Crash 3 nodes: 50 %', 'No fault 5 nodes: 100 %', 'Crash 5 nodes: 75 %'],
  ]);
});

test('a fault or a level whose runs do not count is named below the plot', async (context) => {
  const on = (fault: string, more: object) => ({
    run: {
      scenario: fault,
      fault,
      target_role: 'leader',
      inject_at_s: 0,
      fault_confirmed: true,
      ...more,
    } as const,
  });
  const memory = (severity: number, more = {}) =>
    on('memory-limit', { severity, severity_unit: 'MB', ...more });
  const data = await openDatasetOfLoads(context, {
    healthy: {},
    large: memory(100),
    small: memory(50),
    tiny: memory(10, { status: 'failed', status_reason: 'no leader' }),
    missed: on('disk-full', { fault_confirmed: false }),
  });
  assert.match(notesIn(await specOf(data, 'leader-throughput')), /Not drawn: Full disk$/);
  assert.match(notesIn(await specOf(data, 'memory-levels')), /Not drawn: 10 MB$/);
  assert.match(await captionOf(data, 'memory-levels', 'long'), /without runs that count: 10 MB/);
});
