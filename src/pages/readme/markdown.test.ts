import assert from 'node:assert/strict';
import { test } from 'vitest';
import { linkTarget } from './markdown.js';

test('characters of a path that would end a link are encoded', () => {
  assert.equal(linkTarget('../C# 5%/clöne (1)/tables.md'), '../C%23%205%25/cl%C3%B6ne%20%281%29/tables.md');
});
