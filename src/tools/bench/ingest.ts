import { join } from 'node:path';
import { mock } from 'node:test';
import { madeUpClient } from '../../../test/helpers/data/made-up-client.js';
import { madeUpOutput, writeCapture, writeOutputFiles } from '../../../test/helpers/data/made-up-runs.js';
import { formatOutputFile } from '../../../test/helpers/data/output-file.js';
import { duckdb } from '../../common/bundled/duckdb.js';
import { ingest } from '../../ingest/ingest.js';
import { run as benchAttempts, compareWithPandas, READ_ATTEMPTS_SCRIPT } from './attempts.js';
import { reportMetric } from './measure-commands.js';

const RUNS = 50;
const WORKERS = 9;
const OPERATIONS = 12_000_000;
const MAX_RATIO_TO_PANDAS = 1.8;

/** The fastest way to read the same files with pandas. Unlike `ingest`, it validates nothing and writes nothing. */
const PANDAS_SCRIPT = `
import io, pathlib, sys
import pandas as pd
def read(path):
    measured, errors = path.read_bytes().split(b'\\n\\nerrors\\n')
    ok = pd.read_csv(io.BytesIO(measured), sep=' ', skiprows=6, header=None, names=['start_ns', 'ms'])
    lines = errors.decode().split('\\n')[:-2]
    return pd.concat([ok, pd.DataFrame({'start_ns': [int(l[:19]) for l in lines], 'error': [l[20:] for l in lines]})]).assign(file=str(path))
print(len(pd.concat([read(path) for path in pathlib.Path(sys.argv[1]).glob('*/*')])))`;

/** Measures `ingest` on output files with as many operations as the 2022 evaluation had. Then on many captures, and on a small one. */
export async function run(folder: string): Promise<void> {
  const outputFolder = join(folder, 'results');
  const [reads, writes] = [madeUpFileText(OPERATIONS / RUNS / WORKERS - 1000), madeUpFileText(1000)];
  for (let i = 0; i < RUNS; i++) {
    const files = Array.from({ length: WORKERS }, (_, worker) => [
      [`${worker}-query-1700000060`, reads],
      [`${worker}-exec-1700000060`, writes],
    ]);
    writeOutputFiles(join(outputFolder, `run-${i}`), Object.fromEntries(files.flat()));
  }
  await compareWithPandas(outputFolder, PANDAS_SCRIPT, MAX_RATIO_TO_PANDAS, '--keep-copies');
  await benchAttempts(folder);
  await benchSmallRun(folder);
}

/** One small run shows the fixed cost of an ingest, which every test and every `figures --data FILE` pays. */
async function benchSmallRun(folder: string): Promise<void> {
  const captures = join(folder, 'small');
  const crash = { fault: 'crash', target_role: 'leader' } as const;
  writeCapture(join(captures, 'run'), madeUpClient({ outage: { fromS: 5, toS: 9 }, verify: {}, run: crash }));
  console.log('One small run:');
  await compareWithPandas(captures, READ_ATTEMPTS_SCRIPT);
  reportMetric(
    'calls of DuckDB',
    await countStatements(() => ingest({ paths: [captures], out: `${captures}-data` })),
    'statements',
  );
}

async function countStatements(work: () => Promise<unknown>): Promise<number> {
  const { prototype } = duckdb.DuckDBConnection;
  const spies = (['run', 'stream', 'prepare'] as const).map((name) => mock.method(prototype, name));
  await work();
  const count = spies.reduce((sum, spy) => sum + spy.mock.callCount(), 0);
  mock.reset();
  return count;
}

function madeUpFileText(operations: number): string {
  const errors = Math.round(operations * 0.03);
  return formatOutputFile(
    madeUpOutput(Math.round(operations) - errors, new Array(errors).fill('database is locked')),
  );
}
