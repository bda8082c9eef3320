import { appendFileSync, copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareWithPandas } from './attempts.js';
import { reportMetric } from './measure-commands.js';

const [FEW_ROWS, MANY_ROWS] = [1_000_000, 10_000_000];
const FILES = MANY_ROWS / FEW_ROWS;
/** The limit is for `MANY_ROWS`. With fewer rows, much of the time goes to starting the programs. */
const MAX_RATIO_TO_PANDAS = 2;

const PER_S = 10_000;
const CLIENTS = 16;
const OUTAGE = { fromS: 40, toS: 50 };
const FAULT = ['--fault', 'crash', '--inject-at', `${OUTAGE.fromS}`, '--lift-at', `${OUTAGE.toS}`];

const PANDAS_SCRIPT = `
import pathlib, sys
import pandas as pd
tables = [pd.read_csv(path) for path in pathlib.Path(sys.argv[1]).glob('*.csv')]
print(len(tables[0] if len(tables) == 1 else pd.concat(tables)))`;

/** Measures `ingest` on plain tables of requests: a small one, one of ten times the size, and ten small ones. pandas only reads them. */
export async function run(folder: string): Promise<void> {
  const [small, large, several] = [join(folder, 'small'), join(folder, 'large'), join(folder, 'several')];
  for (const one of [small, large, several]) mkdirSync(one);
  writeTable(join(small, 'requests.csv'), FEW_ROWS);
  writeTable(join(large, 'requests.csv'), MANY_ROWS);
  for (let i = 0; i < FILES; i++) copyFileSync(join(small, 'requests.csv'), join(several, `trial-${i}.csv`));
  const measure = (title: string, tables: string, maxRatio?: number) => {
    console.log(`\n${title}`);
    return compareWithPandas(
      tables,
      PANDAS_SCRIPT,
      maxRatio,
      '--keep-copies',
      '--scenario',
      'outage',
      ...FAULT,
    );
  };
  const { s: smallS } = await measure('1 million rows', small);
  for (const [title, tables] of Object.entries({ 'one file': large, [`${FILES} files`]: several })) {
    const { s } = await measure(`10 million rows in ${title}`, tables, MAX_RATIO_TO_PANDAS);
    reportMetric('time/1 million rows', s / smallS, '×', FILES);
  }
}

const ROWS_PER_WRITE = 100_000;

function writeTable(path: string, rows: number): void {
  writeFileSync(path, 'due_s,latency_ms,kind,outcome,client\n');
  for (let first = 0; first < rows; first += ROWS_PER_WRITE)
    appendFileSync(path, Array.from({ length: ROWS_PER_WRITE }, (_, i) => lineOf(first + i)).join(''));
}

/** Requests come at random and have a long tail of latencies, because regular numbers would be too easy to sort and to compress. */
function lineOf(number: number): string {
  const dueS = (number + Math.random()) / PER_S;
  const kind = Math.random() < 0.5 ? 'read' : 'write';
  const latencyMs = (kind === 'read' ? 0.5 : 2) / Math.sqrt(1 - Math.random());
  const outcome = dueS >= OUTAGE.fromS && dueS < OUTAGE.toS ? 'fail' : 'ok';
  return `${dueS.toFixed(6)},${latencyMs.toFixed(3)},${kind},${outcome},${number % CLIENTS}\n`;
}
