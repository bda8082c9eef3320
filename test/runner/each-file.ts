// vitest runs this before each test file. Other modules are loaded once for many files, so a hook in them would serve only the first.
import 'esbuild'; // it starts its service in the folder in which it was loaded, which must not be a test's temporary one
import { afterAll, afterEach, vi } from 'vitest';
import { cleanUpAfterFile } from '../helpers/after-file.js';
import { assertStayedOffline } from '../helpers/offline.js';
import { startMeasuring } from './file-cost.js';

const costSoFar = startMeasuring();
// biome-ignore lint/correctness/noEmptyPattern: vitest requires a pattern for the fixtures
afterAll(({}, file) => {
  file.meta.cost = costSoFar();
});

afterEach(assertStayedOffline);
// hooks run in reverse order, so this also covers the clean-up
afterAll(assertStayedOffline);
afterAll(cleanUpAfterFile);
// vitest does this before each test, which is too late for what the next file imports
afterAll(() => void vi.unstubAllGlobals().unstubAllEnvs());

// vitest holds back what passing tests write to the console, but not the notes that the library writes to stderr
const { error } = console;
process.stderr.write = (text: string | Uint8Array) => {
  error(String(text).trimEnd());
  return true;
};
