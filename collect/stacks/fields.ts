import { z } from '../../src/common/bundled/zod.js';
import { closestName, UserError } from '../../src/common/errors.js';
import { firstRepeated } from '../../src/common/repeated.js';
import { EXPECTED_MODEL, MODELS } from '../../src/vocabulary/models.js';
import { OCCASIONS } from '../../src/vocabulary/node-losses.js';
import { FUNCTION } from './evaluate.js';
import type { Stack } from './stack.js';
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
} satisfies Record<keyof Stack, z.ZodType>);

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
  for (const name of new Set(error?.issues.map(({ path }) => path[0] as keyof Stack))) {
    const received = show(fields[name]);
    const hint = received.includes(STAND_IN_TEXT)
      ? '. Write the value out: packages and modules of Node do not run while the fields are read'
      : '';
    problems.push(`${name}: expected ${schema.shape[name].description}, received ${received}${hint}`);
  }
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
    problems.push(
      'rescue: it only serves to count lost writes, which a load of its own cannot show: leave it out',
    );
  if (data?.load && [...data.nodes, ...data.proxies].includes(data.load.service))
    problems.push(`load: ${data.load.service} is also a node or a proxy: give the load a service of its own`);
  if (data && problems.length === 0) return data;
  throw new UserError(`${file} is not a stack:\n${problems.map((one) => `  ${one}`).join('\n')}`);
}

const show = (value: unknown) => (value === FUNCTION ? 'a function' : (JSON.stringify(value) ?? 'nothing'));
