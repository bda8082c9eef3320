// The fields of a study file. docs/reference/study.md describes them, and resolve.ts fills in defaults.

import { z } from '../../src/common/bundled/zod.js';
import { MIXES } from '../../src/vocabulary/workloads.js';
import { type ClientSettings, clientSchema } from '../model/client-settings.js';
import { scenarioNodeSettingsSchema } from '../model/node-settings.js';
import { faultSchema } from '../reading/scenario.js';
import { oneOrMore, sharedSchema, workerCount as workers } from '../reading/shared-fields.js';
import type { StatedFault } from './stated-faults.js';
import { MIN_RUN_S } from './unbroken-run.js';

/** Also accepts a single value, as a list of one. */
const listOf = <T extends z.ZodType>(value: T) => z.preprocess((input) => [input].flat(), z.array(value));
const valueOrList = <T extends z.ZodType>(value: T) => z.union([value, z.array(value).min(1)]).optional();
const mix = z.union([
  z.enum(Object.keys(MIXES) as (keyof typeof MIXES)[]),
  z
    .strictObject({ read: z.number().min(0).default(0), write: z.number().min(0).default(0) })
    .refine(({ read, write }) => read + write > 0, 'expected more than 0 for read or write'),
]);

/**
 * A study runs a closed loop over preloaded keys. A slice waits for its last request, so requests
 * need a timeout.
 */
const studyClient = clientSchema
  .omit({ arrivals: true, rate: true, spacing: true, fresh_keys: true, final_reads: true })
  .extend({
    mix: valueOrList(mix),
    value_bytes: valueOrList(clientSchema.shape.value_bytes.unwrap()),
    operation_timeout_s: z.number().positive().optional(),
  });
const crashClient = clientSchema.extend({ mix: mix.optional(), rate: z.number().min(1).optional() });
const nodeSettings = scenarioNodeSettingsSchema.omit({ newcomers: true });
/** A fault lasts for a whole run, so it has no times. Its severity may also be a percentage of normal usage. */
const fault = faultSchema.pick({ kind: true }).extend({
  target: oneOrMore(z.enum(['leader', 'follower'])).optional(),
  severity: oneOrMore(z.union([z.number().positive(), z.string()])).optional(),
});
const dqlite = z.strictObject({ write_curve: listOf(workers), read_faults: listOf(z.string()) }).partial();
const crash = z.strictObject({ trials: z.int().min(1).max(100), workers, client: crashClient }).partial();

export const studySchema = z
  .strictObject({
    title: z.string().min(1),
    ...sharedSchema.shape,
    nodes: z.union([z.int().min(1), nodeSettings]),
    cpus: z.union([z.int().min(1), z.literal('all')]),
    client: studyClient,
    kind: z.enum(['read', 'write']),
    curve: listOf(workers),
    write_curve: listOf(workers),
    preload: z.boolean(),
    faults: listOf(z.union([z.string(), fault])),
    read_seconds: z.number().positive().max(3600),
    write_seconds: z.number().min(MIN_RUN_S).max(3600),
    dqlite,
    crash: z.union([z.boolean(), crash]),
  })
  .partial();

type Mix = NonNullable<ClientSettings['mix']>;

/** The client's settings that may be lists. A list has at least two values. */
export interface ClientLists {
  mix?: Mix | Mix[];
  value_bytes?: number | number[];
}

export interface StatedCrash {
  trials?: number;
  workers?: number;
  client?: Partial<ClientSettings>;
}

/** Only the fields that the file states. */
export interface StudyFile extends Omit<z.infer<typeof studySchema>, 'client' | 'crash' | 'faults'> {
  client?: Partial<Omit<ClientSettings, keyof ClientLists>> & ClientLists;
  faults?: StatedFault[];
  crash?: StatedCrash | false;
}

/** The field names at each path, for suggestions after a typing error. */
export const FIELD_NAMES = {
  '': Object.keys(studySchema.shape),
  nodes: Object.keys(nodeSettings.shape),
  client: Object.keys(studyClient.shape),
  'client.mix': ['read', 'write'],
  faults: Object.keys(fault.shape),
  dqlite: Object.keys(dqlite.shape),
  crash: Object.keys(crash.shape),
  'crash.client': Object.keys(crashClient.shape),
  'crash.client.mix': ['read', 'write'],
};
