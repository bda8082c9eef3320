import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { StackFile } from '../../model/stack.js';
import { requireConsent } from './consent.js';

const OF_COMPOSE = { description: {} } as StackFile;
const on = (name: string) => ({ description: { cluster: { name } } }) as StackFile;

test('each cluster of the stacks must be named, and no other', () => {
  const stacks = [on('east'), on('east'), on('west'), OF_COMPOSE];
  assert.doesNotThrow(() => requireConsent(stacks, ['west', 'east']));
  for (const hit of [undefined, ['east']])
    assert.throws(() => requireConsent(stacks, hit), /--hit east,west$/);
  assert.throws(
    () => requireConsent(stacks, ['east', 'west', 'north']),
    /expected east,west.*received north/,
  );
});

test('stacks without a cluster need no consent, and take none', () => {
  assert.doesNotThrow(() => requireConsent([OF_COMPOSE]));
  assert.throws(() => requireConsent([OF_COMPOSE], ['east']), /leave it out/);
});
