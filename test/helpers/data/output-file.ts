import { NO_MINIMUM } from '../../../src/evaluation-2022/benchmark-file.js';

/** The operations in an output file of the 2022 benchmark. `start` is Unix time in ns, and `latency` is in ns. */
export interface OutputFile {
  measurements: Iterable<readonly [start: bigint, latency: bigint]>;
  errors: Iterable<readonly [start: bigint, message: string]>;
}

/** Returns the text of an output file, exactly as dqlite-benchmark prints it. */
export function formatOutputFile({ measurements, errors }: OutputFile): string {
  const [successes, failures] = [[...measurements], [...errors]];
  const latencies = successes.map(([, latency]) => latency);
  const sum = latencies.reduce((a, b) => a + b, 0n);
  return `n ${successes.length}
n_err ${failures.length}
avg [ms] ${formatMs(sum / BigInt(successes.length || 1))}
max [ms] ${formatMs(latencies.reduce((a, b) => (a > b ? a : b), 0n))}
min [ms] ${formatMs(latencies.reduce((a, b) => (a < b ? a : b), NO_MINIMUM))}
measurements [timestamp in ns] [ms]
${successes.map(([start, latency]) => `${start} ${formatMs(latency)}\n`).join('')}
errors
${failures.map(([start, message]) => `${start} ${message}\n`).join('')}
`;
}

function formatMs(ns: bigint): string {
  return `${ns / 1_000_000n}.${String(ns % 1_000_000n).padStart(6, '0')}`;
}
