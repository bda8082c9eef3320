import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openClientDataset } from '../../../test/helpers/data/open-client.js';
import { runMetrics } from '../../results/performance/run-measures.js';
import { methodWarnings } from './methods.js';
import { commonConditions, ofDataset, ofRelease } from './sides.js';

const all = await runMetrics(await openClientDataset(afterFile));

/** The same runs, as if another release or build had made them. */
const built = (debian_release: string, dqlite_version: string | null = null) =>
  all.map((run) => ({ ...run, configuration: { ...run.configuration, debian_release, dqlite_version } }));

const conditions = new Set(all.map(({ configuration }) => configuration.setting)).size;

test('releases of a dataset are found by name or version, and share their blocks', () => {
  const both = [...built('trixie', '1.18.1-1'), ...built('mine')];
  const asked = commonConditions(ofRelease(both, '1.18.1'), ofRelease(both, 'mine'));
  assert.equal(asked.length, conditions);
  for (const { points } of asked) {
    const blocks = (side: string) => points.filter((one) => one.side === side).map(({ block }) => block);
    assert.deepEqual(blocks('A'), blocks('B'));
  }
  assert.throws(() => ofRelease(both, 'min'), /unknown release.*min \(did you mean mine\?\)/);
});

test('datasets are compared release by release, if they have one in common', () => {
  const [before, now] = [
    ofDataset('before', [...built('trixie'), ...built('sid')]),
    ofDataset('now', [...built('trixie'), ...built('mine')]),
  ];
  const asked = commonConditions(before, now);
  assert.deepEqual([...new Set(asked.map(({ configuration }) => configuration.debian_release))], ['trixie']);
  assert.equal(
    commonConditions(ofDataset('before', built('trixie')), ofDataset('now', built('mine'))).length,
    conditions,
  );
});

test('runs with new bytes and a fixed flush time are compared with earlier ones, with a warning', () => {
  const stating = (client: object, nodes: object | null) =>
    all.map((run) => {
      const client_settings = JSON.stringify({
        ...JSON.parse(run.configuration.client_settings ?? '{}'),
        ...client,
      });
      const node_settings = nodes && JSON.stringify(nodes);
      return { ...run, configuration: { ...run.configuration, client_settings, node_settings } };
    });
  const before = ofDataset('before', stating({}, null));
  const asked = commonConditions(before, ofDataset('now', stating({ padding: 'random' }, { flush_ms: 1 })));
  assert.equal(asked.length, conditions);
  assert.match(
    methodWarnings(asked),
    /^warning: A has constant padding.* B has random padding.*\nwarning: A has flushes to the real disk, and B has a fixed/,
  );
  assert.equal(
    methodWarnings(commonConditions(before, ofDataset('now', stating({ padding: 'constant' }, null)))),
    '',
  );
  const both = ofDataset('both', [...stating({}, null), ...stating({ padding: 'random' }, null)]);
  assert.match(methodWarnings(commonConditions(before, both)), /B has constant padding.* or random padding/);
  assert.deepEqual(commonConditions(before, ofDataset('slower', stating({}, { flush_ms: 10 }))), []);
});

test('two datasets share no block', () => {
  const asked = commonConditions(ofDataset('before', all), ofDataset('now', all));
  const blocks = asked.flatMap(({ points }) =>
    points.map(({ side, block }) => `${side} ${block.split('\n')[0]}`),
  );
  assert.deepEqual([...new Set(blocks)], ['A before', 'B now']);
});

test('a condition that only one dataset has is left out', () => {
  const calm = all.filter(({ configuration }) => configuration.fault === 'none');
  const asked = commonConditions(ofDataset('before', all), ofDataset('now', calm));
  assert.ok(asked.length > 0 && asked.every(({ configuration }) => configuration.fault === 'none'));
});

test('runs that verify their writes are compared with earlier runs that did not', () => {
  const verifying = all.map(({ configuration, ...run }) => {
    const settings = { ...JSON.parse(configuration.client_settings!), fresh_keys: true, final_reads: true };
    return { ...run, configuration: { ...configuration, client_settings: JSON.stringify(settings) } };
  });
  assert.equal(commonConditions(ofDataset('before', all), ofDataset('now', verifying)).length, conditions);
});
