import assert from 'node:assert/strict';

export function rejects(promise: Promise<unknown>, message: RegExp): Promise<void> {
  return assert.rejects(promise, { name: 'UserError', message });
}
