import assert from 'node:assert/strict';
import { test } from 'vitest';
import { writeFiles } from '../../tools/testing/logs.js';
import { runCli } from '../../tools/testing/run-cli.js';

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
    exitCode: 0,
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
