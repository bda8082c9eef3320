import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { clientSchema } from '../../../collect/model/client-settings.js';
import { type Load, stackLoadConfig } from '../../../collect/model/load.js';
import type { Connection, Stack, StackFile } from '../../../collect/model/stack.js';
import type { LoadConfig } from '../../../collect/stacks/agent/config.js';
import { type LoadSurroundings, runLoad } from '../../../collect/stacks/agent/load.js';
import { writeOutputFiles } from '../data/made-up-runs.js';

const NODES = ['db1', 'db2'];

/** A stack whose database is a map. `change` is called for each connection, from 1, and returns the functions to replace. */
export function memoryStack(
  change: (store: Map<string, string>, connection: number) => Partial<Connection> = () => ({}),
) {
  const store = new Map<string, string>();
  let connections = 0;
  const connect = async (): Promise<Connection> => ({
    read: async (key) => store.get(key),
    write: async (key, value) => store.set(key, value),
    ...change(store, ++connections),
  });
  return { nodes: NODES, store, connect };
}

export const never = () => new Promise<never>(() => {});

/** The configuration that a run would give to the load, but without the wait for a healthy second. */
export function loadConfig({
  settings,
  ...load
}: Partial<Omit<Load, 'settings'>> & { settings?: object } = {}): LoadConfig {
  const defaults = { workload: 'registers', workers: 4, durationS: 0.1, ratePerS: 1000, seed: 1 } as const;
  const config = stackLoadConfig(
    { ...defaults, ...load, settings: clientSchema.parse({ spacing: 'uniform', ...settings }) },
    NODES,
  ) as LoadConfig;
  return { ...config, warm_up: { healthy_ms: 0, timeout_ms: 0 } };
}

/** Runs a load in this process, and returns the text of its files. */
export async function runInProcess(
  stack: Stack,
  config: LoadConfig,
  folder: string,
  surroundings: Partial<LoadSurroundings> = {},
) {
  const defaults = {
    stop: new AbortController().signal,
    settled: Promise.resolve(),
    announce: () => {},
    redact: String,
  };
  await runLoad(stack, config, { ...defaults, folder, ...surroundings });
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  return { 'attempts.csv': read('attempts.csv'), 'client.json': read('client.json') };
}

export const STORE: StackFile['description'] = {
  database: 'store',
  label: 'store',
  compose: [],
  profiles: [],
  nodes: NODES,
  proxies: [],
  data: null,
  promises: 'none',
  mayLoseWrites: false,
  recoversWithinS: 30,
  readyWithinS: 90,
  hasLeader: true,
  canHandOver: true,
};

/** Writes the files of a user, and describes the stack in the one with the name `main`. */
export function stackFile(folder: string, main: string, files: Readonly<Record<string, string>>): StackFile {
  writeOutputFiles(folder, files);
  return { path: join(folder, main), description: STORE };
}
