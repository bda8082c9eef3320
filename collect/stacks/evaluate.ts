import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { UserError } from '../../src/common/errors.js';
import { STAND_IN_TEXT, STAND_INS } from './stand-ins.js';

/** Stands for a function among the fields that `evaluateStack` returns. */
export const FUNCTION = '<a function>';

const MAX_EVALUATION_S = 10;

/** Runs in a thread, so that neither an endless loop nor a promise that nobody catches can stop the command. */
const THREAD = `
const { workerData, parentPort } = require('node:worker_threads');
const { createContext, runInContext } = require('node:vm');
process.on('unhandledRejection', () => {});
const globals = { __proto__: null, hostGlobals: Object.getOwnPropertyNames(globalThis).join(' ') };
const context = createContext(globals, { microtaskMode: 'afterEvaluate' });
const run = (code) => runInContext(code, context);
run(workerData);
while (run('outcome === undefined && timers.length > 0')) run('try { timers.shift()() } catch {}');
parentPort.postMessage(run('outcome'));
`;

const scriptOf = (bundle: string, fields: readonly string[]) => `${STAND_INS}
let outcome;
function reportExports(exports) {
  const stack = exports.default;
  // an instance of a class inherits its methods, and may have fields of its own
  const isInstance = typeof stack === 'object' && stack !== null && ${JSON.stringify(fields)}.some((name) => name in stack && !Object.hasOwn(stack, name));
  const value = isInstance ? Object.fromEntries(${JSON.stringify(fields)}.map((name) => [name, stack[name]])) : stack;
  function toPlain(key, one) {
    if (standIns.has(this[key])) return ${JSON.stringify(STAND_IN_TEXT)};
    return typeof one === 'function' ? ${JSON.stringify(FUNCTION)} : one;
  }
  outcome = JSON.stringify({ value }, toPlain);
}
(async () => { 'use strict';
${bundle}
})().catch((error) => { outcome = JSON.stringify({ error: String(error) }); });
`;

/**
 * Runs the bundle of a stack's file among stand-ins, without a network, files or the environment. Returns its default export as plain data.
 * @param fields the fields to read if the export is an instance of a class
 */
export async function evaluateStack(
  bundle: string,
  file: string,
  fields: readonly string[],
): Promise<unknown> {
  const thread = new Worker(THREAD, {
    eval: true,
    workerData: scriptOf(bundle, fields),
    env: {},
    execArgv: [],
  });
  const advice =
    'To read its fields, the file is run once without packages, network and environment variables. Move work that needs them into setUp(), connect() or leader()';
  try {
    const [outcome] = await once(thread, 'message', {
      signal: AbortSignal.timeout(MAX_EVALUATION_S * 1000),
    }).catch((error: Error) =>
      error.name === 'AbortError' ? [] : [JSON.stringify({ error: error.message })],
    );
    if (outcome === undefined) throw new UserError(`${file} never finishes loading. ${advice}`);
    const { value, error } = JSON.parse(outcome);
    if (error !== undefined) throw new UserError(`${file} fails while it is loaded: ${error}\n${advice}`);
    return value;
  } finally {
    await thread.terminate();
  }
}
