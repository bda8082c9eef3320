import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { StackDescription } from '../../../collect/model/stack.js';
import { systemOf } from '../../../collect/model/system.js';
import { configurationsOf } from '../../../collect/study/configurations.js';
import { resolveStudy, toStudy } from '../../../collect/study/resolve.js';
import { DEFAULT_STUDY } from '../../../test/helpers/data/default-study.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import type { FaultKind } from '../../vocabulary/faults.js';
import { limitsOfStacks, selectionOf, studyPlan, systemsName } from './study.js';

const STACK = {
  database: 'mydb',
  label: 'My database',
  nodes: ['a', 'b', 'c'],
  hasLeader: true,
} as unknown as StackDescription;
const systemsOf = (changes: object) => ({
  names: ['mydb'],
  releases: [],
  files: ['mydb.ts'],
  stacks: { mydb: { path: 'mydb.ts', description: { ...STACK, ...changes } } },
});
const faultsOf = (changes: object, without: readonly FaultKind[] = []) =>
  configurationsOf(systemOf({ release: 'mydb', stack: { ...STACK, ...changes } }), {
    ...DEFAULT_STUDY,
    without,
  })
    .filter(({ fault }) => fault)
    .map(({ scenario }) => scenario);

test('a system gets the faults that it can have, and is told what it lacks', () => {
  assert.deepEqual(limitsOfStacks(systemsOf({})), []);
  assert.deepEqual(faultsOf({}), [
    'slow-cpu-leader',
    'cpu-limit-leader',
    'cpu-limit-follower',
    'memory-leader',
    'memory-follower',
    'network-delay-leader',
    'network-delay-follower',
    'crash-follower',
  ]);
  assert.match(limitsOfStacks(systemsOf({ hasLeader: false })).join(), /no leader, so .* one node, a$/);
  assert.deepEqual(faultsOf({ hasLeader: false }), [
    'slow-cpu-node',
    'cpu-limit-node',
    'memory-node',
    'network-delay-node',
    'crash-node',
  ]);
  assert.match(limitsOfStacks(systemsOf({ nodes: ['a'] })).join(), /only one node/);
  assert.deepEqual(faultsOf({ nodes: ['a'] }), ['slow-cpu-leader', 'cpu-limit-leader', 'memory-leader']);
  assert.match(limitsOfStacks(systemsOf({ onlyWrites: true })).join(), /only writes/);
});

test('a machine without swap leaves out the limits on memory', () => {
  const systems = systemsOf({});
  const ours = toStudy(resolveStudy(undefined, {}, 2), { cpus: [0, 1], nodeCounts: [3] });
  const { study, scenarios } = studyPlan(systems, ours, {
    ...selectionOf(ours),
    faults: selectionOf(ours).faults.filter((fault) => fault !== 'memory-limit'),
  });
  assert.deepEqual(scenarios, ['reproduce/leader-killed']);
  assert.deepEqual(
    faultsOf({}, study.without),
    faultsOf({}).filter((name) => !name.startsWith('memory')),
  );
});

test('a stack that cannot take turns is refused, with the command that takes it', () => {
  assert.throws(() => limitsOfStacks(systemsOf({ load: {} })), /its own load.*failover/);
  assert.throws(() => limitsOfStacks(systemsOf({ cluster: {} })), /a cluster that you run.*failover/);
});

test('other systems have other folders, and dqlite keeps its own', () => {
  const nameOf = (...names: string[]) => systemsName({ ...systemsOf({}), names });
  assert.deepEqual([nameOf(), nameOf('dqlite'), nameOf('dqlite', 'etcd')], ['', '', 'dqlite-etcd']);
  const names = [nameOf('my_db'), nameOf('my-db'), nameOf('x'.repeat(50)), nameOf('x'.repeat(51))];
  assert.equal(new Set(names).size, 4);
  for (const name of names) assert.match(`quick-${name}`, /^[a-z0-9-]{1,41}$/);
});

test.for([['--full'], ['--today'], ['--runtime', 'process']])(
  '%s is refused for etcd before anything is set up',
  async (option) => {
    const { exitCode, all } = await runCli(['reproduce', 'etcd', ...option]);
    assert.notEqual(exitCode, 0);
    assert.match(all, /only works with dqlite/);
    assert.doesNotMatch(all, /set-up/);
  },
);
