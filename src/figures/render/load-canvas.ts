import { once } from 'node:events';
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';

type Canvas = typeof import('canvas');

const require = createRequire(import.meta.url);
const SKIPS_SCAN = 'DISABLE_SYSTEM_FONTS_LOAD';

let loading: Promise<Canvas> | undefined;

/**
 * Loads the canvas library. It opens every font of the machine, which takes as long as drawing several figures. All threads share its list
 * of fonts, so another thread makes that list. Call this early, to give that thread a head start.
 */
export function loadCanvas(): Promise<Canvas> {
  loading ??= loadWithThread();
  return loading;
}

async function loadWithThread(): Promise<Canvas> {
  if (process.env[SKIPS_SCAN]) return require('canvas');
  // this thread loads the library first, because it would be unloaded with the other one
  process.env[SKIPS_SCAN] = '1';
  let canvas: Canvas;
  try {
    canvas = require('canvas');
  } finally {
    delete process.env[SKIPS_SCAN];
  }
  const path = require.resolve('canvas');
  try {
    await once(new Worker(`require(${JSON.stringify(path)})`, { eval: true, execArgv: [] }), 'exit');
    return canvas;
  } catch {
    // the library's entry file runs again, and scans the fonts in this thread
    delete require.cache[path];
    return require('canvas');
  }
}
