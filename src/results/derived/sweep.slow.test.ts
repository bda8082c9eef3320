import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import type { MadeUpLoad } from '../../../test/helpers/data/made-up-client.js';
import { openClientDataset, openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { sweeps } from './sweep.js';

const all = await sweeps(await openClientDataset(afterFile));

const of = (role: string, forS: number) =>
  all.find(({ target_role, for_s }) => target_role === role && for_s === forS)!;

test('a sweep has the share of lost requests by severity, for each role and length', () => {
  const near = (role: string, forS: number, expected: readonly number[]) => {
    for (const kind of ['read', 'write'] as const) {
      const found = of(role, forS).points.map((point) => point[kind]!.during.value);
      // a write that is due a second before the end of an outage is answered a moment too late
      assert.ok(
        found.every((value, i) => Math.abs(value - expected[i]!) < 0.015),
        `${role}, ${forS} s, ${kind}s: ${found}`,
      );
    }
  };
  near('leader', 10, [0, 0.3, 0.8]);
  near('leader', 4, [0, 0.25, 0.5]);
  near('follower', 10, [0, 0, 0.1]);
  assert.ok(all.every(({ readShare }) => Math.abs(readShare - 0.5) < 0.01));
});

test('a severity is left out if most of its runs were not confirmed', () => {
  assert.deepEqual(
    of('leader', 10).points.map(({ severity }) => severity),
    [5, 50, 500],
  );
});

/** Two trials of each CPU limit. From 0.05 CPU down, all writes fail during the fault, but no read. */
function cpuSweep(): Record<string, MadeUpLoad> {
  const loads: Record<string, MadeUpLoad> = {};
  for (const severity of [0.5, 0.2, 0.1, 0.05, 0.02])
    for (const trial of [1, 2])
      loads[`limit-${severity}-t${trial}`] = {
        outage: { fromS: 5, toS: 5 },
        failing: { fromS: 5, toS: severity <= 0.05 ? 15 : 5 + trial, only: 'write' },
        run: {
          scenario: 'sweep-cpu-limit',
          fault: 'cpu-limit',
          fault_confirmed: true,
          target_role: 'leader',
          severity,
          severity_unit: 'cpus',
          lift_at_s: 15,
          trial,
        },
      };
  return loads;
}

test('lost writes and lost reads are counted separately, as in the table estimates', async (context) => {
  const data = await openDatasetOfLoads(context, cpuSweep());
  const cpu = (await sweeps(data)).find(
    ({ fault, target_role }) => fault === 'cpu-limit' && target_role === 'leader',
  );
  const half = cpu!.points.find(({ severity }) => severity === 0.05);
  assert.ok(half!.read!.during.value < 0.01 && half!.write!.during.value > 0.9);
  const rows = await data.query<{ severity: number; kind: 'read' | 'write'; lost: number }>(
    `SELECT severity, kind, 1 - value AS lost FROM estimates
     WHERE fault = 'cpu-limit' AND role = 'leader' AND measure = 'in_time'`,
  );
  const all = (await sweeps(data)).flatMap(({ points }) =>
    points.flatMap(({ read, write }) => [read!.during, write!.during]),
  );
  const whole = all.filter(({ value }) => value === 1);
  assert.ok(
    whole.length > 0 && whole.every(({ low }) => low === 1),
    'no doubt where all trials lost everything',
  );
  assert.equal(rows.length, 2 * cpu!.points.length);
  for (const { severity, kind, lost } of rows) {
    const point = cpu!.points.find((one) => one.severity === severity);
    assert.ok(Math.abs(point![kind]!.during.value - lost) < 1e-9, `${severity}, ${kind}s`);
  }
});
