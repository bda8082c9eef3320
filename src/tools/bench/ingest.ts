import { join } from 'node:path';
import { madeUpOutput, writeOutputFiles } from '../testing/made-up-runs.js';
import { formatOutputFile } from '../testing/output-file.js';
import { run as benchAttempts, compareWithPandas } from './attempts.js';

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

/** Measures `ingest` on output files with as many operations as the 2022 evaluation had. Then runs the benchmark `attempts` too. */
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
  await compareWithPandas(outputFolder, PANDAS_SCRIPT, MAX_RATIO_TO_PANDAS);
  await benchAttempts(folder);
}

function madeUpFileText(operations: number): string {
  const errors = Math.round(operations * 0.03);
  return formatOutputFile(
    madeUpOutput(Math.round(operations) - errors, new Array(errors).fill('database is locked')),
  );
}
