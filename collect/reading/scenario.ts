import { z } from '../../src/common/bundled/zod.js';
import { CLIENT_OPS } from '../../src/vocabulary/attempts.js';
import { FAULT_KINDS } from '../../src/vocabulary/faults.js';
import { MODELS } from '../../src/vocabulary/models.js';
import { WORKLOAD_NAMES } from '../../src/vocabulary/workloads.js';
import { clientSchema, PERCENT, scenarioClientSchema } from '../model/client-settings.js';
import { nodeSettingsSchema, scenarioNodeSettingsSchema } from '../model/node-settings.js';
import type { PlannedRun } from '../model/planned-run.js';
import { oneOrMore, sharedSchema } from './shared-fields.js';

const timeSchema = z.custom<number | string>(
  (at) =>
    typeof at === 'string' ? Number(PERCENT.exec(at)?.[1]) < 100 : Number.isFinite(at) && Number(at) >= 0,
  {
    error: ({ input }) =>
      typeof input === 'string' && PERCENT.test(input)
        ? 'expected less than 100%'
        : 'expected seconds from the start of the workload, such as 10, or a percentage of its duration, such as 25%',
  },
);

export const faultSchema = z.strictObject({
  kind: z.enum(FAULT_KINDS),
  /** A role, or the name of a node. */
  target: oneOrMore(z.string()),
  severity: oneOrMore(z.number().positive()).optional(),
  inject_at: timeSchema,
  lift_at: timeSchema.optional(),
  /** The length of the fault in seconds, instead of `lift_at`. The workload then lasts as long as necessary, whatever --duration says. */
  for: oneOrMore(z.number().positive()).optional(),
  /** Splits the fault into this many short faults, spread evenly over its duration. The short faults and the gaps are equally long. */
  flaps: z.int().min(2).max(1000).optional(),
});

export type ScenarioFault = z.infer<typeof faultSchema>;

export const SCENARIO_NAME = /^[a-z0-9][a-z0-9-]*$/;

export const scenarioSchema = z.strictObject({
  /** Default: that of the file. A dataset's copy has another file name, but its runs must keep theirs. */
  name: z.string().regex(SCENARIO_NAME, 'expected lower-case letters, digits and hyphens').optional(),
  title: z.string().min(1).optional(),
  question: z.string().min(1).optional(),
  workload: z.enum(WORKLOAD_NAMES),
  ...sharedSchema.partial().shape,
  /** The length of a run in seconds, as with --duration. */
  duration: z.int().min(1).optional(),
  /** The role of the node that runs the workers of the 2022 benchmark. Other workloads run in the client. */
  driver: z.enum(['leader', 'follower']).optional(),
  /** The outcome that dqlite's design predicts. It is written down before the first run. */
  expect: z.string().min(1).optional(),
  /** The weakest consistency model that counts as correct. Default: what the database promises, or else the strongest model. */
  consistency: z.enum(MODELS).optional(),
  client: scenarioClientSchema.optional(),
  nodes: scenarioNodeSettingsSchema.optional(),
  /** The minimum duration of the workload: a shorter one cannot answer the scenario's question. */
  at_least_s: z.number().positive().optional(),
  /** Whether the load goes on after its time, while the fault is lifted and the cluster becomes whole again. */
  watch_return: z.boolean().optional(),
  /** How many runs of each configuration a block has. Several runs are useful for a baseline that many configurations share. */
  per_block: z.int().min(1).max(100).default(1),
  /** Only the first so many blocks of a campaign have this scenario. For long runs beside short ones that need many trials. */
  max_blocks: z.int().min(1).optional(),
  fault: faultSchema.optional(),
  /** Several faults, which may overlap. */
  faults: z.array(faultSchema).min(1).optional(),
});

/** The fields that are allowed in each part of a scenario. The empty key is for the top level. */
export const KNOWN_NAMES: Readonly<Record<string, readonly string[]>> = {
  '': Object.keys(scenarioSchema.shape),
  fault: Object.keys(faultSchema.shape),
  faults: Object.keys(faultSchema.shape),
  client: Object.keys(clientSchema.shape),
  nodes: Object.keys(nodeSettingsSchema.shape),
  'client.mix': CLIENT_OPS,
};

export type ScenarioFields = z.infer<typeof scenarioSchema>;

export type Scenario = Omit<ScenarioFields, 'driver' | 'fault' | 'faults' | 'title' | 'question'> & {
  /** Default: its name. */
  title: string;
  /** Default: its title. */
  question: string;
  workers: number[];
  /** The name that the user typed: `crash` runs crash.yml with all of its targets, and `crash-leader` only with the target `leader`. */
  name: string;
  driver: PlannedRun['driverRole'];
  faults: ScenarioFault[];
  /** Whether all nodes are voters, as with `nodes: 5`. */
  doAllVote?: boolean;
  /** Whether its runs are planned as usual, but inject nothing. */
  omitsFaults?: boolean;
  /** Set if `reproduce` compares several settings. */
  combination?: PlannedRun['combination'];
};
