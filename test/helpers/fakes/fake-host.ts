import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'vitest';
import type { Host } from '../../../src/setup/host.js';
import { temporaryFolder } from '../data/made-up-runs.js';

export type FakeHost = ReturnType<typeof fakeHost>;

/** Simulates a machine for tests of src/setup. Its only programs are the shell scripts in `commands`, which can use $BIN and $FOLDER. */
export function fakeHost(t: TestContext, commands: Record<string, string>, host: Partial<Host> = {}) {
  const folder = temporaryFolder(t);
  const bin = join(folder, 'bin');
  mkdirSync(bin);
  writeFileSync(join(folder, 'calls'), '');
  for (const [name, script] of Object.entries(commands)) {
    const head = `#!/bin/sh\nFOLDER='${folder}' BIN='${bin}'\nPATH=/usr/bin:/bin\n`;
    const logCall = `echo "${name} $*" >>"$FOLDER/calls"\n`;
    writeFileSync(join(bin, name), `${head}${logCall}${script}\n`, { mode: 0o755 });
  }
  return {
    ...({ path: bin, platform: 'linux', isRoot: false, isDebian: false, hasSystemd: false, ...host } as Host),
    folder,
    cacheFolder: join(folder, 'cache'),
    calls: (): string[] => readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n'),
  };
}
