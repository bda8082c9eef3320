import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { parse } from 'yaml';
import { afterFile } from '../../../test/helpers/after-file.js';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { withDataset } from '../../open/dataset.js';

const RUNS = `run_id,fault,role,op,tps
a,none,,read,100
b,none,,read,50
b,none,,write,10
c,flood,leader,write,5
d,flood,follower,write,9
e,flood,leader,,FAILED
`;
const parent = await ingestLogs(
  afterFile,
  { 'runs.csv': RUNS },
  { title: 'Floods & {fires}', contributors: ['A Lab'] },
);
await runCli(['dataset', 'describe', parent, '--data-version', '2.1.0', '--doi', '10.5281/zenodo.1']);

async function subset(where: string, from = parent) {
  const out = join(temporaryFolder(afterFile), 'Leader Writes');
  return { out, ...(await runCli(['dataset', 'subset', from, '--where', where, '--out', out])) };
}

test('--where selects by the columns of runs and performance, and counts the runs that it cannot judge', async () => {
  const { out, stderr } = await subset("target_role <> 'follower' and kind = 'write' -- a comment");
  const runs = await withDataset(out, (data) =>
    data.query('select throughput_per_s from performance order by all'),
  );
  assert.deepEqual(runs, [{ throughput_per_s: 5 }, { throughput_per_s: 10 }, { throughput_per_s: 50 }]);
  assert.match(stderr, /leaves out 1 run without results/);
});

test('--where warns of a dropped baseline, and explains a mistake', async () => {
  assert.match((await subset("target_role = 'leader'")).stderr, /to --where: or fault = 'none'/);
  assert.match((await subset("role = 'leader'")).stderr, /--where: .*"role".*Expected: a condition/s);
  assert.match((await subset('false')).stderr, /no run matches/);
});

test('in a merged dataset, --where asks which source is meant, and each answer works', async () => {
  const theirs = await ingestLogs(afterFile, { 'theirs.csv': 'fault,tps\nnone,7\n' });
  const both = join(temporaryFolder(afterFile), 'both');
  await runCli(['dataset', 'merge', parent, theirs, '--names', 'ours,theirs', '--out', both]);
  const runCount = async (where: string, from: string) =>
    withDataset((await subset(where, from)).out, async (data) => (await data.query('from runs')).length);

  assert.match((await subset("SOURCE <> 'theirs'", both)).stderr, /which source.*campaign.*runs\.source/);
  assert.equal(await runCount("campaign <> 'theirs'", both), 5);
  assert.equal(await runCount("performance.source = 'theirs'", both), 1);
  assert.equal(await runCount("runs.source = 'imported' and run_id <> 'source'", both), 6);
  assert.equal(await runCount("source = 'imported'", both), 6);
  assert.equal(await runCount("runs.source = 'imported' and performance.source = 'theirs'", both), 1);

  const named = join(temporaryFolder(afterFile), 'named');
  await runCli(['dataset', 'merge', parent, theirs, '--names', 'ours,measured', '--out', named]);
  assert.match((await subset("source <> 'measured'", named)).stderr, /which source/);
});

test('the package of a subset has its own name, and cites its parent once, even if it is packed again', async () => {
  const { out } = await subset("kind = 'write'");
  await runCli(['dataset', 'upgrade', out]);
  assert.match((await runCli(['dataset', 'pack', out, `${out}1.tar`])).stdout, /into leader-writes\//);
  await runCli(['dataset', 'unpack', `${out}1.tar`]);
  await runCli(['dataset', 'pack', `${out}1`, `${out}2.tar`]);
  await runCli(['dataset', 'unpack', `${out}2.tar`]);
  const read = (file: string) => readFileSync(join(`${out}2`, file), 'utf8');
  const [own = '', ofParent = '', ...others] = read('README.md').match(/^@misc\{.*?^\}/gms) ?? [];
  assert.match(own, /^@misc\{leader-writes,.*\(subset\).*version 1\.0\.0/s);
  assert.match(ofParent, /\{\{A Lab\}\}.*Floods \\& \\textbraceleft\{\}fires.*version 2\.1\.0.*zenodo\.1/s);
  assert.deepEqual(others, []);
  assert.equal(read('README.md').match(/It has runs from/g)?.length, 1);
  assert.equal(parse(read('CITATION.cff')).references[0].version, '2.1.0');
});
