import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { danfojs } from '../danfo.js';

test('the first frame prints no warning about the module punycode', async () => {
  const script = `const { frame } = await import(${JSON.stringify(packagePath('dist/src/index.js'))}); frame([{ n: 1 }]);`;
  const { stderr } = await execa(process.execPath, ['--input-type=module', '-e', script]);
  assert.doesNotMatch(stderr, /punycode/);
});

test('readJSON reads from a web address', async (context) => {
  const server = createServer((_, response) => response.end('[{ "n": 1 }, { "n": 2 }]')).listen(
    0,
    '127.0.0.1',
  );
  context.onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const frame = await danfojs().readJSON(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  assert.deepEqual((frame as { values: unknown }).values, [[1], [2]]);
});

test('the types have the methods that frames add, and nothing that needs TensorFlow', () => {
  const typesIn = (file: string) =>
    readFileSync(packagePath(`dist/src/frames/danfojs/types/${file}.d.ts`), 'utf8');
  assert.match(typesIn('danfojs-base/core/series'), /shift\(periods.* gt\(other: [^)]*Date/s);
  assert.doesNotMatch(typesIn('danfojs-base/core/generic'), /get tensor/);
  assert.doesNotMatch(typesIn('danfojs-node/src/index'), /Scaler|tensorflow/);
  assert.doesNotMatch(typesIn('danfojs-node/src/core/series'), /\[key: string\]/);
});
