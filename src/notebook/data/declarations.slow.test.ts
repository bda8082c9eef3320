import assert from 'node:assert/strict';
import { test } from 'vitest';
import { madeUpDataset } from '../../../test/helpers/data/made-up-dataset.js';
import { openDataset } from '../../open/dataset.js';
import { declareQueries } from './declarations.js';

test('a time has the type Date, and a list of times does not', async (context) => {
  const data = await openDataset((await madeUpDataset(context)).data);
  context.onTestFinished(() => data.close());
  const code = await declareQueries("data.sql('select now() as one, [now()] as list')", { data });
  assert.match(code, /"one": Date; "list": any/);
});
