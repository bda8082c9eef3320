import { UserError } from '../../src/common/errors.js';
import { Interrupted } from '../../src/common/interrupt.js';
import { describeKind, type Kind } from './kinds.js';

/** Installs the programs that the tests of a kind need. */
export async function installFor(kind: Kind): Promise<void> {
  const { needs } = describeKind(kind);
  if (!needs) return;
  const { setUp } = await import('../../src/setup/setup.js');
  try {
    for (const purpose of needs) await setUp(purpose);
  } catch (cause) {
    if (!(cause instanceof UserError) || cause instanceof Interrupted) throw cause;
    throw new UserError(`${cause.message}\n\nTo run only the tests that need no set-up: npm test`, {
      cause,
    });
  }
}
