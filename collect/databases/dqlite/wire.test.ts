import assert from 'node:assert/strict';
import { test } from 'vitest';
import { encodeRequest, encodeText, encodeWord, readIntegers, readText, takeMessage } from './wire.js';

test('an incomplete message is not read, and the bytes after a message are kept', () => {
  const bytes = Buffer.concat([
    encodeRequest(1, encodeWord(7n), encodeText('10.0.0.1:9001')),
    Buffer.from([9]),
  ]);
  assert.equal(takeMessage(bytes.subarray(0, 12)), undefined);
  const taken = takeMessage(bytes)!;
  assert.equal(taken.message.type, 1);
  assert.deepEqual(readText(taken.message.body, 8), { value: '10.0.0.1:9001', next: 24 });
  assert.deepEqual([...taken.rest], [9]);
});

test('a text of seven letters takes one word, and one of eight takes two', () => {
  assert.equal(encodeText('1234567').length, 8);
  assert.equal(encodeText('12345678').length, 16);
});

test('the integers of a result are read', () => {
  const done = encodeWord(0xffffffffffffffffn);
  const body = Buffer.concat([
    encodeWord(1n),
    encodeText('n'),
    encodeWord(1n),
    encodeWord(900n),
    encodeWord(1n),
    encodeWord(2n),
    done,
  ]);
  assert.deepEqual(readIntegers(body), [900n, 2n]);
  assert.throws(
    () => readIntegers(Buffer.concat([encodeWord(2n), encodeText('a'), encodeText('b'), done])),
    /one column/,
  );
});
