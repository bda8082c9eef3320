import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import atAGlance from '../../src/figures/diagnostics/at-a-glance.js';
import { glanceOf } from '../../src/format/failover/glance.js';
import { glanceNotes } from '../../src/format/failover/glance-notes.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { fiveLosses } from '../helpers/data/made-up-stacks.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

/** After the five faults, a system is down for 1 to 5 times its slowness, and 1 s more. The runs end 18 s after the fault. */
const THREE = fiveLosses({
  postgres: { slowness: 2, losesWrites: true },
  valkey: { label: 'Valkey with Sentinel', slowness: 4.5 },
  etcd: { slowness: 1 },
});

const glance = async (t: TestContext, loads: Record<string, MadeUpLoad> = THREE) =>
  glanceOf(await openDatasetOfLoads(t, loads));

const textsOf = async (answer: unknown) =>
  (await layoutAt(atAGlance.spec(answer, 672), 672)).texts.map(({ text }) => text);

test('the system that is back soonest after a crash comes first, and an outage without an end is a lower bound', async (t) => {
  const { systems, faults, cells } = await glance(t);
  const rowOf = (system: string) => cells.filter((one) => one.system === system).map(({ text }) => text);
  assert.deepEqual(faults, ['Crash', 'Host failure', 'Network cut', 'Freeze', 'Cut off from its peers']);
  assert.deepEqual(systems, ['etcd', 'PostgreSQL', 'Valkey with Sentinel']);
  assert.deepEqual(rowOf('etcd'), ['2.0', '3.0', '4.0', '5.0', '6.0']);
  assert.deepEqual(rowOf('Valkey with Sentinel').slice(-2), ['≥ 18', '≥ 18']);
});

test('lost writes are counted, and a system whose writes were not all read back says so', async (t) => {
  const { verify: _, ...unread } = THREE['frozen-valkey']!;
  const shown = await glance(t, { ...THREE, 'frozen-valkey': unread });
  const texts = await textsOf(shown);
  assert.deepEqual(
    texts.filter((text) => text.includes('lost')),
    ['10 lost'],
  );
  assert.match(texts.join(' '), /Valkey with Sentinel ioredis 6\.2\.0,? unverified writes/);
  assert.match(atAGlance.caption(shown), /lost by PostgreSQL\..*verified \(Valkey with Sentinel\)/);
});

test('a cell has the mean of the trials that came back, unless most did not', async (t) => {
  const trials = (name: string, endsS: number[]) =>
    endsS.map((toS, i) => {
      const load = THREE[name]!;
      return [`${name}-t${i}`, { ...load, outage: { fromS: 2, toS }, run: { ...load.run, trial: i + 1 } }];
    });
  const loads = [...trials('killed-etcd', [4, 6, 30]), ...trials('frozen-etcd', [4, 30, 30])];
  const { cells } = await glance(t, Object.fromEntries(loads));
  assert.deepEqual(
    cells.map(({ text, unrecoveredS, warnings }) => [text, unrecoveredS.length, ...warnings]),
    [
      ['3.0', 1],
      ['≥ 18', 2, '2 still down'],
    ],
  );
});

test('no cell leads with 0.0 s if a trial never came back', async (t) => {
  const load = THREE['killed-etcd']!;
  const trials = [2, 2, 30].map((toS, i) => [
    `t${i}`,
    { ...load, outage: { fromS: 2, toS }, run: { ...load.run, trial: i + 1 } },
  ]);
  const { cells } = await glance(t, Object.fromEntries(trials));
  assert.equal(cells[0]!.text, '≥ 18');
});

test('a row names its client, and how PostgreSQL is run', async (t) => {
  const { cells } = await glance(t);
  assert.equal(cells.find(({ system }) => system === 'PostgreSQL')?.setup, 'pgx; Patroni, asynchronous');
});

test('a cell is marked if only its runs are flagged', async (t) => {
  const late = fiveLosses({ valkey: { label: 'Valkey with Sentinel', slowness: 4.5, lagMs: 300 } });
  const shown = await glance(t, { ...THREE, 'killed-valkey': late['killed-valkey']! });
  assert.deepEqual(
    (await textsOf(shown)).filter((text) => text.includes('†')),
    ['5.5†'],
  );
  assert.match(atAGlance.caption(shown), /†: in some trials, the load fell behind its schedule/);
});

test('the notes say what was hit and how', async (t) => {
  const loads = fiveLosses({ etcd: {}, galera: { label: 'Galera', hasLeader: false, lagMs: 300 } });
  assert.deepEqual(glanceNotes(await glance(t, loads)), [
    'Faults hit the leader (Galera: one node).',
    'Crash: the process is killed.',
    'Host failure: killed, and its address falls silent.',
    'Network cut: all its packets are dropped.',
    'Freeze: paused, with open connections.',
    'Cut off from its peers: clients still reach it.',
  ]);
});

test('the notes say how much of a power cut’s time is the fault’s own', async (t) => {
  const load = THREE['killed-etcd']!;
  const cut = { ...load, run: { ...load.run, scenario: 'power-cut', fault: 'power-cut', lift_at_s: 3.5 } };
  assert.deepEqual(glanceNotes(await glance(t, { load, cut })), [
    'Faults hit the leader.',
    'Crash: the process is killed.',
    'Power cut: all nodes; the time includes the 1.5 s that they are off.',
  ]);
});

test('among many systems, one that only changes the settings of another has no row', async (t) => {
  const names = [...'abcdefgh', 'a-tuned'];
  const loads = Object.entries(fiveLosses(Object.fromEntries(names.map((name) => [name, { label: name }]))));
  const { systems, variants } = await glance(
    t,
    Object.fromEntries(loads.filter(([id]) => id.startsWith('killed'))),
  );
  assert.deepEqual([systems.toSorted(), variants], [[...'abcdefgh'], ['a-tuned']]);
});

test('two releases of a database have a row each', async (t) => {
  const load = fiveLosses({ dqlite: {} })['killed-dqlite']!;
  const of = (debian_release: string, database_version: string) => ({
    ...load,
    run: { ...load.run, debian_release, database_version },
  });
  const { systems } = await glance(t, { old: of('bookworm', '1.11.1'), new: of('trixie', '1.18.1') });
  assert.deepEqual(systems.toSorted(), ['dqlite 1.11.1', 'dqlite 1.18.1']);
});

test('a system whose runs all failed keeps its row, and says so', async (t) => {
  const run = { ...THREE['killed-postgres']!.run, status: 'failed', failure: 'no_leader' } as const;
  const shown = await glance(t, { good: THREE['killed-etcd']!, bad: { ...THREE['killed-postgres'], run } });
  assert.match((await textsOf(shown)).join(' '), /PostgreSQL 1 run failed/);
});

test('a single system has a row for each fault', async (t) => {
  const shown = await glance(t, fiveLosses({ etcd: {} }));
  assert.match((await textsOf(shown)).join(' '), /Crash 2\.0 Host failure 3\.0 .* No write lost\./);
});

test('no texts overlap, in a column or on a page', async (t) => {
  const shown = await glance(t);
  for (const widthPx of [320, 672])
    assert.deepEqual(textProblems(await layoutAt(atAGlance.spec(shown, widthPx), widthPx)), []);
});

test('an outage that ends with its fault is a dashed bar in the colour of the role', async (t) => {
  const load = THREE['frozen-etcd']!;
  const shown = await glance(t, { load });
  const cells = shown.cells.map((cell) => ({ ...cell, warnings: ['until lifted'] }));
  const lifted = JSON.stringify(atAGlance.spec({ ...shown, cells }));
  assert.match(lifted, /"type":"rect","color":"\$leader"[^}]*strokeDash/);
  assert.match(lifted, /Until the fault was removed/);
  assert.doesNotMatch(JSON.stringify(atAGlance.spec(shown)), /strokeDash/);
});
