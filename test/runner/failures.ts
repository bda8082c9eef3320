import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Names a file to which the reporter adds each failed test. */
export const FAILURES_ENV = 'DQLITE_RELIABILITY_TEST_FAILURES';

/** Collects the failed tests of all stages, because the log of CI may keep only its end. */
export function collectFailures(): Disposable & { read(): string } {
  const folder = mkdtempSync(join(tmpdir(), 'failed-tests-'));
  const list = join(folder, 'list');
  writeFileSync(list, '');
  // some stages run as another user
  chmodSync(folder, 0o711);
  chmodSync(list, 0o666);
  process.env[FAILURES_ENV] = list;
  return {
    read: () => readFileSync(list, 'utf8'),
    [Symbol.dispose]: () => rmSync(folder, { recursive: true }),
  };
}
