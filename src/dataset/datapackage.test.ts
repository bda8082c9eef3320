import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertTells } from '../../test/helpers/facts.js';
import { describeRuns } from './describe-runs.js';
import type { Row } from './schema.js';

const run = (campaign: string, workload: string) => ({ campaign, workload }) as Row<'runs'>;

test('the description names the source of the operations: the 2022 benchmark, the client, or both', () => {
  const benchmark = run('one', 'kvreadwrite');
  const client = run('one', 'registers');
  const said = (...runs: Row<'runs'>[]) => describeRuns(runs).description;
  assertTells(said(benchmark), 'Every read and write', 'dqlite-benchmark');
  assert.match(said(client), /^Every attempt of a client to read/);
  assert.match(said(benchmark, client), /^Every read .*benchmark.*, every attempt of a client/);
});

test('the description and the title name other databases than dqlite', () => {
  const { title, description } = describeRuns([{ ...run('one', 'registers'), database: 'etcd' }]);
  assert.equal(title, 'etcd under faults: one');
  assert.match(description, /to read or write on a cluster of etcd/);
});

test('the name of a dataset of many campaigns is short enough for a file', () => {
  const named = (...campaigns: string[]) =>
    describeRuns(campaigns.map((name) => run(name, 'registers'))).name;
  assert.equal(named('Lost leader', 'slow'), 'lost-leader-slow');
  const many = Array.from({ length: 11 }, (_, i) => `silent-loss-${10 + i}`);
  assert.equal(named(...many), 'silent-loss-10-and-10-more');
});
