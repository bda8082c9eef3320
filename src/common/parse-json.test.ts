import assert from 'node:assert/strict';
import { test } from 'vitest';
import { parseLenientJson } from './parse-json.js';

test('JSON may have comments, and a comma after the last value', () => {
  const text = `{
    // where the data is
    "url": "https://example.org/a,]b", /* "width": 300, */
    "marks": [1, 2,], // , "height": 200
  }`;
  assert.deepEqual(parseLenientJson(text), { url: 'https://example.org/a,]b', marks: [1, 2] });
  assert.throws(() => parseLenientJson('{ "a": 1 // two\n "b": 2 }'), SyntaxError);
});
