import type { RuntimeName } from '../../src/vocabulary/runtimes.js';
import type { RuntimeKind } from '../model/runtime.js';
import attached from './attached.js';
import compose from './compose.js';
import hosts from './hosts.js';
import processes from './process.js';

/** What nodes can run in. */
export const RUNTIME_KINDS: Readonly<Record<RuntimeName, RuntimeKind>> = {
  attached,
  compose,
  hosts,
  process: processes,
};
