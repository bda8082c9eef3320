import assert from 'node:assert/strict';
import { test } from 'vitest';
import { FAULT_KINDS } from '../../src/vocabulary/faults.js';
import { stackSource, writeStackFiles } from '../../test/helpers/fakes/made-up-stack.js';
import { describeStack } from '../stacks/describe.js';
import { listFaults } from './list-faults.js';

test('the list has every kind of fault, with its unit, severities and needs, and whether it is available', async () => {
  const text = await listFaults('process');
  const listed = text.split(/^(?=\S)/m).map((block) => block.split(':')[0]);
  assert.deepEqual(listed, FAULT_KINDS);
  const of = (kind: string) => text.split(/^(?=\S)/m).find((block) => block.startsWith(`${kind}:`))!;
  assert.match(of('network-loss'), /severity in percent: .* 1, 5, 10, 20, 40, 70\n/);
  assert.match(of('network-loss'), /needs network\n {4}not .* no network of their own/);
  assert.match(of('shutdown'), /needs signals, .*registers/);
  assert.match(of('pause'), /available here\n$/);
});

test('the list of faults fits into the terminal', async () => {
  const lines = (await listFaults('process', 80)).split('\n');
  assert.deepEqual(
    lines.filter((line) => line.length > 80),
    [],
  );
});

test('for a stack, the list says what its file lacks', async (t) => {
  const path = writeStackFiles(t, { 'mine.ts': stackSource() });
  const { description } = await describeStack(path('mine.ts'));
  const text = await listFaults('process', undefined, [description]);
  assert.match(text, /^pause: .*\n.*freeze.*\n.*\n {4}available here for mine$/m);
  assert.match(text, /shutdown does not work with mine: .*handOver/);
});
