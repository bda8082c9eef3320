import { parseDocument, visit } from 'yaml';
import { z } from '../../../src/common/bundled/zod.js';
import { UserError } from '../../../src/common/errors.js';

const Scalar = z.union([z.string(), z.number(), z.boolean()]);
const Texts = z.array(z.string());

/** Compose prints some mappings as lists of `key=value`. */
const Mapping = z.preprocess(
  (value) => (Array.isArray(value) ? Object.fromEntries(value.map(splitAssignment)) : value),
  z.record(z.string(), Scalar.transform(String).nullable()),
);

const Mount = z.preprocess(
  (mount) => (typeof mount === 'string' ? parseMount(mount) : mount),
  z.looseObject({
    type: z.string(),
    source: z.string().optional(),
    target: z.string().transform(withoutLastSlash),
    read_only: z.boolean().optional(),
    bind: z.looseObject({ selinux: z.string().optional() }).optional(),
    volume: z.looseObject({ nocopy: z.boolean().optional() }).optional(),
  }),
);

/** Compose prints `null` for an entry without settings. */
const entries = <T extends z.ZodType>(entry: T) =>
  z.record(
    z.string(),
    z.preprocess((value) => value ?? {}, entry),
  );

const Attachment = z.looseObject({ aliases: Texts.optional(), ipv4_address: z.string().optional() });
const Dependency = z.looseObject({ condition: z.string(), required: z.boolean().optional() });
const Hooks = z.array(z.looseObject({ privileged: z.boolean().optional(), environment: Mapping.optional() }));
const References = z.array(z.looseObject({ source: z.string() }));
const Command = z.union([z.string(), z.array(Scalar.transform(String))]).nullish();

const Service = z.looseObject({
  image: z.string().optional(),
  platform: z.string().optional(),
  build: z
    .looseObject({
      context: z.string().default('.'),
      args: Mapping.optional(),
      dockerfile_inline: z.string().optional(),
      additional_contexts: Mapping.optional(),
      secrets: References.optional(),
    })
    .optional(),
  command: Command,
  entrypoint: Command,
  container_name: z.string().optional(),
  profiles: Texts.optional(),
  environment: Mapping.optional(),
  depends_on: z.record(z.string(), Dependency).optional(),
  links: Texts.optional(),
  networks: entries(Attachment).optional(),
  network_mode: z.string().optional(),
  extra_hosts: z.union([Texts, z.record(z.string(), z.string()).transform(hostLines)]).optional(),
  sysctls: Mapping.optional(),
  volumes: z.array(Mount).optional(),
  volumes_from: Texts.optional(),
  tmpfs: z.union([Texts, z.string().transform((one) => [one])]).optional(),
  secrets: References.optional(),
  configs: References.optional(),
  pid: z.string().nullish(),
  ipc: z.string().optional(),
  cap_add: Texts.optional(),
  security_opt: Texts.optional(),
  post_start: Hooks.optional(),
  pre_stop: Hooks.optional(),
  scale: z.number().optional(),
  deploy: z
    .looseObject({
      replicas: z.number().optional(),
      resources: z
        .looseObject({ limits: z.looseObject({}).optional(), reservations: z.looseObject({}).optional() })
        .optional(),
    })
    .optional(),
});

const Resource = z.looseObject({
  external: z.unknown().optional(),
  driver: z.string().optional(),
  driver_opts: Mapping.optional(),
});
const Pool = z.looseObject({
  subnet: z.string().optional(),
  ip_range: z.string().optional(),
  gateway: z.string().optional(),
  aux_addresses: z.record(z.string(), z.string()).optional(),
});
const Network = Resource.extend({
  ipam: z.looseObject({ driver: z.string().optional(), config: z.array(Pool).optional() }).optional(),
});
const FileSource = Resource.extend({
  file: z.string().optional(),
  environment: z.string().optional(),
  content: z.string().optional(),
});

const Config = z.object({
  services: z.record(z.string(), Service).default({}),
  networks: entries(Network).default({}),
  volumes: entries(Resource).default({}),
  secrets: entries(FileSource).default({}),
  configs: entries(FileSource).default({}),
});

/** What `compose config` prints, in one form for all versions of Compose. A `$` in it is a dollar sign. */
export type Config = z.output<typeof Config>;
export type Service = z.output<typeof Service>;
export type Mount = z.output<typeof Mount>;
export type Network = z.output<typeof Network>;

export function parseConfig(printed: string): Config {
  // Compose 1 writes YAML 1.1 and does not quote a password such as 1e3, so only a number that reads back the same is taken as one
  const document = parseDocument(printed, { schema: 'failsafe' });
  visit(document, {
    Scalar(position, node) {
      const text = String(node.value);
      const isLiteral = /^(|null|true|false)$/.test(text) || (/^-?\d/.test(text) && `${+text}` === text);
      const isValue = node.type === 'PLAIN' && position !== 'key' && isLiteral;
      node.value = isValue ? JSON.parse(text || 'null') : text.split('$$').join('$');
    },
  });
  const { data, error } = Config.safeParse(document.toJS({ maxAliasCount: -1 }));
  if (data) return data;
  const issues = error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`);
  throw new UserError(`the output of \`compose config\` has an unknown form:\n${issues.join('\n')}`);
}

/** Writes a file for Compose, which would otherwise take each `$` for the start of a variable. */
export function printConfig(config: object): string {
  return JSON.stringify(config, (_, value) => {
    const printed = value?.bind?.selinux ? labelledMount(value) : value;
    return typeof printed === 'string' ? printed.split('$').join('$$') : printed;
  });
}

/** Compose 1 only takes the option for SELinux in this form. */
function labelledMount({ source, target, read_only, bind }: Mount): string {
  return `${source}:${target}:${read_only ? 'ro' : 'rw'},${bind!.selinux}`;
}

export function mapValues<A, B>(all: Record<string, A>, change: (value: A, key: string) => B) {
  return Object.fromEntries(Object.entries(all).map(([key, value]) => [key, change(value, key)]));
}

export function filterKeys<T>(all: Record<string, T>, keep: (key: string) => boolean): Record<string, T> {
  return Object.fromEntries(Object.entries(all).filter(([key]) => keep(key)));
}

export function withoutLastSlash(path: string): string {
  return path.replace(/(?<=.)\/+$/, '');
}

function splitAssignment(text: string): [string, string | null] {
  const [key = '', ...value] = String(text).split('=');
  return [key, value.length > 0 ? value.join('=') : null];
}

function hostLines(hosts: Record<string, string>): string[] {
  return Object.entries(hosts).map(([host, address]) => `${host}:${address}`);
}

/** Compose 1 prints a mount as `source:target:options`. */
function parseMount(mount: string): object {
  const [source = '', target, options = ''] = mount.split(':');
  if (target === undefined) return { type: 'volume', target: source };
  const has = (option: string) => options.split(',').includes(option);
  const type = source.startsWith('/') ? 'bind' : 'volume';
  const selinux = type === 'bind' && ['z', 'Z'].find(has);
  return {
    type,
    source,
    target,
    read_only: has('ro'),
    ...(has('nocopy') && { volume: { nocopy: true } }),
    ...(selinux && { bind: { selinux } }),
  };
}
