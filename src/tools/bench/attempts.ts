import { join } from 'node:path';
import { madeUpClient } from '../../../test/helpers/data/made-up-client.js';
import { writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { compareCommands, ownCommand, PYTHON, reportMetric } from './measure-commands.js';

const RUNS = 90;
const MAX_RATIO_TO_PANDAS = 2.5;
const MAX_MB = 900;

export const READ_ATTEMPTS_SCRIPT = `
import pathlib, sys
import pandas as pd
print(len(pd.concat([pd.read_csv(path, comment='#', low_memory=False) for path in pathlib.Path(sys.argv[1]).rglob('attempts.csv')])))`;

/** Measures `ingest` with as many attempts as `npm run reproduce` makes. `ingest` also checks consistency; pandas only reads. */
export async function run(folder: string): Promise<void> {
  const captures = join(folder, 'captures');
  const load = madeUpClient({ durationS: 1.6, perS: 27_000, arrivals: 'closed', writeMs: 0.15 });
  for (let i = 0; i < RUNS; i++) writeCapture(join(captures, `run-${i}`), load);
  await compareWithPandas(captures, READ_ATTEMPTS_SCRIPT, MAX_RATIO_TO_PANDAS);
}

/** Times `ingest` against a pandas script that reads the same folder, and checks the peak memory of `ingest`. `options` are for `ingest`. */
export async function compareWithPandas(
  folder: string,
  script: string,
  maxRatio?: number,
  ...options: string[]
): Promise<void> {
  const usage = await compareCommands(
    ownCommand('ingest', folder, '--out', `${folder}-data`, ...options),
    { pandas: [PYTHON, '-c', script, folder] },
    maxRatio,
  );
  reportMetric('memory of ingest', usage.peak_MB, 'MB', MAX_MB);
}
