import { execa } from 'execa';
import { UserError } from '../../src/common/errors.js';

/** What was found, by the PATH in which it was looked for. */
const cachedCompose = new Map<string | undefined, ReturnType<typeof probeCompose>>();

/** Finds the command for Compose, which is `docker compose` or `docker-compose`, and its version. */
export function findCompose() {
  const path = process.env['PATH'];
  if (!cachedCompose.has(path)) cachedCompose.set(path, probeCompose());
  return cachedCompose.get(path)!;
}

/** A negative answer is not remembered, because Compose may be installed next. */
export async function hasCompose(): Promise<boolean> {
  const found = await findCompose().catch(() => undefined);
  if (!found) cachedCompose.clear();
  return found !== undefined;
}

async function probeCompose() {
  for (const command of [['docker', 'compose'], ['docker-compose']]) {
    const args = [...command.slice(1), 'version', '--short'];
    const { failed, stdout } = await execa(command[0]!, args, { reject: false });
    if (!failed) return { command, version: stdout.trim().replace(/^v/, '') };
  }
  throw new UserError(
    'neither `docker compose` nor `docker-compose` works. To install Compose, run: npm run setup',
  );
}
