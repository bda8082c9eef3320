// DuckDB makes many small allocations to plan a query. With jemalloc in place of glibc's allocator, the tests take a tenth less CPU time.

import { machine } from 'node:os';
import { print } from '../../src/cli/terminal.js';
import { UserError } from '../../src/common/errors.js';
import { Interrupted } from '../../src/common/interrupt.js';
import { say } from '../../src/common/say.js';
import { thisHost } from '../../src/setup/host.js';
import { programs } from '../../src/setup/programs.js';
import { satisfy } from '../../src/setup/satisfy.js';

const JEMALLOC = `/usr/lib/${machine()}-linux-gnu/libjemalloc.so.2`;

/** Huge pages save page faults, which are slow in a virtual machine. */
const SETTINGS = 'thp:always,metadata_thp:always,narenas:1';

/** Installs jemalloc, and returns the environment variables that make a program use it. Returns none if it cannot be installed. */
export async function useFastAllocator(): Promise<Record<string, string>> {
  try {
    await satisfy([programs('jemalloc', { [JEMALLOC]: 'libjemalloc2' }, 'it needs Debian')], thisHost(), say);
    return { LD_PRELOAD: JEMALLOC, MALLOC_CONF: SETTINGS };
  } catch (error) {
    if (!(error instanceof UserError) || error instanceof Interrupted) throw error;
    print(`The tests run without jemalloc, and so take longer:\n${error.message}\n`);
    return {};
  }
}
