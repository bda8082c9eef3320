import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { composeProject } from '../../../test/helpers/clusters/compose-project.js';
import { mockEngine } from '../../../test/helpers/fakes/mock-engine.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { parseConfig } from './config.js';
import { startCopy } from './copy.js';
import { planMounts } from './mounts.js';
import type { StackCompose } from './read.js';

test('a mount that has got real data since the Compose file was read is refused before anything starts', async (t) => {
  const stack = composeProject(t, { 'data/.gitkeep': '' });
  const { folder } = stack;
  const config = parseConfig(JSON.stringify({ services: { db: { volumes: [`${folder}/data:/data`] } } }));
  const compose: StackCompose = {
    ...{ stack, folder, config, variables: {}, secrets: [], literalImages: [] },
    redact: (text) => text,
    imageIds: new Map([['db', 'sha256:1']]),
    wholeConfig: async () => config,
  };
  assert.deepEqual(planMounts(config, stack.description).refusals, []);

  writeFileSync(join(folder, 'data/customers.db'), 'written by the user’s own stack');
  const { engine, requests } = await mockEngine(t, {});
  const options = {
    engine,
    campaign: 'test',
    label: 'dqlite-reliability.campaign=test',
    holderImage: 'debian',
  };
  await assertUserError(startCopy(compose, options), /services\.db\.volumes: .*customers\.db.*real data/);
  assert.deepEqual(requests, []);
});
