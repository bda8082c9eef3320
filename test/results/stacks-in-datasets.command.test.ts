import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { datasetInfo } from '../../src/cli/dataset-info.js';
import { readDataPackage } from '../../src/dataset/datapackage.js';
import type { Dataset } from '../../src/dataset/open.js';
import { defaultTitle } from '../../src/dataset/title.js';
import databases from '../../src/figures/diagnostics/databases.js';
import everyRequest from '../../src/figures/diagnostics/every-request.js';
import outageAnatomy from '../../src/figures/diagnostics/outage-anatomy.js';
import { figures } from '../../src/figures/index.js';
import { captionsOf } from '../../src/figures/parts/figure.js';
import { cellsOf, isCell, type Matrix } from '../../src/format/matrix/matrix.js';
import { FINDINGS_TABLES } from '../../src/format/tables/index.js';
import { datasetPage } from '../../src/pages/readme/dataset-page.js';
import { summaryOfRuns } from '../../src/pages/report/summary.js';
import { countVerdicts } from '../../src/results/derived/verdict-counts.js';
import { runMetrics } from '../../src/results/performance/run-measures.js';
import { allRuns } from '../../src/results/runs/run.js';
import { commonConditions, ofRelease } from '../../src/workflows/compare/sides.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { fiveLosses } from '../helpers/data/made-up-stacks.js';
import { openDatasetOfLoads, queryFigure } from '../helpers/data/open-client.js';

const ODD_LABEL = `Bob's "db" <b> & _100%_`;

const openOneStack = (context: TestContext) =>
  openDatasetOfLoads(context, fiveLosses({ galera: { label: ODD_LABEL, hasLeader: false, lagMs: 150 } }));

const openMixed = (context: TestContext) =>
  openDatasetOfLoads(
    context,
    fiveLosses({
      dqlite: {},
      w1: { label: 'MongoDB', slowness: 2, losesWrites: true },
      majority: { label: 'MongoDB', slowness: 3 },
      galera: { label: 'Galera', hasLeader: false, slowness: 0.5 },
    }),
  );

const matrixOf = async (data: Dataset) => (await databases.query(data, {})) as Matrix;

test('nothing that is made from the runs of a stack speaks of dqlite', async (context) => {
  const data = await openOneStack(context);
  const { title, description, keywords } = await readDataPackage(data.folder);
  const texts = [title, defaultTitle(await allRuns(data)), await datasetInfo(data.folder), keywords.join()];
  for (const figure of figures) {
    const answer = await queryFigure(figure, data);
    if (answer) texts.push(captionsOf(figure, answer).long.replace(/\s/g, ' '));
  }
  assert.ok(texts.length >= 6, 'at least two figures are drawn');
  for (const text of texts) assert.ok(text.includes(ODD_LABEL), text);
  const page = await datasetPage(data);
  assert.ok(page.includes(`Bob's "db" \\<b> & \\_100%\\_`));
  assert.doesNotMatch([...texts, description, page].join('\n'), /dqlite/);
});

test('a system without a leader has a downtime for each loss, and no failover time', async (context) => {
  const data = await openOneStack(context);
  const rows = await FINDINGS_TABLES.recovery.rows(data);
  assert.deepEqual(
    rows.map((row) => [row['fault'], row['downtime, s'], row['failover time, s']]),
    [
      ['Network cut', '3.1', 'not measured'],
      ['Cut off from its peers', '5.1', 'not measured'],
      ['Freeze', '4.1', 'not measured'],
      ['Host failure', '2.1', 'not measured'],
      ['Crash', '1.1', 'not measured'],
    ],
  );
  assert.equal(cellsOf(await matrixOf(data)).length, 5);
});

test('a named node of a system with a leader has its failover time', async (context) => {
  const load: MadeUpLoad = {
    perS: 10,
    outage: { fromS: 2, toS: 6 },
    run: { fault: 'crash', target_role: 'node' },
  };
  const [row] = await FINDINGS_TABLES.recovery.rows(await openDatasetOfLoads(context, { named: load }));
  assert.equal(row!['failover time, s'], '2.0');
});

test('all systems stand under the same five losses, also two with one label, and one without a leader', async (context) => {
  const data = await openMixed(context);
  const systems = ['Galera', 'dqlite', 'MongoDB (w1)', 'MongoDB (majority)'];
  const matrix = await matrixOf(data);
  assert.deepEqual(
    matrix.rows.map(({ system }) => system),
    systems,
  );
  assert.deepEqual(
    matrix.rows.map(({ cells }) => cells.filter(isCell).length),
    [5, 5, 5, 5],
  );
  assert.match(JSON.stringify(databases.spec(matrix)), /on the leader.*"Galera".*no leader.*"dqlite"/);
  assert.match(databases.caption(matrix), /MongoDB \(w1\): 10 writes lost.*; Galera \(on a node\): down/);
  const panels = JSON.stringify(everyRequest.spec(await everyRequest.query(data, {})));
  for (const system of systems) assert.ok(panels.includes(system), system);
  const anatomy = outageAnatomy.caption(await outageAnatomy.query(data, {}));
  assert.match(anatomy, /Not drawn: 5 milder rows; Galera, which has no leader/);
  const counts = countVerdicts(await allRuns(data)).filter(({ scenario }) => scenario === 'killed');
  assert.deepEqual(
    counts.map(({ release }) => release),
    ['trixie', 'Galera', 'MongoDB (majority)', 'MongoDB (w1)'],
  );
});

test('two stacks are compared by the names of their files', async (context) => {
  const all = await runMetrics(await openMixed(context));
  assert.equal(commonConditions(ofRelease(all, 'w1'), ofRelease(all, 'majority')).length, 5);
});

test('a lost write is invalid under the model “none” only if the run states that writes stay', async (context) => {
  const lossy = (may_lose_writes: boolean | null): MadeUpLoad => ({
    durationS: 3,
    perS: 10,
    verify: { lost: { fromS: 1, toS: 2 } },
    run: { database: 'nats', database_label: 'NATS', consistency_expected: 'none', may_lose_writes },
  });
  const data = await openDatasetOfLoads(context, { a: lossy(false), b: lossy(true), c: lossy(null) });
  const runs = await allRuns(data);
  assert.deepEqual(
    runs.map(({ consistency }) => consistency),
    ['invalid', 'valid', 'valid'],
  );
  assert.match(runs[1]!.consistency_reason!, /which NATS allows/);
});

test('the lag of a stack’s load is stored, and flagged above 100 ms; its nodes keep their names', async (context) => {
  const load = (lagMs: number, recordedNode?: string): MadeUpLoad => ({
    durationS: 1,
    stack: { nodes: ['db-a', 'db-b'], lagMs, recordedNode },
  });
  const data = await openDatasetOfLoads(context, {
    a: load(100, 'db-b'),
    b: load(101),
    go: { durationS: 1 },
  });
  assert.deepEqual(
    await data.query(
      'SELECT DISTINCT run_id, load_lag_ms, run_flags, node FROM runs JOIN attempts USING (run_id) ORDER BY run_id',
    ),
    [
      { run_id: 'a', load_lag_ms: 100, run_flags: null, node: 'db-b' },
      { run_id: 'b', load_lag_ms: 101, run_flags: 'load_behind', node: null },
      { run_id: 'go', load_lag_ms: null, run_flags: null, node: 'raft1' },
    ],
  );
  assert.match(summaryOfRuns(await allRuns(data)), /The load itself fell behind in 1 run/);
});
