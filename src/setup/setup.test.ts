import { test } from 'vitest';
import { assertUserError } from '../../test/helpers/rejects.js';
import { setUp } from './setup.js';

test('a purpose is unknown even if every object has a property of that name', async () => {
  await assertUserError(setUp('constructor'), /^unknown purpose: constructor.*\nThere are: collect, /);
});
