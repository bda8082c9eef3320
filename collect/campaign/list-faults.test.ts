import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { FAULT_KINDS } from '../../src/vocabulary/faults.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { listFaults } from './list-faults.js';

test('without a Docker engine, every fault is listed as unavailable, with the reason once', async (context) => {
  vi.stubEnv('DOCKER_HOST', `unix://${join(temporaryFolder(context), 'none.sock')}`);
  const entries = (await listFaults('compose')).split(/^(?=\S)/m);
  assert.deepEqual(
    entries.map((entry) => entry.split(':')[0]),
    FAULT_KINDS,
  );
  for (const entry of entries)
    assert.match(entry, /not available here: [^;]*none\.sock does not answer[^;]*$/);
});
