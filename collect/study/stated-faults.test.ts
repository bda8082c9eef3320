import assert from 'node:assert/strict';
import { test } from 'vitest';
import { systemOf } from '../model/system.js';
import { onRoles } from './fault-table.js';
import { type FaultFields, levelsOf } from './stated-faults.js';

const BOTH_ROLES = ['leader 10', 'follower 10', 'leader 100', 'follower 100'];

test.for<[FaultFields['target'], string[]]>([
  [['leader', 'follower'], BOTH_ROLES],
  [undefined, BOTH_ROLES],
  [['leader'], ['leader 10', 'leader 100']],
  [['follower'], ['follower 10', 'follower 100']],
])('a fault with the targets %j is measured on each of them, at each severity', ([target, expected]) => {
  const levels = levelsOf({ kind: 'network-delay', severity: [10, 100], ...(target && { target }) });
  const faults = onRoles(levels, systemOf({ release: 'trixie' }));
  assert.deepEqual(
    faults.map(({ role, amount }) => `${role} ${amount}`),
    expected,
  );
});
