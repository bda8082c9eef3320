import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Effect } from './effects.js';
import { hardestEffects } from './hardest-effects.js';

/** A fault on a follower with this many trials. */
function effect(
  fault: string,
  severity: number | null,
  workers: number,
  trials: number,
  database = 'dqlite',
): Effect {
  const one = {
    database,
    fault,
    severity,
    workers,
    target_role: 'follower',
    workload: 'reads',
    lifted: false,
  };
  return {
    ...one,
    trials: Array(trials).fill({}),
    estimates: { served: { value: 1 } },
  } as unknown as Effect;
}

test('if several settings have a fault, the one with the most trials counts, at its hardest severity', () => {
  const many = [effect('cpu-limit', 0.02, 9, 107), effect('cpu-limit', 0.05, 9, 50)];
  const few = [effect('cpu-limit', 0.05, 7, 3), effect('crash', null, 7, 3), effect('pause', null, 7, 3)];
  const rows = hardestEffects([...few, ...many], [], 'follower', []);
  const [cpu, ...others] = rows.toSorted(
    (a, b) => b.configuration.trials.length - a.configuration.trials.length,
  );
  assert.deepEqual([cpu!.configuration.severity, cpu!.configuration.trials.length], [0.02, 107]);
  assert.deepEqual(others.map(({ configuration }) => configuration.fault).sort(), ['crash', 'pause']);
});

test('databases are not mixed, and dqlite comes first', () => {
  const etcd = [effect('cpu-limit', 0.02, 9, 107, 'etcd'), effect('pause', null, 9, 107, 'etcd')];
  const shown = (effects: readonly Effect[]) =>
    hardestEffects(effects, [], 'follower', []).map(({ configuration: { database, fault } }) => [
      database,
      fault,
    ]);
  assert.deepEqual(shown([...etcd, effect('cpu-limit', 0.05, 9, 3)]), [['dqlite', 'cpu-limit']]);
  assert.deepEqual(shown(etcd).length, 2);
});
