import type { Reporter, TestModule, Vitest } from 'vitest/node';
import type { FileCost } from './file-cost.js';

const FILES_SHOWN = 10;

/** Prints the slowest files. One with far less CPU time than wall time mostly waits. */
export default class SlowestReporter implements Reporter {
  private vitest: Vitest | undefined;

  onInit(vitest: Vitest): void {
    this.vitest = vitest;
  }

  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = modules.flatMap((module) => {
      const { cost } = module.meta();
      return cost ? { path: module.relativeModuleId, ...cost } : [];
    });
    if (files.length > 1) this.vitest?.logger.log(formatSlowest(files));
  }
}

export function formatSlowest(files: readonly (FileCost & { path: string })[]): string {
  const total = {
    path: `all ${files.length} files`,
    wallS: files.reduce((sum, { wallS }) => sum + wallS, 0),
    cpuS: files.reduce((sum, { cpuS }) => sum + cpuS, 0),
  };
  const slowest = files.toSorted((a, b) => b.wallS - a.wallS).slice(0, FILES_SHOWN);
  const cell = (seconds: number) => seconds.toFixed(1).padStart(8);
  const lines = [...slowest, total].map(({ path, wallS, cpuS }) => `${cell(wallS)}${cell(cpuS)}  ${path}`);
  return ['  wall s   CPU s  slowest files', ...lines, ''].join('\n');
}
