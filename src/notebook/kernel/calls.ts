// Help and completion between the parentheses of a call.

import type { CompletionInfo } from 'tslab/dist/converter.js';
import type TypeScript from 'typescript';
import { ts } from './typescript.js';

/** Returns where to look for help, in this order: at the name under the cursor, and at the names of the calls around it. */
export function helpPositions(source: string, cursor: number): number[] {
  const isOnName = /[\w$]/.test(source.slice(Math.max(0, cursor - 1), cursor + 1));
  const callees = calleesAround(source, cursor);
  return isOnName ? [cursor, ...callees] : [...callees, cursor];
}

/** The innermost call comes first. Its parentheses need not be closed. */
function calleesAround(source: string, cursor: number): number[] {
  // the `_` makes unclosed brackets reach past the cursor
  const file = ts.createSourceFile('cell.ts', `${source.slice(0, cursor)} _`, ts.ScriptTarget.Latest);
  const ends: number[] = [];
  const visit = (node: TypeScript.Node): void => {
    if (node.end <= cursor) return;
    if (ts.isCallOrNewExpression(node) && node.arguments) ends.unshift(node.expression.end);
    node.forEachChild(visit);
  };
  visit(file);
  return ends;
}

/** TypeScript gives globals and keywords this `sortText`, or a later one. */
const GLOBAL_RANK = '15';

/** Offers the notebook's own names before the globals of JavaScript, and no methods of strings as options. */
export function completeArgument(before: string, info: CompletionInfo, locals: object): CompletionInfo {
  const { candidates, original } = info;
  if (!original) return info;
  if (original.isMemberCompletion) {
    // an option such as `x: {` may also be a string
    const isOption = /[{,]\s*$/.test(before) && candidates.includes('charCodeAt');
    return isOption
      ? { ...info, candidates: candidates.filter((name) => !(name in String.prototype)) }
      : info;
  }
  const ofCell = original.entries.filter(({ sortText }) => sortText < GLOBAL_RANK).map(({ name }) => name);
  const ownNames = new Set([...ofCell, ...Object.keys(locals)]);
  return {
    ...info,
    candidates: [...new Set([...candidates.filter((name) => ownNames.has(name)), ...candidates])],
  };
}
