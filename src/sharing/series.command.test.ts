import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { withDataset } from '../open/dataset.js';

const cwd = temporaryFolder(afterFile);

async function run(command: string, expectedStatus = 0): Promise<string> {
  const { exitCode, all } = await runCli(command.split(' '), { cwd });
  assert.equal(exitCode, expectedStatus, all);
  return all;
}

/** Each trial lasts a minute, and is at zero from 20 s on for its gap. */
async function ingestTrials(name: string, gapsS: readonly number[]): Promise<void> {
  const rows = gapsS.flatMap((gapS, i) =>
    Array.from(
      { length: 60 },
      (_, second) => `${i + 1},${second},${second >= 20 && second < 20 + gapS ? 0 : 1000}\n`,
    ),
  );
  writeFileSync(join(cwd, `${name}.csv`), `trial,time_s,throughput\n${rows.join('')}`);
  await run(`ingest ${name}.csv --fault crash --role leader --inject-at 20 --out ${name}`);
}

beforeAll(async () => {
  await ingestTrials('quick', [3, 4, 5]);
  await ingestTrials('slow', [19, 20, 21]);
});

test('series survive a merge, a package and an upgrade, in a format that earlier releases refuse', async () => {
  await run('dataset merge quick slow --names quick,slow --out both');
  await run('dataset pack both both.tar');
  await run('dataset unpack both.tar --out sent');
  await run('dataset upgrade sent');
  await run('dataset verify sent');
  const sql = `SELECT campaign, count(*) AS intervals, count(*) FILTER (throughput_per_s = 0) AS zeros
    FROM series JOIN runs USING (run_id) GROUP BY campaign ORDER BY campaign`;
  assert.deepEqual(await withDataset(join(cwd, 'sent'), (data) => data.query(sql)), [
    { campaign: 'quick', intervals: 180, zeros: 12 },
    { campaign: 'slow', intervals: 180, zeros: 60 },
  ]);
});

test('a subset has the series of its runs', async () => {
  await run('dataset subset quick --run trial-1 --out first');
  assert.match(await run('dataset info first'), /\b60 intervals of time series/);
});

test('a package has the series and their summary', async () => {
  await run('dataset pack quick kept.tar');
  await run('dataset unpack kept.tar --out kept');
  const { resources } = await readDataPackage(join(cwd, 'kept'));
  const tables = resources.map(({ name }) => name).filter((name) => name.includes('series'));
  assert.deepEqual(tables, ['series', 'series_summary']);
});

test('summary has the mean time at zero of the trials', async () => {
  assert.match(await run('summary --data quick'), /requests +3 .* 4\.0+ ± 2\.\d/);
});

test('beyond five runs, the terminal has the configurations and only the worst runs', async () => {
  await ingestTrials('many', [0, 0, 0, 0, 0, 0, 14]);
  const options = '--data many.csv --fault crash --role leader --inject-at 20';
  for (const command of ['summary', 'figures --only timeline --out drawn']) {
    const text = await run(`${command} ${options}`);
    assert.deepEqual(text.match(/^trial-\d/gm), ['trial-7']);
    assert.match(text, /requests +7 .* 2\.0+ ± 4\.\d/);
  }
  assert.match(await run('summary --data many --format markdown'), /trial-1/);
  assert.match(await run('check --data many --max-disruption 5s', 1), /trial-7.*14 s/);
});

test('of many runs with an outage, the five longest are listed', async () => {
  await ingestTrials('varied', [1, 7, 2, 6, 3, 5, 4]);
  const text = await run('summary --data varied');
  assert.deepEqual(text.match(/(?<=trial-)\d(?= )/g)?.sort(), ['2', '4', '5', '6', '7']);
});

test('compare finds the longer time at zero', async () => {
  assert.match(await run('compare quick slow --fail-if-worse', 1), /longest gap.*5\.0+×.*worse/s);
});

test('check names the series that it cannot judge', async () => {
  assert.match(await run('check --data quick', 1), /lost writes not measured: it is a time series/);
});
