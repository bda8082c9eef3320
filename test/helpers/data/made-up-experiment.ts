// Seeded tables of runs in the shapes that users bring, with the true value of every trial.

import { createRandom, shuffled } from '../../../src/common/random.js';
import { pick } from './made-up-trials.js';

export interface TrueConfiguration {
  /** The name of its dataset in a merge. Empty if there is only one. */
  source: string;
  /** Empty if its table names none. */
  system: string;
  kind: 'read' | 'write';
  fault: string;
  role: string;
  severity: number | null;
  workers: number;
  trials: Record<'throughput_per_s' | 'mean_ms', number>[];
  failedRuns: number;
}

type Target = Pick<TrueConfiguration, 'fault' | 'role' | 'severity'>;

const WORDS =
  'nightly backup with gzip compression WAL Mirroring überlastet checkpointing_of_every_single_tablespace'.split(
    ' ',
  );
const NO_FAULT: Target = { fault: 'none', role: '', severity: null };
/** A built-in fault, whose levels have no unit. */
const CRASH = 'crash';
const MAX_CONFIGURATIONS = 200;
const DIMENSIONS = ['systems', 'loads', 'faults', 'levels', 'trials'] as const;
const LARGEST = { systems: 8, loads: 16, faults: 8, levels: 5, trials: 20 };

type Shape = Record<(typeof DIMENSIONS)[number], number>;

export const upTo = (random: () => number, most: number): number => 1 + Math.floor(most * random());

export function randomNames(random: () => number, length: number, prefix: string): string[] {
  const suffix = () => shuffled(WORDS, random).slice(0, upTo(random, 4) - 1);
  return Array.from({ length }, (_, i) => [`${prefix}${i}x`, ...suffix()].join(' '));
}

/** One or two dimensions take any size. The others are small, which keeps most experiments quick to draw. */
function randomShape(random: () => number): Shape {
  const shape = { systems: 1, loads: 1, faults: 1, levels: 1, trials: 1 };
  const large = [pick(random, DIMENSIONS), pick(random, DIMENSIONS)];
  for (const name of DIMENSIONS) shape[name] = upTo(random, large.includes(name) ? LARGEST[name] : 2);
  return random() < 0.1 ? { ...shape, faults: 0, loads: Math.max(2, shape.loads) } : shape;
}

function randomTargets(random: () => number, shape: Shape): Target[] {
  const roles = pick(random, [['leader'], ['follower'], ['leader', 'follower'], ['leader', 'follower']]);
  return randomNames(random, shape.faults, 'F').flatMap((name, i) => {
    const fault = i === 0 && random() < 0.4 ? CRASH : name;
    const count = i === 0 ? shape.levels : upTo(random, shape.levels);
    const levels = count === 1 && random() < 0.5 ? [null] : [1, 3, 10, 30, 100].slice(0, count);
    return roles.flatMap((role) => levels.map((severity) => ({ fault, role, severity })));
  });
}

export function randomExperiment(seed: number): TrueConfiguration[] {
  const random = createRandom(seed);
  const shape = randomShape(random);
  const kinds = (['read', 'write'] as const).slice(0, upTo(random, 2));
  const targets = randomTargets(random, shape);
  const [gapRate = 0, zeroRate = 0, failureRate = 0] = [0.2, 0.1, 0.2].map((rate) =>
    random() < 0.35 ? rate : 0,
  );
  const spread = pick(random, [0.04, 0.4]);
  const decades = pick(random, [0.5, 0.5, 2.5]);
  const size = shape.systems * shape.loads * kinds.length * targets.length;
  const hasFaultsAtAllLoads = random() < 0.4 && size <= MAX_CONFIGURATIONS;

  function measure(setup: Omit<TrueConfiguration, 'trials' | 'failedRuns'>, rate: number): TrueConfiguration {
    const failedRuns = random() < failureRate ? upTo(random, shape.trials) : 0;
    const isDead = setup.fault !== NO_FAULT.fault && random() < zeroRate;
    const noisy = (value: number) => Number((value * (1 + spread * (2 * random() - 1))).toPrecision(6));
    const trials = Array.from({ length: shape.trials - failedRuns }, () => ({
      throughput_per_s: isDead ? 0 : noisy(rate),
      mean_ms: noisy((1000 * setup.workers) / rate),
    }));
    return { ...setup, trials, failedRuns };
  }

  function measureSystem(source: string, system: string, loads: readonly number[]): TrueConfiguration[] {
    const faultLoad = loads[Math.floor(loads.length / 2)];
    return kinds.flatMap((kind) => {
      const peakRate = 10 ** (2 + 3 * random());
      return loads.flatMap((workers) => {
        const healthyRate = (peakRate * workers) / (workers + 4 + workers ** 2 / 100);
        const hasFaults = hasFaultsAtAllLoads || workers === faultLoad;
        const planned = [NO_FAULT, ...(hasFaults ? targets : [])];
        return planned.flatMap((target) => {
          if (random() < gapRate) return [];
          const ratio = target === NO_FAULT ? 1 : 10 ** (0.1 - decades * random());
          return measure({ source, system, kind, workers, ...target }, healthyRate * ratio);
        });
      });
    });
  }

  const systems = randomNames(random, shape.systems, 'S');
  const loadsTimes = (factor: number) => Array.from({ length: shape.loads }, (_, i) => factor * (i + 1) ** 2);
  const own = (source: string) => systems.flatMap((system) => measureSystem(source, system, loadsTimes(1)));
  if (random() > 0.15) return own('');
  const theirSystem = pick(random, ['', systems[0] ?? '', 'Theirs']);
  return [...own('lisbon'), ...measureSystem('zurich', theirSystem, loadsTimes(upTo(random, 2)))];
}

/** A row for each run. That of a failed run has a word in place of its numbers. */
export function runsCsv(configurations: readonly TrueConfiguration[]): string {
  const hasSystem = configurations.some(({ system }) => system);
  const lines = configurations.flatMap(({ system, kind, fault, role, severity, workers, ...runs }) => {
    const setup = [...(hasSystem ? [system] : []), kind, fault, role, severity, workers];
    return [
      ...runs.trials.map(({ throughput_per_s, mean_ms }) => [...setup, throughput_per_s, mean_ms]),
      ...Array.from({ length: runs.failedRuns }, () => [...setup, 'crashed', '']),
    ];
  });
  const header = `${hasSystem ? 'database,' : ''}kind,fault,target_role,severity,workers,throughput_per_s,mean_ms`;
  return `${[header, ...lines].join('\n')}\n`;
}
