import assert from 'node:assert/strict';
import { test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { runCli } from '../../../test/helpers/run-cli.js';

const trials = (configuration: string, perS: number) =>
  [1, 1.01, 0.99].map((noise) => `${configuration},${perS * noise}\n`).join('');
const HEADER = 'workload,value_bytes,throughput_per_s\n';
const FILES = {
  'all.csv':
    HEADER +
    trials('scan,100', 100) +
    trials('scan,4096', 50) +
    trials('get,100', 1000) +
    trials('get,4096', 500),
  'get.csv': HEADER + trials('get,100', 1000) + trials('get,4096', 250),
  'one.csv': HEADER + trials('get,4096', 500),
};

test.for([
  {
    args: ['all.csv', 'get.csv'],
    exitCode: 1,
    result: /worse than all in 1 of 2 rows, better in 0, the same in 1/,
  },
  {
    args: ['one.csv', 'all.csv'],
    exitCode: 0,
    result: /worse than one in 0 of 1 rows, better in 0, the same in 1/,
  },
  {
    args: ['all.csv', 'one.csv', '--query', 'from data'],
    // B lacks three of A's configurations
    exitCode: 1,
    result: /0 of 1 rows, better in 0, the same in 1/,
  },
])(
  'a column that is constant in one file still matches configurations: $args',
  async ({ args, exitCode, result }, context) => {
    const compared = await runCli(['compare', ...args, '--fail-if-worse'], {
      cwd: writeFiles(context, FILES),
    });
    assert.equal(compared.exitCode, exitCode, compared.all);
    assert.match(compared.stdout, result);
    assert.match(compared.stdout, /Only in all, so not compared:.*scan/s);
  },
);

const table = (columns: string, ...rows: string[]) => `${columns},throughput_per_s\n${rows.join('')}`;

test.for([
  {
    name: 'a constant that B does not have is no parameter',
    a: table('version,workers', trials('v1,1', 100), trials('v1,8', 800)),
    b: table('version,workers', trials('v2,1', 50), trials('v2,8', 400), trials('v2-tuned,8', 900)),
    result: /worse than a in 1 of 1 rows/,
  },
  {
    name: 'a constant 0.5 matches that value of B',
    a: table('skew', trials('0.5', 100)),
    b: table('skew', trials('0.5', 50), trials('0.9', 100)),
    result: /worse than a in 1 of 1 rows/,
  },
  {
    name: 'version 1.10 does not match 1.1',
    a: table('version', trials('1.10', 25), trials('1.2', 100)),
    b: table('version', trials('1.1', 50), trials('1.2', 50)),
    result: /worse than a in 1 of 1 rows.*Only in a.*version=1\.10/s,
  },
])('$name', async ({ a, b, result }, context) => {
  const cwd = writeFiles(context, { 'a.csv': a, 'b.csv': b });
  const compared = await runCli(['compare', 'a.csv', 'b.csv'], { cwd });
  assert.match(compared.all, result);
});

test('a column that differs among the trials of A is no parameter of A', async (context) => {
  const cwd = writeFiles(context, {
    'a/run1.csv': table('workers,skew', '1,0.9137,101\n'),
    'a/run2.csv': table('workers,skew', '1,0.8712,102\n'),
    'a/run3.csv': table('workers,skew', '1,0.9544,103\n'),
    'b.csv': table('workers,skew', '1,0.9137,50\n1,0.5,51\n', '8,0.9137,49\n8,0.5,100\n'),
  });
  await runCli('ingest a --out measured --fault none --columns parameters=none'.split(' '), { cwd });
  const compared = await runCli(['compare', 'measured', 'b.csv', '--fault', 'none'], { cwd });
  assert.match(compared.stderr, /measured and b cannot be compared/);
});
