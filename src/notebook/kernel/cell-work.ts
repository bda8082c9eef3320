// JavaScript cannot cancel an asynchronous function. So each `await` of a cell goes through a function that can withhold its result.

import { AsyncLocalStorage } from 'node:async_hooks';
import type TypeScript from 'typescript';
import { ts } from './typescript.js';

/** All that a cell has started, also through the functions of earlier cells. */
interface CellWork {
  isStopped: boolean;
  timers: Disposable[];
}

const workOfCaller = new AsyncLocalStorage<CellWork>();
let workOfRunningCell: CellWork | undefined;

export function beginWork(): <T>(start: () => T) => T {
  const work: CellWork = { isStopped: false, timers: [] };
  workOfRunningCell = work;
  return (start) => workOfCaller.run(work, start);
}

/** Between cells, Interrupt has no work to stop. Returns whether the work of this cell is stopped. */
export function endWork(): boolean {
  const wasStopped = workOfRunningCell?.isStopped ?? false;
  workOfRunningCell = undefined;
  return wasStopped;
}

export function isCalledByEarlierCell(): boolean {
  const work = workOfCaller.getStore();
  return work !== undefined && work !== workOfRunningCell;
}

/** Clears the timers of the running cell. Its code never continues after an `await`, not even in `catch`. */
export function stopWork(): void {
  stopAwaits();
  for (const timer of workOfRunningCell?.timers ?? []) timer[Symbol.dispose]();
}

function stopAwaits(): void {
  if (workOfRunningCell) workOfRunningCell.isStopped = true;
}

/**
 * Returns a function that waits for ever if the running cell has been stopped since. Other callers are never held: tasks of earlier cells,
 * and event listeners that a stopped cell has left.
 */
function gateOfCaller(): () => Promise<never> | undefined {
  const work = isCalledByEarlierCell() ? undefined : workOfCaller.getStore();
  return () => (work?.isStopped ? new Promise(() => {}) : undefined);
}

function unlessStopped(value: unknown): Promise<unknown> {
  return Promise.resolve(value).finally(gateOfCaller());
}

async function* untilStopped(items: AsyncIterable<unknown>): AsyncGenerator<unknown> {
  const gate = gateOfCaller();
  try {
    for await (const item of items) {
      await gate();
      yield item;
    }
  } finally {
    await gate();
  }
}

/** Other things have a `setTimeout` too, such as a socket. */
function noteTimer(result: NodeJS.Timeout | undefined): unknown {
  if (result?.hasRef && !isCalledByEarlierCell()) workOfRunningCell?.timers.push(result);
  return result;
}

const WRAPPERS = { __unlessStopped: unlessStopped, __untilStopped: untilStopped, __noteTimer: noteTimer };

// compiled cells call the wrappers, and control-main.ts the other
Object.assign(globalThis, WRAPPERS, { __stopAwaits: stopAwaits });

/** Outside of an asynchronous function, `await (x)` would be read as a call. */
const PREFIX = 'async () => {';

/** Passes each awaited value and each new timer through one of `WRAPPERS`. Lines keep their numbers. */
export function makeStoppable(script: string): string {
  const file = ts.createSourceFile('cell.js', `${PREFIX}${script}\n}`, ts.ScriptTarget.Latest, true);
  let rewritten = '';
  let copiedUpTo = PREFIX.length;
  const insert = (position: number, text: string) => {
    rewritten += file.text.slice(copiedUpTo, position) + text;
    copiedUpTo = position;
  };
  const visit = (node: TypeScript.Node): void => {
    const wrapper = wrapperOf(node);
    // the source of a function may be sent to a thread or a browser, which has no wrappers
    if (wrapper) insert(node.getStart(), `(globalThis.${wrapper} ?? ((value) => value))(`);
    node.forEachChild(visit);
    if (wrapper) insert(node.end, ')');
  };
  file.forEachChild(visit);
  return rewritten + script.slice(copiedUpTo - PREFIX.length);
}

/** An imported function is compiled to `(0, timers.setInterval)`. */
const SETS_TIMER = /\bset(Timeout|Interval|Immediate)\)?$/;

function wrapperOf(node: TypeScript.Node): keyof typeof WRAPPERS | undefined {
  const { parent } = node;
  if (ts.isForOfStatement(parent) && parent.awaitModifier && parent.expression === node)
    return '__untilStopped';
  if (ts.isAwaitExpression(parent)) return '__unlessStopped';
  return ts.isCallExpression(node) && SETS_TIMER.test(node.expression.getText()) ? '__noteTimer' : undefined;
}
