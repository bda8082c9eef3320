import assert from 'node:assert/strict';
import { afterEach, beforeEach, test, vi } from 'vitest';
import { never } from '../../../test/helpers/fakes/memory-stack.js';
import { leaderQuestions } from './leader-questions.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Polls every 50 ms for a minute. */
async function poll(answer: (question: number) => Promise<string>) {
  let questions = 0;
  const answers = new Set<unknown>();
  const ask = leaderQuestions('db1', () => answer(++questions));
  const timer = setInterval(async () => answers.add(await ask(500).catch(({ code }) => code)), 50);
  await vi.advanceTimersByTimeAsync(60_000);
  clearInterval(timer);
  return { questions, answers: [...answers].sort() };
}

test('a node is asked ten times a second', async () => {
  assert.deepEqual(await poll(async () => 'db2'), { questions: 600, answers: ['db2'] });
});

test('few questions pile up at a node that hangs', async () => {
  assert.deepEqual(await poll(never), { questions: 10, answers: ['ETIMEDOUT'] });
});

test('a question that hangs for ever does not keep the next from being answered', async () => {
  const { answers } = await poll(async (question) => (question === 1 ? never() : 'db2'));
  assert.deepEqual(answers, ['ETIMEDOUT', 'db2']);
});
