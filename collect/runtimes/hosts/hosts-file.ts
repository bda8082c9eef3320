import { homedir } from 'node:os';
import { dirname, resolve } from 'node:path';
import { z } from '../../../src/common/bundled/zod.js';
import { UserError } from '../../../src/common/errors.js';
import { parseYaml } from '../../../src/common/parse-yaml.js';
import { readText } from '../../../src/common/read-text.js';
import { firstRepeated } from '../../../src/common/repeated.js';

const hostSchema = z.strictObject({
  name: z
    .string()
    .regex(
      /^[a-z0-9][a-z0-9-]{0,30}$/,
      'expected at most 31 lower-case letters, digits and hyphens, with no hyphen at the start',
    ),
  ssh: z.string().regex(/^[^-\s]\S*$/, 'expected a destination for ssh, such as root@a.example'),
  socket: z.string().startsWith('/').default('/var/run/docker.sock'),
  /** The IPv4 address for the cluster's traffic. A node listens on no other address. */
  address: z.ipv4(),
  role: z.enum(['node', 'client']).default('node'),
});

const fileSchema = z.strictObject({
  hosts: z.array(hostSchema).min(1),
  /** The path of a file for `ssh -F`, relative to the hosts file. Default: the user's ssh configuration. */
  ssh_config: z.string().optional(),
});

export type Host = z.infer<typeof hostSchema>;

export function readHosts(path: string): z.infer<typeof fileSchema> {
  const text = readText(path);
  let content: unknown;
  try {
    content = parseYaml(text);
  } catch (cause) {
    throw new UserError(`the hosts file ${path} cannot be read: ${(cause as Error).message}`, { cause });
  }
  const parsed = fileSchema.safeParse(content);
  if (!parsed.success) {
    const { path: fieldPath, message } = parsed.error.issues[0]!;
    throw new UserError(
      `${path}: ${fieldPath.join('.') || 'the file'}: ${message}; each host needs name, ssh and address, and can have role (node or client) and socket`,
    );
  }
  const { hosts, ssh_config } = parsed.data;
  for (const key of ['name', 'address'] as const) {
    const duplicate = firstRepeated(hosts.map((one) => one[key]));
    if (duplicate) throw new UserError(`${path}: two hosts have the same ${key}, ${duplicate}`);
  }
  const configPath = ssh_config?.replace(/^~(?=\/)/, homedir());
  return { hosts, ssh_config: configPath && resolve(dirname(path), configPath) };
}
