import { existsSync, statSync } from 'node:fs';
import { readStacks } from '../../collect/campaign/stacks.js';
import { UserError, unknownName } from '../common/errors.js';
import { firstRepeated } from '../common/repeated.js';
import { releaseOfDatabase } from '../vocabulary/database-names.js';
import { DATABASES, RELEASE_NAMES } from '../vocabulary/databases.js';

/** Sorts the arguments of the command into built-in databases and stacks' files, and reads the stacks. */
export async function readSystems(args: readonly string[]) {
  const builtIns = args.filter((arg) => releaseOfDatabase(arg) || RELEASE_NAMES.includes(arg));
  const files = args.filter((arg) => !builtIns.includes(arg));
  const unknown = files.find((arg) => !/[./]/.test(arg) && !(existsSync(arg) && statSync(arg).isDirectory()));
  if (unknown !== undefined) {
    const { message } = unknownName('database', unknown, Object.keys(DATABASES));
    throw new UserError(
      `${message}\nFor another system, give the TypeScript file of a stack: see docs/stacks.md`,
    );
  }
  const releases = builtIns.map((name) => releaseOfDatabase(name) ?? name);
  const repeated = firstRepeated(releases);
  if (repeated)
    throw new UserError(`${builtIns[releases.indexOf(repeated)]} is given twice: name each system only once`);
  const stacks = await readStacks({ stack: files, releases });
  return { names: [...Object.keys(stacks), ...builtIns].sort(), releases, files, stacks };
}
