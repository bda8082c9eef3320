import { z } from '../../src/common/bundled/zod.js';
import { closestName, UserError } from '../../src/common/errors.js';
import { firstRepeated } from '../../src/common/repeated.js';
import { typedName } from '../../src/vocabulary/fault-labels.js';
import { NO_FAULT } from '../../src/vocabulary/faults.js';
import { EXPECTED_MODEL, MODELS } from '../../src/vocabulary/models.js';
import { OCCASIONS } from '../../src/vocabulary/node-losses.js';
import { NOT_KNOWN } from '../../src/vocabulary/not-known.js';
import { CALIBRATION_SCENARIO } from '../../src/vocabulary/workloads.js';
import type { AnyStack, ClusterStack } from '../model/stack.js';
import { FUNCTION } from './evaluate.js';
import { STAND_IN_TEXT } from './stand-ins.js';

/** The toolkit's own containers have these names, in a stack and in the tables. */
const RESERVED_NAMES = ['client', 'watcher'];

const text = z
  .string()
  .trim()
  .min(1)
  .refine((one) => one !== FUNCTION && !one.includes(STAND_IN_TEXT));
const services = z.array(text.regex(/^[\w.-]+$/)).refine((names) => firstRepeated(names) === undefined);
const seconds = z.number().positive().max(86_400);
const method = z.literal([FUNCTION, STAND_IN_TEXT]);

/** The description of each field says what is expected of it. */
const schema = z.object({
  name: text
    .max(80)
    .regex(/^\P{Cc}*$/u)
    .optional()
    .describe("a line of at most 80 characters, such as 'Valkey with Sentinel'"),
  compose: z
    .union([text.transform((one) => [one]), z.array(text)])
    .default([])
    .describe("a path relative to this file, such as 'compose.yml', or a list of paths"),
  profiles: services.default([]).describe("a list of different profiles, such as ['cluster']"),
  nodes: services
    .min(1)
    .optional()
    .describe("a list of different services of the Compose file, such as ['db1', 'db2', 'db3']"),
  proxies: services.default([]).describe("a list of different services, such as ['haproxy']"),
  data: text
    .regex(/^\/./)
    .optional()
    .describe("the absolute path of a folder in a node's container, such as '/data'"),
  promises: z
    .enum(MODELS)
    .default(EXPECTED_MODEL)
    .describe(`one of ${MODELS.join(', ')}`),
  mayLoseWrites: z
    .union([z.boolean(), z.array(z.enum(OCCASIONS))])
    .default(false)
    .describe(`true or false, or a list of some of ${OCCASIONS.join(', ')}`),
  recoversWithinS: seconds.default(30).describe('a number of seconds, such as 30'),
  readyWithinS: seconds.default(90).describe('a number of seconds, such as 90'),
  setUp: method.optional().describe('a function'),
  connect: method.optional().describe('a function that returns { read, write }'),
  connectToVerify: method.optional().describe('a function that returns { read, write }'),
  load: z
    .strictObject({
      service: text.regex(/^[\w.-]+$/),
      // a pattern needs a folder, because the whole folder is fetched from the container
      file: text.regex(/^(\/[^*]+|\/[^*]+\/[^/]+)$/),
      columns: text.optional(),
      values: text.optional(),
    })
    .optional()
    .describe(
      "{ service, file } and optionally columns and values, such as { service: 'pgbench', file: '/results/log.*' }. The path is absolute, and only the name of a file in a folder may have a *",
    ),
  leader: method.optional().describe('a function that asks one node who leads'),
  handOver: method.optional().describe('a function that makes the leader hand its role over'),
  isReady: method.optional().describe('a function that asks one node whether it has caught up'),
  rescue: method.optional().describe('a function that brings the system back'),
  version: method.optional().describe('a function that asks one node for its version'),
  survivors: method.optional().describe('a function that lists the keys that a queue has'),
  cluster: text
    .regex(/^\w[\w.:@/-]{0,99}$/)
    .optional()
    .describe("the name of a test cluster, without blanks and commas, such as 'staging'"),
  faults: z
    .record(
      z.string().regex(/^[^+;,\p{Cc}]{1,60}$/u),
      z.strictObject({ inject: method, lift: method.optional(), confirm: method.optional() }),
    )
    .refine((faults) => Object.keys(faults).length > 0)
    .optional()
    .describe(
      "faults by their names, such as { 'pod deleted': { inject, lift, confirm } }. Only inject is required, and a name has at most 60 characters, without + ; and ,",
    ),
  primary: method.optional().describe('a function that returns the name of the node that leads'),
  removeKeys: method.optional().describe('a function that removes the keys with a prefix'),
} satisfies Record<FieldName, z.ZodType>);

type FieldName = keyof AnyStack | keyof ClusterStack;

const OF_COMPOSE = ['compose', 'profiles', 'proxies', 'data', 'load', 'handOver', 'isReady', 'rescue'];
const OF_CLUSTER = ['faults', 'primary', 'removeKeys'];
/** In a dataset, these stand for no fault. */
const RESERVED_FAULTS = ['', NO_FAULT, NOT_KNOWN, CALIBRATION_SCENARIO];

/** Returns the name of a stack's own fault as it is typed, and as its runs have it. */
export const scenarioOfFault = (label: string): string => typedName(label).replace(/^-|-$/g, '');

export const FIELD_NAMES = Object.keys(schema.shape);

/** Checks the default export of a stack's file, as `evaluateStack` returns it, and fills in the defaults. */
export function readFields(exported: unknown, file: string): z.infer<typeof schema> {
  if (typeof exported !== 'object' || exported === null || Array.isArray(exported)) {
    const received = exported === undefined ? 'the file has none' : `received ${show(exported)}`;
    throw new UserError(
      `${file} is not a stack: expected an object as its default export, but ${received}. Write: export default { nodes: […], async connect() { … } }`,
    );
  }
  const fields: Record<string, unknown> = { ...exported };
  const problems = Object.keys(fields)
    .filter((name) => !FIELD_NAMES.includes(name))
    .map((name) => {
      const suggestion = closestName(name, FIELD_NAMES);
      return `unknown field ${name}${suggestion ? ` (did you mean ${suggestion}?)` : ''}, expected ${FIELD_NAMES.join(', ')}`;
    });
  const { data, error } = schema.safeParse(fields);
  for (const name of new Set(error?.issues.map(({ path }) => path[0] as FieldName))) {
    const received = show(fields[name]);
    const hint = received.includes(STAND_IN_TEXT)
      ? '. Write the value out: packages and modules of Node do not run while the fields are read'
      : '';
    problems.push(`${name}: expected ${schema.shape[name].description}, received ${received}${hint}`);
  }
  problems.push(...(fields['cluster'] === undefined ? composeProblems(fields) : clusterProblems(fields)));
  for (const node of data?.nodes ?? []) {
    if (RESERVED_NAMES.includes(node))
      problems.push(`nodes: the name ${node} is reserved for a container of the toolkit: rename the service`);
    if (data?.proxies.includes(node))
      problems.push(`proxies: ${node} is also one of the nodes: leave it out of one of the lists`);
  }
  if (!fields['connect'] && !fields['load'])
    problems.push(
      `connect: expected ${schema.shape.connect.description}, received nothing. To make the load with a service such as pgbench, name it in load`,
    );
  if (fields['connect'] && fields['load'])
    problems.push('load: a stack has either connect or load: leave out one, or write a file for each');
  if (fields['rescue'] && fields['load'])
    problems.push('rescue: it needs connect to tell whether the system is back: leave it out');
  if (fields['survivors'])
    for (const name of ['load', 'connectToVerify', 'promises'].filter((one) => fields[one]))
      problems.push(`${name}: a stack with survivors only writes, through connect: leave out one of the two`);
  if (data?.load && [...(data.nodes ?? []), ...data.proxies].includes(data.load.service))
    problems.push(`load: ${data.load.service} is also a node or a proxy: give the load a service of its own`);
  if (data && problems.length === 0) return data;
  throw new UserError(`${file} is not a stack:\n${problems.map((one) => `  ${one}`).join('\n')}`);
}

function* composeProblems(fields: Record<string, unknown>): Generator<string> {
  const names = OF_CLUSTER.filter((name) => fields[name] !== undefined);
  if (names.length > 0)
    yield `${names.join(', ')}: only for a cluster that you run yourself. Name that in the field cluster, or leave this out: a Compose file gets the toolkit's faults, on an isolated copy`;
  else if (fields['nodes'] === undefined)
    yield `nodes: expected ${schema.shape.nodes.description}, received nothing`;
}

function* clusterProblems(fields: Record<string, unknown>): Generator<string> {
  for (const name of OF_COMPOSE.filter((one) => fields[one] !== undefined))
    yield `${name}: only for a Compose file, but the field cluster says that you run the system yourself: leave out one of the two`;
  if (fields['faults'] === undefined)
    yield `faults: expected ${schema.shape.faults.description}, received nothing`;
  if (fields['leader'] && fields['primary']) yield 'primary: leader tells the same: leave out one of the two';
  if (fields['leader'] && !fields['nodes'])
    yield 'leader: it asks each node: list them in nodes, or give primary instead';
  const labels = Object.keys(fields['faults'] ?? {});
  const typed = labels.map(scenarioOfFault);
  for (const [i, name] of typed.entries())
    if (RESERVED_FAULTS.includes(name) || typed.indexOf(name) < i)
      yield `faults: the name ${show(labels[i])} is reserved, or is typed like another one: rename it, with some of the letters a to z`;
}

const show = (value: unknown) => (value === FUNCTION ? 'a function' : (JSON.stringify(value) ?? 'nothing'));
