import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Configuration } from '../../results/derived/configurations.js';
import { storedFaultName } from './labels.js';

test('comparison.csv names the zero level as the figures do', () => {
  const zeroLevel = { fault: 'disk-slow', target_role: 'leader', severity: 0.001, severity_unit: 'ms' };
  assert.match(storedFaultName(zeroLevel as Configuration), /leader, injector only$/);
});
