import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { checkDataset } from '../../src/consistency/check-dataset.js';
import type { Dataset } from '../../src/dataset/open.js';
import databases from '../../src/figures/diagnostics/databases.js';
import everyRequest from '../../src/figures/diagnostics/every-request.js';
import outageAnatomy from '../../src/figures/diagnostics/outage-anatomy.js';
import { captionsOf, type Figure } from '../../src/figures/parts/figure.js';
import { failoverTables } from '../../src/format/failover/table.js';
import { judgeLimits } from '../../src/format/limits.js';
import { cellsOf, downtimeMatrix } from '../../src/format/matrix/matrix.js';
import { formatRunResults } from '../../src/format/run-results.js';
import { FINDINGS_TABLES } from '../../src/format/tables/index.js';
import { markdownTable } from '../../src/format/tables/markdown.js';
import { verdictSummary } from '../../src/format/verdict-summary.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { runTable } from '../../src/pages/report/content.js';
import { matrixTable } from '../../src/pages/report/matrix.js';
import { runGroups } from '../../src/pages/report/run-groups.js';
import { runViews } from '../../src/pages/report/run-view.js';
import { afterFile } from '../helpers/after-file.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';

/** The leader is killed at 5 s of 20, or of 25. 100 requests are due a second, and those in `failing` fail. */
const killed = (database: string, load: MadeUpLoad): MadeUpLoad => ({
  outage: { fromS: 5, toS: 5.2 },
  verify: {},
  ...load,
  run: { database, scenario: 'killed', fault: 'crash', target_role: 'leader' },
});
const data = await openDatasetOfLoads(afterFile, {
  // 14.96 s, until the load ends
  bound: killed('dqlite', { failing: { fromS: 5.035, toS: 20 } }),
  // 11.6 s. 100 writes are lost, and the last 7 are never read
  plain: killed('etcd', {
    durationS: 25,
    failing: { fromS: 5, toS: 16.595 },
    verify: { lost: { fromS: 1, toS: 3 }, unread: 7 },
  }),
});

async function figureTexts(figure: Figure, run?: string): Promise<string> {
  const answer = await figure.query(data, run ? { run } : {});
  return `${captionsOf(figure, answer).long}\n${JSON.stringify(figure.spec(answer))}`;
}

async function shownInTableOfRuns(dataset: Dataset, run: string, column: string): Promise<string> {
  const { names, rows, texts } = await runTable(dataset);
  const row = rows.findIndex(([id]) => id === run);
  return texts?.[column]?.[row] ?? String(rows[row]![names.indexOf(column)]);
}

const markdownOf = async (dataset: Dataset) => markdownTable(await FINDINGS_TABLES.recovery.rows(dataset));

/** Returns what each output prints that has room for the unit. */
async function outputsOf(run: string): Promise<Record<string, string>> {
  const matrix = await downtimeMatrix(data);
  const [view] = await runViews(data, [run], 100);
  return {
    'the answers of runs': await formatRunResults(data),
    'the table of failover': await failoverTables(data),
    'the limits': (await judgeLimits(data, { maxDisruptionS: 1, maxLost: 0 }, run)).text,
    'every-request': await figureTexts(everyRequest, run),
    databases: await figureTexts(databases),
    'outage-anatomy': await figureTexts(outageAnatomy),
    'the matrix of the page': matrixTable(matrix).text,
    'the trials of the page': JSON.stringify(await runGroups(data, cellsOf(matrix))),
    'the run on the page': view!.outcome,
  };
}

const plain = (text: string) => text.replace(/\s/g, ' ');

for (const { run, text, anyRounding } of [
  { run: 'bound', text: '≥ 14', anyRounding: /(≥ )?(?<![\d.])1[45](\.\d+)?(?= s\b)/g },
  { run: 'plain', text: '12', anyRounding: /(≥ )?(?<![\d.])1[12](\.\d+)?(?= s\b)/g },
])
  test(`every output prints the outage of the run “${run}” as ${text}`, async () => {
    for (const [name, output] of Object.entries(await outputsOf(run))) {
      // the page also tells where its time axis ends
      const told = plain(output)
        .replace(/until \d+ s/, '')
        .match(anyRounding);
      // a picture may only have room to say that service was not back
      const isOnlyNotBack = run === 'bound' && !told && /not recovered|still down/.test(output);
      if (!isOnlyNotBack) assert.deepEqual([...new Set(told)], [text], name);
    }
    for (const column of ['outage, s', 'downtime, s'])
      assert.equal(await shownInTableOfRuns(data, run, column), text);
    assert.ok((await markdownOf(data)).includes(`down for ${text} s | ${text} |`));
  });

test('every output prints lost writes as a bound if other writes were not read', async () => {
  const checked = [];
  for await (const one of checkDataset(data.folder)) checked.push(one);
  const outputs = {
    ...(await outputsOf('plain')),
    Markdown: await markdownOf(data),
    check: verdictSummary(checked),
  };
  for (const [name, output] of Object.entries(outputs)) {
    const told = plain(output).match(/(≥ )?\b100(?= (lost|writes lost|of \d))/g);
    assert.deepEqual([...new Set(told)], ['≥ 100'], name);
  }
  assert.equal(await shownInTableOfRuns(data, 'plain', 'lost writes'), '≥ 100');
});

test('the CSV file of the page keeps all digits', async () => {
  const { names, rows } = await runTable(data);
  assert.deepEqual(
    rows.map((row) => row[names.indexOf('downtime, s')]),
    [14.96, 11.6],
  );
});

test('every output prints lost writes that a file of requests cannot show as not measured', async (context) => {
  const folder = temporaryFolder(context);
  const [file, out] = [join(folder, 'log.csv'), join(folder, 'data')];
  const lines = Array.from({ length: 200 }, (_, i) => `${i / 10},2,${i >= 50 && i < 80 ? 'fail' : 'ok'}\n`);
  writeFileSync(file, `due_s,latency_ms,outcome\n${lines.join('')}`);
  await ingest({ paths: [file], out, fault: 'crash', injectAt: 5, scenario: 'killed' });
  await withDataset(out, async (own) => {
    assert.match(await formatRunResults(own), /Not measured: .*lost writes/);
    assert.match((await judgeLimits(own, { maxLost: 0 })).text, /inconclusive, because .*no keys/);
    assert.match(await failoverTables(own), /lost writes\ncrash .* not measured$/m);
    assert.match(await markdownOf(own), /lost writes \|\n.*\n.*\| not measured \|$/);
    assert.equal(await shownInTableOfRuns(own, 'log', 'lost writes'), 'not measured');
  });
});

test('no output says that no write was lost if writes could not be read', async (context) => {
  const unread = await openDatasetOfLoads(context, { unread: killed('etcd', { verify: { unread: 111 } }) });
  const checked = [];
  for await (const one of checkDataset(unread.folder)) checked.push(one);
  const outputs = {
    check: verdictSummary(checked),
    failover: await failoverTables(unread),
    Markdown: await markdownOf(unread),
    'the run on the page': (await runViews(unread, ['unread'], 100))[0]!.outcome,
    'the table of runs': await shownInTableOfRuns(unread, 'unread', 'lost writes'),
  };
  for (const [name, output] of Object.entries(outputs)) {
    assert.match(output, /111 (writes )?unreadable/, name);
    assert.doesNotMatch(output, /\b0 (lost|of)|no write lost/i, name);
  }
  assert.match(outputs.check, /^Unreadable, because .*read: timeout/m);
});
