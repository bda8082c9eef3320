import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { glanceOf, lostOf } from '../answers/failover/glance.js';
import { glanceNotes } from '../answers/failover/glance-notes.js';
import type { MadeUpLoad } from '../tools/testing/made-up-client.js';
import { fiveLosses } from '../tools/testing/made-up-stacks.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import { layoutAt, textProblems } from '../tools/testing/text-boxes.js';
import atAGlance from './at-a-glance.js';

/** After the five faults, a system is down for 1 to 5 times its slowness, and 1 s more. The runs end 18 s after the fault. */
const THREE = fiveLosses({
  postgres: { slowness: 2, losesWrites: true },
  valkey: { label: 'Valkey with Sentinel', slowness: 4.5 },
  etcd: { slowness: 1 },
});

const glance = async (t: TestContext, loads: Record<string, MadeUpLoad> = THREE) =>
  glanceOf(await openDatasetOfLoads(t, loads));

test('the system that is back soonest after a crash comes first, and “not back” is no number', async (t) => {
  const { systems, faults, cells } = await glance(t);
  const rowOf = (system: string) => cells.filter((one) => one.system === system).map(({ text }) => text);
  assert.deepEqual(faults, ['Crash', 'Host failure', 'Network cut', 'Freeze', 'Cut off from its peers']);
  assert.deepEqual(systems, ['etcd', 'PostgreSQL', 'Valkey with Sentinel']);
  assert.deepEqual(rowOf('etcd'), ['2.0 s', '3.0 s', '4.0 s', '5.0 s', '6.0 s']);
  assert.deepEqual(rowOf('Valkey with Sentinel').slice(-2), ['still down', 'still down']);
});

test('lost writes are seconds of writes in the worst fault, and “none” needs every write to be read back', async (t) => {
  const { verify: _, ...unread } = THREE['frozen-valkey']!;
  const shown = await glance(t, { ...THREE, 'frozen-valkey': unread });
  // the writes of 20 s are acknowledged, if late, and those of 1 s are lost
  assert.deepEqual(
    shown.systems.map((system) => lostOf(shown, system).lost),
    ['none', '1.0 s', 'unclear'],
  );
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
    cells.map(({ text, marks }) => text + marks),
    ['3.0 s+', 'still down'],
  );
});

test('no cell leads with 0.0 s if a trial never came back', async (t) => {
  const load = THREE['killed-etcd']!;
  const trials = [2, 2, 30].map((toS, i) => [
    `t${i}`,
    { ...load, outage: { fromS: 2, toS }, run: { ...load.run, trial: i + 1 } },
  ]);
  const { cells } = await glance(t, Object.fromEntries(trials));
  assert.equal(cells[0]!.text, 'still down');
});

test('a row names its client, and how PostgreSQL is run', async (t) => {
  const { cells } = await glance(t);
  assert.equal(cells.find(({ system }) => system === 'PostgreSQL')?.setup, 'pgx; Patroni, asynchronous');
});

test('a cell is marked if only its runs are flagged', async (t) => {
  const late = fiveLosses({ valkey: { label: 'Valkey with Sentinel', slowness: 4.5, lagMs: 300 } });
  const { cells } = await glance(t, { ...THREE, 'killed-valkey': late['killed-valkey']! });
  assert.deepEqual(
    cells.filter(({ marks }) => marks.includes('†')).map(({ system, fault }) => [system, fault]),
    [['Valkey with Sentinel', 'Crash']],
  );
});

test('the notes say what was hit and how, and why a cell is flagged', async (t) => {
  const loads = fiveLosses({ etcd: {}, galera: { label: 'Galera', hasLeader: false, lagMs: 300 } });
  assert.deepEqual(glanceNotes(await glance(t, loads)).slice(1), [
    'Faults hit the leader (Galera: one node).',
    'Crash: the process is killed.',
    'Host failure: killed, and its address falls silent.',
    'Network cut: all its packets are dropped.',
    'Freeze: paused, with open connections.',
    'Cut off from its peers: clients still reach it.',
    '† in some trials, the load fell behind its schedule',
  ]);
});

test('the notes say how much of a power cut’s time is the fault’s own', async (t) => {
  const load = THREE['killed-etcd']!;
  const cut = { ...load, run: { ...load.run, scenario: 'power-cut', fault: 'power-cut', lift_at_s: 3.5 } };
  assert.deepEqual(glanceNotes(await glance(t, { load, cut })).slice(1), [
    'Faults hit the leader.',
    'Crash: the process is killed.',
    'Power cut: all nodes; the time includes the 1.5 s that they are off.',
  ]);
});

test('the notes say for how long a system was not back', async (t) => {
  assert.ok(
    glanceNotes(await glance(t)).includes(
      'still down: still failing when trials ended, 18 s after the fault',
    ),
  );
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

test('the cell of the fault that lost writes has their time', async (t) => {
  const { texts } = await layoutAt(atAGlance.spec(await glance(t), 400), 400);
  assert.equal(texts.filter(({ text }) => text.includes('lost 1.0 s')).length, 1);
});

test('a cell that is too narrow for the time still says that it lost data', async (t) => {
  const shown = await glance(t);
  const cells = shown.cells.map((one) => (one.lostS > 0 ? { ...one, lost: '≥ 0.007 s' } : one));
  const { texts } = await layoutAt(atAGlance.spec({ ...shown, cells }, 320), 320);
  assert.equal(texts.filter(({ text }) => text.includes('lost data')).length, 1);
});

test('no texts overlap, in a column or on a page', async (t) => {
  const shown = await glance(t);
  for (const widthPx of [320, 672])
    assert.deepEqual(textProblems(await layoutAt(atAGlance.spec(shown, widthPx), widthPx)), []);
});
