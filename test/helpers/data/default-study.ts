import { resolveStudy, toStudy } from '../../../collect/study/resolve.js';

const { unbroken, design, faults } = toStudy(resolveStudy(undefined, {}, 2), {
  cpus: [0, 1],
  nodeCounts: [3],
});

/** What collect/study.yml measures, on all CPUs. */
export const DEFAULT_STUDY = { unbroken, design: { ...design, cpus: undefined }, faults, without: [] };
