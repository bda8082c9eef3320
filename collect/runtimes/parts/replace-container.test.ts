import assert from 'node:assert/strict';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { replaceContainer } from './replace-container.js';

test('a reset leaves no data, even if the old node writes until it is killed', async (t) => {
  const folder = temporaryFolder(t);
  const engine = {
    async call(method: string) {
      if (method === 'DELETE') writeFileSync(join(folder, 'metadata1'), 'the last write');
      return { Id: 'new', Config: {}, NetworkSettings: { Networks: {} } };
    },
  };
  const node = { name: 'raft1', address: { host: '127.0.0.1', port: 9001 } };
  const volume = { clear: async () => rmSync(join(folder, 'metadata1')) };
  const place = { engine, spec: { workload: 'registers' }, nodes: [node], volume };
  assert.equal(await replaceContainer('old', node, 'reset', place as never), 'new');
  assert.deepEqual(readdirSync(folder), []);
});
