import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { finished } from 'node:stream/promises';
import { run } from 'node:test';
import { dot, spec } from 'node:test/reporters';
import { SHORT_PROCESS_V8_FLAGS } from '../../common/v8-flags.js';
import { type Batch, WITH_CLUSTERS } from './kinds.js';

export class Counts {
  passed = 0;
  failed = 0;
  skipped = 0;

  get ok(): boolean {
    return this.failed === 0 && this.passed > 0;
  }

  toString(): string {
    return `${this.passed} passed, ${this.failed} failed, ${this.skipped} skipped`;
  }
}

/** Runs each file of a batch in its own process, and adds the results to `counts`. */
export async function runFiles(
  { kind, files }: Batch,
  counts: Counts,
  signal: AbortSignal,
  show: 'all' | 'failures' = 'all',
): Promise<void> {
  // node:test adds a listener for each file, and Node would warn of a leak if there are more than ten
  setMaxListeners(0, signal);
  const results = run({
    files: [...files],
    // a machine is too slow for two clusters at once
    concurrency: kind === 'long' || WITH_CLUSTERS.includes(kind) ? 1 : availableParallelism(),
    timeout: (kind === 'long' ? 180 : 10) * 60_000,
    signal,
  });
  results.on('test:pass', ({ name, file, skip, details }) => {
    if (details.type === 'suite') return;
    // node:test reports a file without tests as one test that has the name of the file
    const isEmpty = name === file;
    if (isEmpty) console.log(`no test in ${file}`);
    counts[skip ? 'skipped' : isEmpty ? 'failed' : 'passed'] += 1;
  });
  results.on('test:fail', ({ details }) => {
    // a suite counts as a failure if its own code or one of its hooks threw. Its failed tests have already been counted
    const hasFailedTests = 'failureType' in details.error && details.error.failureType === 'subtestsFailed';
    if (details.type !== 'suite' || !hasFailedTests) counts.failed += 1;
  });
  const report = show === 'all' ? results.compose(new spec()) : results.compose(dot);
  report.pipe(process.stdout, { end: false });
  await finished(report);
}

export function prepareEnvironment(): void {
  // Node starts test files with the flags of this process
  process.execArgv.push(...SHORT_PROCESS_V8_FLAGS);
  // an unusual time zone exposes code that wrongly depends on the time zone
  process.env['TZ'] = 'Asia/Kathmandu';
  // with source maps, stack traces name the TypeScript files
  process.env['NODE_OPTIONS'] = `${process.env['NODE_OPTIONS'] ?? ''} --enable-source-maps`.trim();
}
