/** Bytes per MB of memory: 2^20, as in the memory limits of the 2022 evaluation. */
export const MB = 2 ** 20;

/** What a figure can show of each node. */
export const NODE_MEASURES = {
  cpu: { name: 'CPU use', unit: 'cores', column: 'cpu_cores', divisor: 1 },
  memory: { name: 'memory', unit: 'MB', column: 'memory_bytes', divisor: MB },
  written: { name: 'disk writes', unit: 'MB/s', column: 'written_bytes_per_s', divisor: MB },
} as const;

export type NodeMeasure = keyof typeof NODE_MEASURES;
