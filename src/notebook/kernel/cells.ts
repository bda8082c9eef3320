import { setImmediate } from 'node:timers/promises';
import { format } from 'node:util';
import tslabExecutor, { type ConverterSet, type Executor } from 'tslab/dist/executor.js';
import { UserError } from '../../common/errors.js';
import { openDatasets } from '../data/data.js';
import { declareQueries, mergeDeclarations, restoreUnassigned } from '../data/declarations.js';
import { runningQueries } from '../data/queries.js';
import { isFrame, isGroups } from '../data/rows.js';
import { isDataset } from '../display/dataset.js';
import {
  forgetOutputs,
  isDrawing,
  OutputPromise,
  type Showable,
  show,
  waitForOutputs,
} from '../display/show.js';
import { completeArgument, helpPositions } from './calls.js';
import { beginWork, endWork, isCalledByEarlierCell, makeStoppable, stopWork } from './cell-work.js';
import { completeInQuery, completeInString } from './completion.js';
import { NODE_TYPES, patchTypeResolution, requireFromPackage } from './module-resolution.js';
import { hasArithmetic, nullOperands } from './null-operands.js';
import { shortDiagnostics, shortError } from './short-error.js';
import { expandShorthands } from './shorthands.js';

// server.ts replaces this function later
const { createExecutor } = tslabExecutor;

// our error messages show the cell's failing line, which is looked up in the stack trace. The default of 10 frames may not reach it
Error.stackTraceLimit = 50;

// must run before any TypeScript compiler is created, because a new compiler copies the functions that this call replaces
patchTypeResolution();

/** Ends the running cell with an error. Undefined between cells. */
let failCell: ((error: unknown) => void) | undefined;

/**
 * Lets an error that nothing catches, as in a callback, end the running cell. Otherwise the cell could wait for ever for that callback.
 * An error between cells, or of an earlier cell, is only printed. Replaces the handlers of tslab, which print a stack and go on.
 */
export function failCellsOnUncaughtErrors(): void {
  const onError = (error: unknown) =>
    failCell && !isCalledByEarlierCell() ? failCell(error) : console.error(shortError(error));
  process.removeAllListeners('uncaughtException').on('uncaughtException', onError);
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', onError);
  // without a listener, Node warns when a later cell awaits a promise that has failed
  process.on('rejectionHandled', () => {});
}

/** Extends tslab's executor. It shows a cell's last value, waits for its outputs, shortens errors, and completes names inside strings. */
export function createCellExecutor(
  folder: string,
  converters: ConverterSet,
  onFailure = (message: string): void => console.error(message),
): Executor {
  const { node } = converters;
  /** The JavaScript that the current cell was compiled to. */
  let script = '';
  /** The type declarations of all cells so far. They are kept here because tslab forgets those of a cell that fails. */
  let knownTypes = '';
  /** Code that imports the types of Node. Empty until a cell needs them. */
  let nodeTypes = '';
  const withNodeTypes = () => {
    nodeTypes = NODE_TYPES;
    return nodeTypes + knownTypes;
  };
  /** Code that declares the row types of the current cell's SQL queries. Only an open dataset can tell these types. */
  let queryTypes = '';
  let newTypes: string | undefined;
  let lastValue: unknown;
  let errors: string[] = [];
  let isStopped = false;
  let cancel = (_: Error) => {};

  const wrappedConverters: ConverterSet = {
    node: {
      ...node,
      convert(_, source) {
        let converted = node.convert(nodeTypes + queryTypes + knownTypes, source);
        if (converted.diagnostics.length > 0 && !nodeTypes)
          converted = node.convert(withNodeTypes() + queryTypes, source);
        converted.output &&= expandShorthands(converted.output, executor.locals);
        [script, newTypes] = [converted.output ?? '', converted.declOutput];
        converted.output &&= makeStoppable(script);
        for (const module of converted.sideOutputs ?? []) module.data = makeStoppable(module.data);
        // tslab misses an `await` before a parenthesis. If that is inside a function, it does no harm to run the cell asynchronously
        return /\bawait \(/.test(script) ? { ...converted, hasToplevelAwait: true } : converted;
      },
      complete(_, source, position) {
        // Node's types take a second to load. After a dot or a quote, they are loaded only if there are no completions without them
        const quick = /[.'"`][\w-]*$/.test(source.slice(0, position))
          ? node.complete(nodeTypes + knownTypes, source, position)
          : undefined;
        return quick?.candidates.length ? quick : node.complete(withNodeTypes(), source, position);
      },
      inspect(_, source, cursor) {
        const helpAt = (position: number) =>
          node.inspect(nodeTypes + knownTypes, source, position) ??
          node.inspect(withNodeTypes(), source, position);
        return helpPositions(source, cursor).values().map(helpAt).find(Boolean)!;
      },
    },
    get browser() {
      return converters.browser;
    },
    close: () => converters.close(),
  };
  // tslab calls `log` with the value of the last expression, and `error` with an exception, or with each error of the compiler.
  const executor = createExecutor(folder, wrappedConverters, {
    log: (value) => {
      lastValue = value;
      // the value is awaited only later. Until then, its failure would count as uncaught
      if (value instanceof Promise && !(value instanceof OutputPromise)) value.catch(() => {});
    },
    error: (first, ...rest) => {
      // when Ctrl-C stops a cell's code, this exception is the only sign of it, so the rest of its work is stopped here
      if ((first as NodeJS.ErrnoException)?.code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED') stop();
      if (isStopped) return; // tslab reports that the cell was interrupted
      errors.push(rest.length === 0 ? shortError(first, script, executor.locals) : format(first, ...rest));
    },
  });
  const { __tslab__ } = globalThis as unknown as { __tslab__: { require: NodeJS.Require } };
  __tslab__.require = requireFromPackage(__tslab__.require);
  const { execute, interrupt, complete } = executor;
  const stop = () => {
    isStopped = true;
    interrupt();
    cancel(new UserError('Interrupted'));
    stopWork();
    for (const dataset of openDatasets) dataset.interrupt();
  };

  return Object.assign(executor, {
    execute: async (source: string) => {
      [script, newTypes, lastValue, errors, isStopped] = ['', undefined, undefined, [], false];
      failCell = (error) => {
        if (errors.length === 0) errors = [shortError(error, script)];
        stop();
      };
      const interrupted = new Promise<never>((_, reject) => {
        cancel = reject;
      });
      const oldLocals = { ...executor.locals };
      const asWorkOfCell = beginWork();
      let ok = false;
      try {
        queryTypes = await Promise.race([
          declareQueries(source, oldLocals, hasArithmetic(source)),
          interrupted,
        ]);
        errors = nullOperands(source, queryTypes + knownTypes);
        // Ending a cell by force also ends its callers, and drops the microtasks that wait. So the cell gets a task of its own
        await Promise.race([setImmediate(), interrupted]);
        const run = () => asWorkOfCell(() => Promise.resolve(source).then(execute));
        ok = errors.length === 0 && (await Promise.race([run(), interrupted.catch(() => false)]));
        if (newTypes !== undefined) {
          const newQueryTypes = await declareQueries(source, executor.locals);
          // A cell that opens a dataset and queries it was compiled without row types, because the dataset was not open yet.
          // Compiling the cell again gives its variables these types, for use in later cells.
          if (newQueryTypes !== queryTypes)
            newTypes = node.convert(nodeTypes + newQueryTypes + knownTypes, source).declOutput ?? newTypes;
          knownTypes = ok
            ? newTypes
            : mergeDeclarations(knownTypes, newTypes, restoreUnassigned(executor.locals, oldLocals));
        }
        if (isStopped) await interrupted;
        await Promise.race([showLastValue(lastValue), interrupted]);
        await Promise.race([waitForQueries(), interrupted]);
      } catch (error) {
        if (errors.length === 0) errors = [shortError(error, script)];
        ok = false;
      }
      failCell = undefined;
      if (endWork()) {
        forgetOutputs();
        runningQueries.clear();
      }
      if (!ok) onFailure(shortDiagnostics(errors, source));
      else if (errors.length > 0) console.error(shortDiagnostics(errors));
      return ok;
    },
    interrupt: stop,
    complete(source: string, position: number) {
      const inQuery = completeInQuery(source, position);
      if (inQuery) return inQuery;
      const info = completeArgument(source.slice(0, position), complete(source, position), executor.locals);
      return completeInString(source, position, info);
    },
  });
}

/** Waits for queries that the cell did not await, so that a mistake in one fails this cell, and not the next. */
async function waitForQueries(): Promise<void> {
  await Promise.allSettled(runningQueries);
  await setImmediate(); // Node reports unhandled rejections after the microtasks
}

async function showLastValue(lastValue: unknown): Promise<void> {
  await waitForOutputs();
  const value = lastValue instanceof OutputPromise ? undefined : await lastValue;
  if ([isFrame, isGroups, isDrawing, isDataset, areRows].some((fits) => fits(value)))
    await show(value as Showable);
  else if (value !== undefined && value !== null) console.log(value);
  await waitForOutputs();
}

/** Whether a value looks like the rows of a query: plain objects with the same keys, whose values are primitives, Dates or arrays. */
function areRows(value: unknown): boolean {
  if (!Array.isArray(value) || value.length === 0) return false;
  const keysOf = (row: unknown) => Object.keys(Object(row)).join('\n');
  return value.every((row) => {
    const isPlain = Object(row) === row && Object.getPrototypeOf(row) === Object.prototype;
    const isCell = (one: unknown): boolean =>
      Array.isArray(one) ? one.every(isCell) : Object(one) !== one || one instanceof Date;
    return isPlain && Object.values(row).every(isCell) && keysOf(row) === keysOf(value[0]);
  });
}
