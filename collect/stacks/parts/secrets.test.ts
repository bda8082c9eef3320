import assert from 'node:assert/strict';
import { test } from 'vitest';
import { environmentRedactor } from './secrets.js';

const shown = (name: string, value = 'correct-horse') =>
  environmentRedactor(['staging'], { [name]: value })(value);

test('the values of the environment are hidden', () => {
  for (const name of ['DB_USER', 'USER_KEY', 'npm_config__authToken'])
    assert.equal(shown(name), '[redacted]', name);
});

test('what shells and npm set stays, and so does the name of the cluster', () => {
  for (const name of ['PWD', 'LC_ALL', 'npm_package_name']) assert.equal(shown(name), 'correct-horse', name);
  assert.equal(shown('NAMESPACE', 'staging'), 'staging');
});
