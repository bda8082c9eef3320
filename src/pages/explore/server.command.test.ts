import assert from 'node:assert/strict';
import { test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { openExplorerData } from './database.js';
import { serve } from './server.js';

test('an address with a doubled slash is an unknown page, and no failure of the explorer', async (context) => {
  const data = await openExplorerData((await madeUpDataset(context)).data);
  context.onTestFinished(() => data.close());
  const server = await serve(data);
  context.onTestFinished(() => server.close());
  assert.equal((await fetch(server.url)).status, 200);
  assert.equal((await fetch(server.url.replace('/?', '//?'))).status, 404);
});
