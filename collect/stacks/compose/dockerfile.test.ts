import assert from 'node:assert/strict';
import { test } from 'vitest';
import { replaceImages } from './dockerfile.js';

const replaced = (dockerfile: string, args = {}) =>
  replaceImages(dockerfile, args, (image) => (['base', 'base:1'].includes(image) ? 'NEW' : undefined));

test.each([
  ['FROM base:1', 'FROM NEW'],
  ['from --platform=linux/amd64 base AS build\r\n', 'from --platform=linux/amd64 NEW AS build\r\n'],
  ['ARG V=1\nARG I="base:$V"\nFROM $I', 'ARG V=1\nARG I="base:$V"\nFROM NEW'],
  [`ARG I\nFROM \${I:-base}`, 'ARG I\nFROM NEW'],
  ['FROM debian\nCOPY --chown=1 --from=base /a /a', 'FROM debian\nCOPY --chown=1 --from=NEW /a /a'],
  ['FROM debian\nRUN --mount=from=base,target=/a true', 'FROM debian\nRUN --mount=from=NEW,target=/a true'],
  ['FROM base AS base\nFROM base', 'FROM NEW AS base\nFROM base'],
  ['# FROM base\nFROM base:2', '# FROM base\nFROM base:2'],
])('the images of %j', (dockerfile, expected) => {
  assert.equal(replaced(dockerfile), expected);
});

test('an argument of the build takes the place of its default', () => {
  assert.equal(replaced('ARG I=debian\nFROM $I', { I: 'base' }), 'ARG I=debian\nFROM NEW');
});
