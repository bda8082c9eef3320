import assert from 'node:assert/strict';
import { test } from 'vitest';
import { licencesSchema, licenceWords, parseLicences } from './licence.js';

test('a licence has a name or a path, as Data Package requires', () => {
  assert.equal(parseLicences('cc by 4.0')[0]?.path, 'https://creativecommons.org/licenses/by/4.0/');
  assert.deepEqual(parseLicences('BSD-3-Clause'), [{ name: 'BSD-3-Clause' }]);
  assert.deepEqual(parseLicences('https://example.org/terms'), [{ path: 'https://example.org/terms' }]);
  assert.deepEqual(parseLicences('Internal use only'), [{ name: 'other', title: 'Internal use only' }]);
  assert.deepEqual(parseLicences('None'), []);
  assert.throws(() => parseLicences(' '), /--license is empty/);
});

test('licences that were written by hand are read', () => {
  const read = (value: unknown) => licenceWords({ licenses: licencesSchema.parse(value) });
  for (const value of ['MIT', ['MIT'], { name: 'MIT' }, [{ name: 'mit', path: null }]])
    assert.equal(read(value), 'MIT');
  for (const value of [undefined, null, '', [], [{}]]) assert.equal(read(value), 'none');
});
