// JavaScript cannot cancel an asynchronous function. So each `await` of a cell goes through a function that can withhold its result.

import { AsyncLocalStorage } from 'node:async_hooks';
import type TypeScript from 'typescript';
import { ts } from './typescript.js';

/** All that a cell has started, also through the functions of earlier cells. */
interface CellWork {
  isStopped: boolean;
  timers: Partial<Disposable>[];
}

const workOfCaller = new AsyncLocalStorage<CellWork>();
let workOfRunningCell: CellWork | undefined;

export function beginWork(): <T>(start: () => T) => T {
  const work: CellWork = { isStopped: false, timers: [] };
  workOfRunningCell = work;
  return (start) => workOfCaller.run(work, start);
}

/** What the cell has left running can no longer be stopped. Returns whether it was stopped. */
export function endWork(): boolean {
  const wasStopped = workOfRunningCell?.isStopped ?? false;
  workOfRunningCell = undefined;
  return wasStopped;
}

/** Clears the timers of the running cell. Its code never continues after an `await`, not even in `catch`. */
export function stopWork(): void {
  stopAwaits();
  for (const timer of workOfRunningCell?.timers ?? []) timer[Symbol.dispose]?.();
}

function stopAwaits(): void {
  if (workOfRunningCell) workOfRunningCell.isStopped = true;
}

function unlessStopped(value: unknown): Promise<unknown> {
  const work = workOfCaller.getStore();
  return Promise.resolve(value).finally(() => work?.isStopped && new Promise(() => {}));
}

function noteTimer(timer: Partial<Disposable>): Partial<Disposable> {
  if (timer && workOfCaller.getStore() === workOfRunningCell) workOfRunningCell?.timers.push(timer);
  return timer;
}

// compiled cells call the first two, and control-main.ts the last
Object.assign(globalThis, {
  __unlessStopped: unlessStopped,
  __noteTimer: noteTimer,
  __stopAwaits: stopAwaits,
});

/** Outside of an asynchronous function, `await (x)` would be read as a call. */
const PREFIX = 'async () => {';

/** Rewrites `await x` to `await __unlessStopped(x)`, and wraps each new timer in `__noteTimer`. Lines keep their numbers. */
export function makeStoppable(script: string): string {
  const file = ts.createSourceFile('cell.js', `${PREFIX}${script}\n}`, ts.ScriptTarget.Latest, true);
  let rewritten = '';
  let copiedUpTo = PREFIX.length;
  const insert = (position: number, text: string) => {
    rewritten += file.text.slice(copiedUpTo, position) + text;
    copiedUpTo = position;
  };
  const visit = (node: TypeScript.Node): void => {
    const brackets = bracketsAround(node);
    if (brackets) insert(node.getStart(), brackets.open);
    node.forEachChild(visit);
    if (brackets) insert(node.end, brackets.close);
  };
  file.forEachChild(visit);
  return rewritten + script.slice(copiedUpTo - PREFIX.length);
}

const SETS_TIMER = /^(globalThis\.)?set(Timeout|Interval|Immediate)$/;

function bracketsAround(node: TypeScript.Node): { open: string; close: string } | undefined {
  const { parent } = node;
  if (ts.isForOfStatement(parent) && parent.awaitModifier && parent.statement === node)
    return { open: '{ await __unlessStopped(); ', close: ' }' };
  if (ts.isAwaitExpression(parent)) return { open: '__unlessStopped(', close: ')' };
  if (ts.isCallExpression(node) && SETS_TIMER.test(node.expression.getText()))
    return { open: '__noteTimer(', close: ')' };
  return undefined;
}
