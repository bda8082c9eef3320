import { join } from 'node:path';
import { type Duck, withSettings } from '../dataset/duck.js';
import { TABLES } from '../dataset/schema.js';
import { readAttempts } from './attempts.js';
import { readHistories } from './histories/read.js';
import { readLogs } from './logs/index.js';
import { readOperations } from './operations.js';
import type { RunToIngest } from './run.js';
import { stateBenchmarkFaults } from './stated-fault.js';

/** Writes the tables `attempts` and `operations` into the folder of a dataset, and completes the runs with what their requests reveal. */
export function readRequests(duck: Duck, runs: readonly RunToIngest[], folder: string, signal?: AbortSignal) {
  const attemptsFile = join(folder, TABLES.attempts.file);
  const operationsFile = join(folder, TABLES.operations.file);
  // each reader may replace the file of attempts, and DuckDB remembers the footer of a file by its name
  return withSettings(duck, { parquet_metadata_cache: 'false' }, async () => {
    const attempts = await readAttempts(duck, runs, attemptsFile, signal);
    const logs = await readLogs(duck, runs, attemptsFile, signal);
    const histories = await readHistories(duck, runs, attemptsFile, signal);
    const facts = new Map([...attempts.facts, ...logs.facts, ...histories.facts]);
    const benchmarkSources = await readOperations(
      duck,
      runs.filter(({ totals, isSliced }) => !totals && !isSliced),
      operationsFile,
      facts,
      signal,
    );
    await stateBenchmarkFaults(duck, runs, operationsFile);
    return {
      sources: [...attempts.sources, ...logs.sources, ...histories.sources, ...benchmarkSources],
      notes: [...logs.notes, ...histories.notes],
      columns: logs.columns,
    };
  });
}
