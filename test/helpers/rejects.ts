import assert from 'node:assert/strict';

export function assertUserError(promise: Promise<unknown>, message: RegExp): Promise<void> {
  return assert.rejects(promise, { name: 'UserError', message });
}
